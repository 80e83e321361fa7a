package org.personalcontainers.lab.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.NodeKind;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** A stack that the lab manages with pcctl on the first running node. */
public record LabStack(RealLab lab, String name) {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);

  /** See docs/reference/exit-codes.md. */
  private static final int TRY_AGAIN_LATER = 3;

  /** Returns the cluster nodes that are running. */
  public static List<RealNode> runningNodes(RealLab lab) {
    return lab.nodes().stream()
        .filter(node -> node.kind() == NodeKind.NODE && node.isRunning())
        .toList();
  }

  /**
   * Loads lab images on all nodes, and syncs them so that they survive a power cut. In a lab with a
   * {@link RegistryMirror}, only that gets them.
   */
  public static void loadImages(RealLab lab, String... images) {
    Optional<RegistryMirror> mirror = RegistryMirror.of(lab);
    if (mirror.isPresent()) {
      Stream.of(images).forEach(mirror.get()::push);
      return;
    }
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), System.out::println);
    List<Path> archives = Stream.of(images).map(store::archive).toList();
    Parallel.forEach(
        runningNodes(lab),
        node -> {
          archives.forEach(node::load);
          node.output("sync", "-f", "/");
        });
  }

  /** Runs pcctl and returns its output. Retries during an election, and throws on other errors. */
  public static String pcctl(RealLab lab, String arguments) {
    return pcctl(lab, TIMEOUT, arguments);
  }

  public static String pcctl(RealLab lab, Duration timeout, String arguments) {
    RealNode node = runningNodes(lab).getFirst();
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      CommandResult result = node.runWithin(timeout, ("pcctl " + arguments).split(" ", -1));
      if (result.ok()) {
        return result.text();
      }
      if (result.exitCode() != TRY_AGAIN_LATER || System.nanoTime() > deadline) {
        throw new LabException(
            "`pcctl %s` failed on %s: %s%s".formatted(arguments, node, result.out(), result.err()));
      }
      Await.elapse(Duration.ofSeconds(1));
    }
  }

  public void deploy(String compose, String... options) {
    String file = "/root/" + name + ".yml";
    runningNodes(lab).getFirst().output("sh", "-c", "printf %s \"$1\" > " + file, "sh", compose);
    pcctl(lab, ("stack deploy " + file + " --yes " + String.join(" ", options)).strip());
  }

  /** Returns when the stack's block volumes are detached. All nodes must be running. */
  public void stop() {
    pcctl(lab, "stack stop " + name + " --yes");
    ClusterHealthCheck.await(lab, TIMEOUT);
  }

  public void start() {
    pcctl(lab, "stack start " + name + " --yes");
  }

  /** Keeps the stack's volumes. */
  public void remove() {
    pcctl(lab, "stack rm " + name + " --yes");
  }

  /** Returns the ID of the service's container on the node, or an empty string if none runs. */
  public String container(RealNode node, String service) {
    String label = "label=com.docker.swarm.service.name=" + name + "_" + service;
    return node.output("docker", "ps", "--quiet", "--filter", label);
  }
}
