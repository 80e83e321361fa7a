package org.personalcontainers.lab.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Deploys a real ingress: Traefik from the catalogue, with podinfo behind it. The first run
 * compiles both with Go, which takes minutes.
 */
public final class LabIngress {
  public static final String DOMAIN = "podinfo.lab.test";
  public static final String PODINFO = "stefanprodan/podinfo:6.9.2";

  /**
   * A setting of the core stack. With the default pool, each start of the ingress takes 10 to 40 s.
   * The demo, the guides, the soak and the test of the isolation keep the default.
   */
  public static final String SMALL_POOL = "APP_NETWORKS=6";

  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final RealLab lab;

  public LabIngress(RealLab lab) {
    this.lab = lab;
  }

  /** Loads the images on every node, because no registry is reachable. */
  public void load(ProgressReporter progress) {
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), progress);
    List<Path> images = List.of(store.archive("traefik"), store.archive("stefanprodan/podinfo"));
    Parallel.forEach(lab.nodes(), node -> images.forEach(node::load));
  }

  /** Loads only {@link #PODINFO}. */
  public void loadApp(ProgressReporter progress) {
    Path image = ImageStore.of(LabHome.fromEnvironment(), progress).archive("stefanprodan/podinfo");
    lab.nodes().forEach(node -> node.load(image));
  }

  public void loadIfMissing(ProgressReporter progress) {
    if (!lab.nodes().stream()
        .allMatch(node -> node.run("docker", "image", "inspect", PODINFO).ok())) {
      load(progress);
    }
  }

  /** Deploys the core stack and the app. The options are passed to {@code pcctl app deploy}. */
  public void deploy(RealNode node, String... options) {
    deployCore(node);
    deployApp(node, options);
  }

  /** Deploys the core stack. The options are passed to {@code pcctl stack deploy}. */
  public void deployCore(RealNode node, String... options) {
    run(node, concat(List.of("pcctl", "stack", "deploy", "core", "--set", SMALL_POOL), options));
  }

  /** Replaces the app, and resets the options that are omitted. */
  public void deployApp(RealNode node, String... options) {
    run(
        node,
        concat(
            List.of(
                "pcctl",
                "app",
                "deploy",
                PODINFO,
                "--name=podinfo",
                "--yes",
                "--port",
                "9898",
                "--domain",
                DOMAIN),
            options));
  }

  private static List<String> concat(List<String> first, String... more) {
    List<String> arguments = new ArrayList<>(first);
    arguments.addAll(List.of(more));
    return arguments;
  }

  private static void run(RealNode node, List<String> arguments) {
    CommandResult result = node.runWithin(TIMEOUT, arguments.toArray(String[]::new));
    if (!result.ok()) {
      throw new LabException(
          "`" + String.join(" ", arguments) + "` failed on " + node + ": " + result.errorSummary());
    }
  }

  public void awaitServing(RealNode node) {
    Await.until(TIMEOUT, node + " to serve " + DOMAIN, () -> isServing(node));
  }

  public static boolean isServing(RealNode node) {
    try (ProbeConnection connection = ProbeConnection.tls(node.address(), 443, DOMAIN)) {
      return connection.get("/version") == 200;
    } catch (IOException e) {
      return false;
    }
  }
}
