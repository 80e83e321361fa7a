package org.personalcontainers.lab.drill.storage;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/** Renews a storage certificate without downtime, then turns storage TLS off and on again. */
public final class StorageTlsDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String CERTIFICATE = "/etc/ssl/glusterfs.pem";
  private static final String LOG = "/opt/docker/services/storage-tls/log";

  /** Records each start and each graceful stop on the volume. */
  private static final String STACK =
      """
      services:
        app:
          image: IMAGE
          user: "0"
          entrypoint: [sh, -c, "trap 'echo stop >> /data/log; exit' TERM; echo start >> /data/log; sleep 1000 & wait"]
          volumes: [/opt/docker/services/storage-tls:/data]
      """;

  @Override
  public String name() {
    return "storage-tls";
  }

  @Override
  public String description() {
    return "renew a storage certificate, then turn storage TLS off and on";
  }

  @Override
  public void run(DrillContext context) {
    RealNode pi1 = context.node("pi1");
    RealNode pi2 = context.node("pi2");
    new LabIngress(context.lab()).loadApp(context::log);
    pi1.output(
        "sh",
        "-c",
        "printf %s \"$1\" > /run/tls.yml && pcctl stack deploy /run/tls.yml --yes",
        "sh",
        STACK.replace("IMAGE", LabIngress.PODINFO));
    try (ChecksumWriter writer = ChecksumWriter.start(pi2)) {
      renew(context, pi2);
      awaitLog(context, "start");
      switchTls(context, writer, false);
      awaitLog(context, "start stop start");
      switchTls(context, writer, true);
      awaitLog(context, "start stop start stop start");
      writer.stop();
      pi1.output("pcctl", "stack", "rm", "tls", "--yes");
      context.awaitHealthy(System.nanoTime(), "writer stopped");
      context.nodes().forEach(node -> context.log("  " + writer.verify(node)));
    }
  }

  /**
   * The nodes share one clock, so the drill replaces the certificate with one that expires soon.
   */
  private static void renew(DrillContext context, RealNode node) {
    String listProcesses = "pgrep -x 'gluster(d|fsd)'; findmnt -no ID /opt/docker";
    String processes = node.shell(listProcesses);
    long startNanos = System.nanoTime();
    node.shell(
        "openssl x509 -in %1$s -signkey /etc/ssl/glusterfs.key -days 30 -out %1$s.new && mv %1$s.new %1$s"
            .formatted(CERTIFICATE));
    context.await(
        TIMEOUT,
        "a new certificate",
        () -> node.run("openssl", "x509", "-in", CERTIFICATE, "-checkend", "50000000").ok());
    context.log(
        "  certificate renewed after %.1f s".formatted(DrillContext.secondsSince(startNanos)));
    context.node("pi1").output("gluster", "--remote-host=" + node.name(), "volume", "list");
    context.check(node.shell(listProcesses).equals(processes), "the renewal restarted Gluster");
  }

  private static void switchTls(DrillContext context, ChecksumWriter writer, boolean enabled) {
    RealNode node = context.node("pi1");
    String yaml =
        node.output("pcctl", "cluster", "show", "--output", "yaml")
            .replaceFirst("\n  tls: .*", "")
            .replaceFirst("\nstorage:\n", "\nstorage:\n  tls: " + enabled + "\n");
    node.output(
        "sh", "-c", "printf %s \"$1\" | pcctl cluster apply --yes --no-wait --file -", "sh", yaml);
    context.await(TIMEOUT, "an approval request", () -> approval(node).isPresent());
    writer.awaitWrites();
    long before = lastSucceeded(node);
    long startNanos = System.nanoTime();
    context.log(
        node.outputWithin(
            TIMEOUT, "pcctl", "cluster", "approve", approval(node).orElseThrow(), "--yes"));
    context.await(TIMEOUT, "the operation to succeed", () -> lastSucceeded(node) > before);
    context.log(
        "  TLS turned %s after %.1f s"
            .formatted(enabled ? "on" : "off", DrillContext.secondsSince(startNanos)));
    writer.awaitWrites();
    context.check(
        node.shell("gluster volume info docker").contains("server.ssl: on") == enabled,
        "the volume has the wrong setting");
  }

  /** Returns the number of the newest operation that has succeeded, or 0. */
  public static long lastSucceeded(RealNode node) {
    String json = node.output("pcctl", "operation", "ls", "--output", "json");
    return JsonCodec.of(OperationList.class)
        .read(json.getBytes(StandardCharsets.UTF_8))
        .operations()
        .stream()
        .filter(operation -> operation.state() == Operation.State.SUCCEEDED)
        .mapToLong(operation -> operation.id().number())
        .max()
        .orElse(0);
  }

  private static Optional<String> approval(RealNode node) {
    String json = node.output("pcctl", "cluster", "approvals", "--output", "json");
    return JsonCodec.of(ApprovalList.class)
        .read(json.getBytes(StandardCharsets.UTF_8))
        .approvals()
        .stream()
        .filter(approval -> approval.subject().kind() == PlanSubject.Kind.STORAGE_TLS)
        .map(approval -> approval.id().value())
        .findFirst();
  }

  private static void awaitLog(DrillContext context, String expected) {
    context.await(
        TIMEOUT,
        "the service to log: " + expected,
        () ->
            context.node("pi1").run("cat", LOG).out().strip().replace('\n', ' ').equals(expected));
  }
}
