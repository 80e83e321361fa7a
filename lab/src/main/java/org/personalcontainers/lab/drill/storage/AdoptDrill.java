package org.personalcontainers.lab.drill.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.InstalledHealFix;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.BuiltPackages;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.DebianMirrorProxy;
import org.personalcontainers.lab.real.RealNode;

/** Adopts a hand-built cluster while its services run and its volume is written to. */
public final class AdoptDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofSeconds(100);

  /** The agent's package compiles the heal fix when it is installed. */
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(5);

  /** Lists what an adoption must not restart: the containers, the mount and the brick. */
  private static final String PROCESSES =
      """
      docker inspect --format '{{.Id}} {{.State.StartedAt}}' $(docker ps -q -f name=old_web)
      pgrep -x glusterfsd
      pgrep -f -- '--volfile-id=/?dockerdir /opt/docker'
      """;

  private static final String DEPLOY =
      """
      pcctl stack deploy --name new --yes - << END
      services:
        web:
          image: drill/busybox:1
          command: [/usr/bin/busybox, sh, -c, "echo new > /data/file; exec /usr/bin/busybox sleep 1d"]
          volumes: [/opt/docker/services/new:/data]
          deploy: {endpoint_mode: dnsrr}
      END
      """;

  @Override
  public String name() {
    return "adopt";
  }

  @Override
  public String description() {
    return "adopt a hand-built swarm and volume without restarting a container";
  }

  @Override
  public InitialState initialState() {
    return InitialState.BARE;
  }

  @Override
  public void run(DrillContext context) {
    RealNode pi1 = context.node("pi1");
    RealNode pi3 = context.node("pi3");
    pi3.output("dpkg", "--purge", "--force-depends", "personal-containers-agent");
    new HandBuiltLayout(context).build();
    List<String> before = processes(context);
    context.log("built by hand: " + before);
    try (ChecksumWriter writer = ChecksumWriter.start(context.node("pi2"))) {
      install(context);
      adopt(context, pi1);
      writer.awaitWrites();
      context.check(
          processes(context).equals(before), "something restarted: " + processes(context));
      context.log(pi1.outputWithin(TIMEOUT, "sh", "-c", DEPLOY));
      context.await(
          TIMEOUT,
          "the new stack's file",
          () -> pi3.run("test", "-s", "/opt/docker/services/new/file").ok());
      approveAll(context, pi1);
      context.await(
          TIMEOUT,
          "the self-heal daemons to load the heal fix",
          () -> context.nodes().stream().allMatch(node -> new InstalledHealFix(node).isLoaded()));
      context.nodes().forEach(node -> awaitClusterSettings(context, node));
      reboot(context, pi3);
      writer.awaitWrites();
      writer.stop();
      context.nodes().forEach(node -> context.log(writer.verify(node)));
      context.await(
          TIMEOUT, "the heal", () -> ClusterHealthCheck.problems(context.lab()).isEmpty());
      context.nodes().forEach(node -> context.log(writer.verify(node, HandBuiltLayout.BRICK)));
    }
    context.check(
        !pi1.output("pcctl", "events").contains(EventType.INVALID_PLAN.code()),
        "a plan violated a safety rule");
  }

  private static List<String> processes(DrillContext context) {
    return context.nodes().stream().map(node -> node.shell(PROCESSES)).toList();
  }

  /** One node installs the agent's package, so that its maintainer scripts are tested too. */
  private static void install(DrillContext context) {
    RealNode pi3 = context.node("pi3");
    BuiltPackages.fromCheckout().copyTo(pi3, "/root/packages");
    try (DebianMirrorProxy mirror =
        DebianMirrorProxy.startFor(pi3, Checkout.file("lab/target/debian"))) {
      mirror.configureApt(pi3);
      pi3.outputWithin(
          INSTALL_TIMEOUT, "sh", "-c", "dpkg -i /root/packages/personal-containers-agent*.deb");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    context.check(!new InstalledHealFix(pi3).isLoaded(), "the package has restarted glusterd");
    LabBootstrapper bootstrapper = new LabBootstrapper(context.lab());
    bootstrapper.writeJoinFiles();
    context.nodes().forEach(node -> node.output("systemctl", "start", "personal-containers-agent"));
    bootstrapper.awaitJoinRequests();
  }

  private static void adopt(DrillContext context, RealNode node) {
    CommandResult bootstrap = node.runWithin(TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
    context.check(
        !bootstrap.ok() && bootstrap.err().contains("pcctl cluster adopt"),
        "bootstrap did not point to adopt: " + bootstrap);
    context.log(node.outputWithin(TIMEOUT, "pcctl", "cluster", "adopt", "--dry-run"));
    long start = System.nanoTime();
    CommandResult result = node.runWithin(TIMEOUT, "pcctl", "cluster", "adopt", "--yes");
    context.log(
        result.out().substring(Math.max(0, result.out().indexOf("Cluster home created")))
            + result.err());
    context.check(result.ok(), "the adoption failed");
    context.log("adopted after %.0f s".formatted(DrillContext.secondsSince(start)));
    awaitHealthy(context, node);
  }

  private static void awaitHealthy(DrillContext context, RealNode node) {
    try {
      context.await(
          TIMEOUT, "a healthy cluster", () -> node.run("pcctl", "cluster", "status").ok());
    } finally {
      context.log(node.run("pcctl", "cluster", "status").out());
    }
  }

  private static void approveAll(DrillContext context, RealNode node) {
    long start = System.nanoTime();
    byte[] json =
        node.output("pcctl", "cluster", "approvals", "--output", "json")
            .getBytes(StandardCharsets.UTF_8);
    List<ApprovalList.Approval> approvals = JsonCodec.of(ApprovalList.class).read(json).approvals();
    context.check(
        approvals.size() == 4, "expected three brick restarts and one GID change: " + approvals);
    approvals.forEach(approval ->
        context.log(node.output("pcctl", "cluster", "approve", approval.id().value(), "--yes")));
    context.await(TIMEOUT, "the approved changes", () -> isSettled(node));
    context.log("approved changes done after %.0f s".formatted(DrillContext.secondsSince(start)));
  }

  /** Returns true if the plan only lists unmanaged resources. */
  private static boolean isSettled(RealNode node) {
    CommandResult result = node.run("pcctl", "cluster", "plan", "--output", "json");
    return Optional.of(result.out())
        .filter(json -> !json.isBlank())
        .map(json -> JsonCodec.of(PlanResponse.class).read(json.getBytes(StandardCharsets.UTF_8)))
        .filter(plan ->
            plan.steps().isEmpty()
                && plan.waiting().stream()
                    .allMatch(wait -> wait.kind() == PlanResponse.Kind.UNMANAGED))
        .isPresent();
  }

  private static void awaitClusterSettings(DrillContext context, RealNode node) {
    context.await(
        TIMEOUT,
        "the cluster's mount options, brick port and GID on " + node,
        () ->
            node.shell(
                    "findmnt -no OPTIONS /opt/docker; ss -Hltnp | grep glusterfsd; getent group docker")
                .matches("(?s).*nosuid,nodev.*:24[01]\\d\\d .*docker:x:(?!1999).*"));
  }

  private static void reboot(DrillContext context, RealNode node) {
    long start = System.nanoTime();
    context.shutDown(node);
    context.boot(node.name());
    context.await(
        TIMEOUT,
        "the old service to read the volume",
        () ->
            node.run(
                    "sh",
                    "-c",
                    "docker exec $(docker ps -q -f name=old_web) /usr/bin/busybox ls /data/config")
                .ok());
    context.await(TIMEOUT, "an empty plan", () -> isSettled(node));
    awaitHealthy(context, node);
    awaitClusterSettings(context, node);
    context.log(
        "rebooted %s: healthy after %.0f s".formatted(node, DrillContext.secondsSince(start)));
  }
}
