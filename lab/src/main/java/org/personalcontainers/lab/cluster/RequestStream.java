package org.personalcontainers.lab.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * An app with two replicas, and a client outside the cluster that requests it at the floating
 * address.
 */
public final class RequestStream implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String COMPOSE =
      """
      x-external-host-names: [web.lab.test]
      services:
        application:
          image: %s
          stop_signal: SIGKILL
          entrypoint: [sh, -c, "mkdir /www && echo hello > /www/index.html && exec busybox httpd -f -h /www"]
          deploy: {replicas: 2}
      """
          .formatted(DatabaseStack.SQLITE_IMAGE);

  private final RealLab lab;
  private final String address;
  private final AtomicInteger requests = new AtomicInteger();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final PeriodicTask client;

  public RequestStream(RealLab lab) {
    this.lab = lab;
    this.address = deploy(lab, "--set=" + LabIngress.SMALL_POOL);
    awaitAnswer();
    this.client =
        PeriodicTask.every(Duration.ofMillis(250), "request the app", failures::add, this::probe);
  }

  static String address(RealLab lab) {
    return lab.nodes().getFirst().address().replaceFirst("\\d+$", "9");
  }

  /** Deploys the ingress, the floating address and the app. Returns the address. */
  public static String deploy(RealLab lab, String... ingressOptions) {
    String address = address(lab);
    LabStack.loadImages(lab, "traefik", DatabaseStack.SQLITE_IMAGE);
    LabStack.pcctl(
        lab,
        ("stack deploy core --yes --set DOMAIN=lab.test " + String.join(" ", ingressOptions))
            .strip());
    LabStack.pcctl(lab, "cluster vip " + address + " --yes");
    new LabStack(lab, "web").deploy(COMPOSE);
    return address;
  }

  private CommandResult request() {
    return request(address, "web", "/");
  }

  /** Sends the password of {@link CounterApp}, which other apps ignore. */
  public static CommandResult request(String address, String stack, String path) {
    String host = stack + ".lab.test";
    return HostCommand.of(
            "curl",
            "-ksSf",
            "-m5",
            "--noproxy",
            "*",
            "-u",
            "admin:" + CounterApp.PASSWORD,
            "--resolve",
            host + ":443:" + address,
            "https://" + host + path)
        .run();
  }

  private void probe() {
    CommandResult result = request();
    requests.incrementAndGet();
    if (!result.ok()) {
      String failure = Instant.now() + " " + result.err().strip();
      failures.add(failure);
      System.out.println(failure);
    }
  }

  public void awaitAnswer() {
    Await.until(TIMEOUT, "the app to answer", () -> request().ok());
  }

  /** Returns the requests that have failed since the last call. */
  public List<String> takeFailures() {
    List<String> taken = List.copyOf(failures);
    failures.removeAll(taken);
    System.out.println(taken.size() + " failed of " + requests.getAndSet(0) + " requests");
    return taken;
  }

  /** Returns the nodes that run a replica. */
  public List<RealNode> nodes() {
    return LabStack.runningNodes(lab).stream()
        .filter(node -> !new LabStack(lab, "web").container(node, "application").isEmpty())
        .toList();
  }

  @Override
  public void close() {
    client.stop();
    client.join(TIMEOUT);
  }
}
