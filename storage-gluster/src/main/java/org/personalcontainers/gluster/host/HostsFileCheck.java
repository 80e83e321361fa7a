package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.NodeName;

/**
 * Checks that node names are in the hosts file. Any other name blocks glusterd for 10 to 40 seconds
 * while it waits for DNS.
 */
record HostsFileCheck(CommandRunner runner) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Returns the failure for a command that names these nodes, or empty if all names resolve. */
  Optional<DaemonResult> findBlocker(Collection<NodeName> names) {
    return allResolve(names)
        ? Optional.empty()
        : names.stream().distinct().flatMap(name -> findBlocker(name).stream()).findFirst();
  }

  /** Looks up all names in one process, which fails without reporting the missing name. */
  private boolean allResolve(Collection<NodeName> names) {
    return lookUp(names).succeeded();
  }

  private CommandRunner.Result lookUp(Collection<NodeName> names) {
    Stream<String> args = names.stream().map(NodeName::value).distinct();
    return runner.run(
        TIMEOUT, Stream.concat(Stream.of("getent", "-s", "files", "hosts"), args).toList());
  }

  private Optional<DaemonResult> findBlocker(NodeName name) {
    return switch (lookUp(List.of(name))) {
      case CommandRunner.Exited(int exit, String out, String err) ->
          exit == 0
              ? Optional.empty()
              : Optional.of(new DaemonResult.Rejected(name + " is not in the hosts file"));
      case CommandRunner.Aborted(String reason) ->
          Optional.of(new DaemonResult.Indeterminate(reason));
      case CommandRunner.NotStarted(String reason) ->
          Optional.of(new DaemonResult.Indeterminate(reason));
    };
  }
}
