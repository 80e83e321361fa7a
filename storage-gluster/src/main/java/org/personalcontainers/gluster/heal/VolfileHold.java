package org.personalcontainers.gluster.heal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.VolumeName;

/**
 * Keeps this node's mounts of a volume from fetching a new volfile while a brick is added. Reads
 * and writes continue. A mount that connects during the command can lose its open files. See ADR
 * 88.
 */
public record VolfileHold(CommandRunner runner, VolumeName volume) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern SOCKET =
      Pattern.compile(":(?<port>\\d+) +\\S+:24007 .*?pid=(?<pid>\\d+),");

  /** A mount's connection to glusterd, with its local port. */
  private record Connection(String pid, String port) {}

  /** Drops the requests on the mounts' current connections to glusterd, for at most a minute. */
  public void start() throws IOException {
    String elements =
        connections().stream()
            .map(each -> "add element %s held { %s }\n".formatted(table(), each.port()))
            .collect(Collectors.joining());
    // A SYN means that another connection has taken over the port.
    replaceTable(
        """
        table %s {
          set held { type inet_service; flags dynamic, timeout; timeout 1m; }
          chain output {
            type filter hook output priority 0;
            tcp dport 24007 tcp flags & syn != 0 delete @held { tcp sport }
            tcp dport 24007 tcp flags & psh != 0 tcp sport @held drop
          }
        }
        %s\
        """
            .formatted(table(), elements));
  }

  /** SIGHUP makes a mount fetch its volfile at once. TCP alone would double the wait. */
  public void release() throws IOException {
    replaceTable("");
    connections().forEach(each -> runner.run(TIMEOUT, List.of("kill", "-HUP", each.pid())));
  }

  private List<Connection> connections() throws IOException {
    List<String> mounts =
        run(List.of("ps", "-eww", "-o", "pid=,args="), "")
            .lines()
            .map(line -> List.of(line.strip().split(" +")))
            .filter(this::isMount)
            .map(List::getFirst)
            .toList();
    return SOCKET
        .matcher(run(List.of("ss", "-Htnp", "state", "established", "dport", "=", ":24007"), ""))
        .results()
        .map(match -> new Connection(match.group("pid"), match.group("port")))
        .filter(connection -> mounts.contains(connection.pid()))
        .toList();
  }

  private boolean isMount(List<String> arguments) {
    return arguments.contains("--volfile-id=/" + volume)
        || arguments.contains("--volfile-id=" + volume);
  }

  private void replaceTable(String rules) throws IOException {
    run(List.of("nft", "-f", "-"), "table %1$s\ndelete table %1$s\n%2$s".formatted(table(), rules));
  }

  private String table() {
    return "inet personal_containers_volfile_" + volume;
  }

  private String run(List<String> command, String input) throws IOException {
    return runner.run(TIMEOUT, command, input).orThrow(command.getFirst());
  }
}
