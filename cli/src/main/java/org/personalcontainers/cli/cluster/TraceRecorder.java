package org.personalcontainers.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.TimingTrace;
import org.personalcontainers.core.api.control.TraceEvents;
import org.personalcontainers.core.json.JsonCodec;

/**
 * Records how long each phase of a command takes. If a trace file was requested, writes these spans
 * to it together with the manager's spans.
 */
final class TraceRecorder {
  private static final String SELF = "pcctl";

  private final Optional<String> file;
  private final List<TimingTrace.Span> spans = new ArrayList<>();
  private final Instant startedAt;

  TraceRecorder(Optional<String> file) {
    this.file = file;
    this.startedAt = file.map(_ -> processStartTime()).orElseGet(Instant::now);
  }

  /**
   * Java computes the process start from a boot time in whole seconds, so it can be up to one
   * second too early.
   */
  private static Instant processStartTime() {
    try {
      String stat = Files.readString(Path.of("/proc/self/stat"));
      return startTime(stat, Files.readString(Path.of("/proc/uptime")), Instant.now());
    } catch (IOException e) {
      return Instant.now();
    }
  }

  /**
   * Computes the process start time. Both inputs count hundredths of a second since boot; in some
   * containers, the uptime counts from the container's start.
   *
   * @param stat the process status line, whose second field is a name that can contain spaces and
   *     parentheses
   */
  static Instant startTime(String stat, String uptime, Instant now) {
    String fromThird = stat.substring(stat.lastIndexOf(')') + 2);
    long start = Long.parseLong(fromThird.split(" ", -1)[19]);
    long up = Long.parseLong(uptime.substring(0, uptime.indexOf(' ')).replace(".", ""));
    return now.minusMillis(10 * Math.max(0, up - start));
  }

  /** Runs the action and records its duration. */
  <T> T record(String name, Supplier<T> action) {
    Instant from = Instant.now();
    T result = action.get();
    spans.add(new TimingTrace.Span(SELF, name, from, Instant.now()));
    return result;
  }

  /** Writes the trace file, if one was requested. */
  void write(ApiClient manager) {
    file.ifPresent(name -> write(name, manager));
  }

  private void write(String name, ApiClient manager) {
    List<TimingTrace.Span> all = new ArrayList<>(spans);
    all.add(new TimingTrace.Span(SELF, "total", startedAt, Instant.now()));
    all.addAll(manager.send(ControlApi.GET_TRACE).spans());
    all.removeIf(span -> span.start().isBefore(startedAt));
    try {
      Files.writeString(
          Path.of(name),
          JsonCodec.large(TraceEvents.class).writePretty(TraceEvents.of(new TimingTrace(all))));
    } catch (InvalidPathException | IOException e) {
      throw CliException.failed("cannot write the trace to " + name + ": " + e.getMessage());
    }
  }
}
