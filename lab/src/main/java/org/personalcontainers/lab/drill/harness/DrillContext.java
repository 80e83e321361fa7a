package org.personalcontainers.lab.drill.harness;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.NodeKind;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** The lab that a drill runs on, with helpers for waiting and reporting. */
public final class DrillContext {
  /** Prints the name of the swarm leader. Run it on a manager. */
  public static final String SWARM_LEADER =
      "docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | sed -n 's/ Leader$//p'";

  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final int EXTENDED_SIZE = 4;

  private final RealLab lab;
  private final ProgressReporter log;
  private final long seed;
  private final boolean shortRun;

  public DrillContext(RealLab lab, ProgressReporter log, long seed, boolean shortRun) {
    this.lab = lab;
    this.log = log;
    this.seed = seed;
    this.shortRun = shortRun;
  }

  public DrillContext withLog(ProgressReporter other) {
    return new DrillContext(lab, other, seed, shortRun);
  }

  /** Returns the seed that makes random choices repeatable. */
  public long seed() {
    return seed;
  }

  /** Returns a duration or a number of rounds: the second value with --short, else the first. */
  public <T> T fullOrShort(T full, T shortened) {
    return shortRun ? shortened : full;
  }

  public RealLab lab() {
    return lab;
  }

  public RealNode node(String name) {
    return lab.node(name);
  }

  /** Returns the cluster nodes, without other lab hosts. */
  public List<RealNode> nodes() {
    return lab.nodes().stream().filter(node -> node.kind() == NodeKind.NODE).toList();
  }

  public List<NodeName> names() {
    return nodes().stream().map(RealNode::name).toList();
  }

  public void log(String message) {
    log.report(message);
  }

  /** Returns the events after the given number, from the first running node. */
  public EventList events(long after) {
    return events(anyRunningNode(), after);
  }

  /** Returns the events known to the manager on the given node. */
  public EventList events(RealNode node, long after) {
    String json = node.output("pcctl", "events", "--output", "json");
    EventList events = JsonCodec.of(EventList.class).read(json.getBytes(StandardCharsets.UTF_8));
    return new EventList(
        events.last(),
        events.events().stream().filter(event -> event.id() > after).toList(),
        events.pending());
  }

  /** Returns any running node. */
  public RealNode anyRunningNode() {
    return nodes().stream().filter(RealNode::isRunning).findFirst().orElseThrow();
  }

  /** Adds a macvlan network, as many home clusters have. */
  public void addLanNetwork() {
    RealNode node = anyRunningNode();
    String yaml = node.output("pcctl", "cluster", "show", "--output", "yaml");
    if (!yaml.contains("\n  lan:")) {
      String lan = node.address().replaceFirst("[0-9]+$", "");
      String updated =
          yaml.replaceFirst(
              "\nnetworks:\n",
              "\nnetworks:\n  lan: {driver: macvlan, subnet: %1$s0/24, gateway: %1$s1, parent: eth0, pool: %1$s208/28}\n"
                  .formatted(lan));
      node.output(
          "sh", "-c", "printf '%s' \"$1\" | pcctl cluster apply --yes --file -", "sh", updated);
    }
  }

  /** Starts a fourth node, which joins automatically with the cluster's join.yml. */
  public void ensureFourthNode() {
    if (nodes().size() < EXTENDED_SIZE) {
      long startNanos = System.nanoTime();
      lab.up(EXTENDED_SIZE, List.of());
      new LabBootstrapper(lab).writeJoinFiles();
      awaitHealthy(startNanos, "fourth node added");
    }
  }

  public void check(boolean condition, String message) {
    if (!condition) {
      throw new LabException(message);
    }
  }

  /** Waits until the cluster is healthy and logs the time since the given start. */
  public void awaitHealthy(long startNanos, String description) {
    awaitHealthy(TIMEOUT, startNanos, description);
  }

  public void awaitHealthy(Duration timeout, long startNanos, String description) {
    reportRecovery(ClusterHealthCheck.await(lab, timeout), startNanos, description);
  }

  /** Waits until the cluster is healthy and runs an action between the checks. */
  public void awaitHealthy(long startNanos, String description, Runnable onRetry) {
    reportRecovery(ClusterHealthCheck.await(lab, TIMEOUT, onRetry), startNanos, description);
  }

  private void reportRecovery(List<String> lastProblems, long startNanos, String description) {
    double seconds = secondsSince(startNanos);
    String suffix =
        lastProblems.isEmpty() ? "" : "; last problems: " + String.join(", ", lastProblems);
    log(String.format(Locale.ROOT, "%s: healthy after %.1f s%s", description, seconds, suffix));
  }

  public void await(Duration timeout, String description, BooleanSupplier condition) {
    Await.until(timeout, description, condition);
  }

  /** Waits for a fixed time, to show that something does not happen. */
  public void sleep(Duration duration) {
    Await.elapse(duration);
  }

  public static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  /** Shuts the node down cleanly. */
  public void shutDown(RealNode node) {
    node.run("systemctl", "poweroff");
    Await.until(TIMEOUT, node + " to power off", () -> !node.isRunning());
  }

  public void boot(NodeName name) {
    boot(List.of(name));
  }

  /** Boots the nodes at the same time. */
  public void boot(Collection<NodeName> names) {
    lab.boot(names, BrickDiskState.ATTACHED);
  }
}
