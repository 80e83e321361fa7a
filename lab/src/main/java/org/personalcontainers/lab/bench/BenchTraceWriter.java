package org.personalcontainers.lab.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.personalcontainers.core.api.control.TraceEvents;
import org.personalcontainers.core.json.JsonCodec;

/**
 * Writes bootstrap runs in the trace event format for Perfetto and browsers, with one process per
 * run.
 */
final class BenchTraceWriter {
  private BenchTraceWriter() {}

  static void write(Path file, Map<String, List<BootstrapRun>> runs) {
    try {
      Files.writeString(file, text(runs));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String text(Map<String, List<BootstrapRun>> runs) {
    List<TraceEvents.Event> events = new ArrayList<>();
    int process = 0;
    for (Map.Entry<String, List<BootstrapRun>> method : runs.entrySet()) {
      for (BootstrapRun run : method.getValue()) {
        process++;
        events.add(processNameEvent(process, method.getKey()));
        int thread = 0;
        for (TimedStep step : run.steps()) {
          thread++;
          events.add(event(process, thread, step));
        }
      }
    }
    return JsonCodec.large(TraceEvents.class).writePretty(new TraceEvents(events));
  }

  private static TraceEvents.Event processNameEvent(int process, String method) {
    return new TraceEvents.Event(
        "M", "process_name", "", process, 0, 0, 0, new TreeMap<>(Map.of("name", method)));
  }

  private static TraceEvents.Event event(int process, int thread, TimedStep step) {
    long start = Math.round(step.start() * 1000);
    long duration = Math.round(step.milliseconds() * 1000);
    return new TraceEvents.Event(
        "X", step.name(), "", process, thread, start, duration, new TreeMap<>());
  }
}
