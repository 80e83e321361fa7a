package org.personalcontainers.lab.cluster;

import static java.util.stream.Collectors.joining;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.NodeKind;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Bootstraps a cluster on lab nodes as an operator would: writes a join.yml on each node and runs
 * one command.
 */
public final class LabBootstrapper {
  private static final String JOIN_FILE = "/etc/personal-containers/join.yml";

  /** Syncs the file, because `lab kill` discards everything that is not yet on the disk. */
  private static final String WRITE_JOIN_FILE =
      "umask 077 && mkdir -m 755 -p /etc/personal-containers && printf '%s' \"$1\" > "
          + JOIN_FILE
          + " && sync -f "
          + JOIN_FILE;

  private static final int MAX_CONTACTS = 3;
  private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(3);
  private static final String MEMBERSHIP_FILE =
      "/var/lib/personal-containers/identity/membership.json";
  private static final String JOIN_REQUESTS_URL = "http://agent/v1/join-requests";

  private final RealLab lab;
  private final String cluster;
  private final Set<String> names;

  private LabBootstrapper(RealLab lab, String cluster, Set<String> names) {
    this.lab = lab;
    this.cluster = cluster;
    this.names = names;
  }

  /** Creates a bootstrapper for all nodes of the lab, including those added later. */
  public LabBootstrapper(RealLab lab) {
    this(lab, "home", Set.of());
  }

  /** Creates a bootstrapper for the given nodes, so that one lab can hold several clusters. */
  public static LabBootstrapper of(RealLab lab, String cluster, String... names) {
    return new LabBootstrapper(lab, cluster, Set.of(names));
  }

  /** Writes the same join.yml to every node that has none. */
  public void writeJoinFiles() {
    List<RealNode> nodes = nodes();
    String text = joinFileContent(nodes);
    nodes.stream()
        .filter(node -> !hasJoinFile(node))
        .forEach(node -> node.output("sh", "-c", WRITE_JOIN_FILE, "sh", text));
  }

  /**
   * Waits until the first node has join requests from all others. Only these nodes are part of the
   * bootstrap.
   */
  public void awaitJoinRequests() {
    List<RealNode> nodes = nodes();
    awaitJoinRequests(nodes.getFirst(), nodes);
  }

  /** Waits until every node listed in join.yml has join requests from all others. */
  public void awaitJoinRequestsOnAllContacts() {
    List<RealNode> nodes = nodes();
    nodes.stream().limit(MAX_CONTACTS).forEach(server -> awaitJoinRequests(server, nodes));
  }

  private static void awaitJoinRequests(RealNode server, List<RealNode> nodes) {
    Await.until(
        nodes.stream()
            .map(node -> node.scaled(JOIN_TIMEOUT))
            .max(Duration::compareTo)
            .orElseThrow(),
        Duration.ofMillis(server.isVm() ? 2000 : 50),
        "join requests from all nodes on " + server,
        () -> {
          String agent = DaemonSocket.AGENT.path();
          String requests =
              server.run("curl", "-sf", "--unix-socket", agent, JOIN_REQUESTS_URL).out();
          return nodes.stream()
              .filter(node -> !node.name().equals(server.name()))
              .allMatch(node -> requests.contains("\"name\":\"" + node.name() + "\""));
        });
  }

  /** Runs the bootstrap on the user's terminal. Leaves an existing cluster unchanged. */
  public void bootstrap() {
    RealNode first = nodes().getFirst();
    if (isMember(first)) {
      awaitManagers();
      return;
    }
    awaitJoinRequests();
    int code = first.runInteractive(List.of("pcctl", "cluster", "bootstrap", "--yes"));
    if (code != 0) {
      throw new LabException(
          "`pcctl cluster bootstrap` on "
              + first
              + " exited with code "
              + code
              + "; for details, run: ./pcctl lab logs "
              + first
              + " --lab "
              + lab.name());
    }
  }

  /** Reads the membership file, which works even while the managers are electing a leader. */
  private static boolean isMember(RealNode node) {
    return node.run("grep", "-qF", "\"admission\":{", MEMBERSHIP_FILE).ok();
  }

  private void awaitManagers() {
    Await.until(
        ELECTION_TIMEOUT,
        "a manager to return the cluster spec",
        () ->
            nodes().stream()
                .filter(RealNode::isRunning)
                .anyMatch(node -> node.run("pcctl", "cluster", "show").ok()));
  }

  private List<RealNode> nodes() {
    return lab.nodes().stream()
        .filter(node -> node.kind() == NodeKind.NODE)
        .filter(node -> names.isEmpty() || names.contains(node.name().value()))
        .toList();
  }

  private static boolean hasJoinFile(RealNode node) {
    return node.run("test", "-s", JOIN_FILE).ok();
  }

  private String joinFileContent(List<RealNode> nodes) {
    return nodes.stream()
        .filter(LabBootstrapper::hasJoinFile)
        .findFirst()
        .map(node -> node.output("cat", JOIN_FILE) + "\n")
        .orElseGet(() -> newJoinFile(nodes));
  }

  private String newJoinFile(List<RealNode> nodes) {
    byte[] random = new byte[JoinKey.RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    return "cluster: "
        + cluster
        + "\nkey: "
        + JoinKey.of(random).reveal()
        + "\nmanagers: ["
        + nodes.stream().limit(MAX_CONTACTS).map(RealNode::address).collect(joining(", "))
        + "]\n";
  }
}
