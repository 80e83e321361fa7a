package org.personalcontainers.lab.contract;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/** Runs commands on a real node, as its agent would. */
final class NsenterProcessRunner implements CommandRunner {
  private static final List<String> ENVIRONMENT =
      List.of(
          "/usr/bin/env",
          "-i",
          "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
          "LC_ALL=C");

  private final RealNode node;
  private final CommandRunner local = new ProcessCommandRunner(List.of());

  NsenterProcessRunner(RealNode node) {
    this.node = node;
  }

  @Override
  public Result run(Duration timeout, List<String> arguments, String input) {
    try {
      return local.run(timeout, withNsenter(arguments), input);
    } catch (LabException e) {
      return new NotStarted(e.getMessage());
    }
  }

  @Override
  public Optional<Session> openSession(List<String> arguments) {
    try {
      return local.openSession(withNsenter(arguments));
    } catch (LabException e) {
      return Optional.empty();
    }
  }

  private List<String> withNsenter(List<String> arguments) {
    List<String> entry = List.of("nsenter", "-t", initPid(), "-a", "--");
    return Stream.of(entry, ENVIRONMENT, arguments).flatMap(List::stream).toList();
  }

  /** Extracts the PID of the node's init process from the path /proc/PID/root. */
  private String initPid() {
    Path root = node.hostPath("/etc");
    return root.getName(1).toString();
  }
}
