package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.cluster.NodeSafety;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.FailoverObstacle;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * Deploys from a registry on nodes that have no images, and fails over after the registry has
 * stopped.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailoverWithoutRegistryTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int PORT = 5000;

  private RealLab lab;
  @AutoClose private ServiceContainers.Service registry;
  private String prefix;

  @BeforeAll
  void start(RealLab newLab) {
    lab = newLab;
    registry = ServiceContainers.create(lab, "registry");
    registry.withExposedPorts(PORT).waitingFor(Wait.forHttp("/v2/")).start();
    prefix = registry.address() + ":" + PORT + "/";
    lab.nodes()
        .forEach(node ->
            node.shell(
"""
mkdir -p /etc/docker
echo '{"insecure-registries": ["%s:%d"]}' > /etc/docker/daemon.json
sync -f /etc && systemctl restart docker
"""
                    .formatted(registry.address(), PORT)));
    RealNode first = lab.node("pi1");
    first.load(
        ImageStore.of(LabHome.fromEnvironment(), System.out::println)
            .archive(DatabaseStack.POSTGRES_IMAGE));
    first.outputWithin(
        TIMEOUT,
        "sh",
        "-ec",
"""
docker tag $1 $2$1
tar -c -C / usr/bin/busybox | docker import - $2idle:1
docker push -q $2$1
docker push -q $2idle:1
docker image prune --all --force
""",
        "sh",
        DatabaseStack.POSTGRES_IMAGE,
        prefix);
    CatalogueCluster.bootstrap(lab);
  }

  @Test
  @Order(1)
  void pullsForStackThatHasTurnedItOffOnlyInDrain() {
    LabStack stack = new LabStack(lab, "lazy");
    stack.deploy(
"""
x-pre-pull: false
services:
  idle: {image: "%sidle:1", command: [/usr/bin/busybox, sleep, "9999"], stop_signal: SIGKILL}
"""
            .formatted(prefix));
    await(
        "the cause",
        () ->
            listed("lazy").failoverObstacles().stream()
                .map(FailoverObstacle::cause)
                .toList()
                .equals(List.of(FailoverObstacle.Cause.PULL_TURNED_OFF)));
    List<RealNode> withImage = nodesWithImages();
    assertEquals(1, withImage.size());
    assertEquals(
        List.of(new StackName("lazy")),
        json("node safe " + withImage.getFirst(), NodeSafety.class).stoppedStacks().stream()
            .map(NodeSafety.Stack::name)
            .toList());

    LabStack.pcctl(lab, "node drain " + withImage.getFirst() + " --yes");

    assertEquals(3, nodesWithImages().size());
    LabStack.pcctl(lab, "node activate " + withImage.getFirst() + " --yes");
    stack.remove();
  }

  @Test
  @Order(2)
  void databaseReturnsAfterPowerCut() {
    LabStack stack = new LabStack(lab, "shop");
    stack.deploy(
"""
services:
  db:
    image: %s%s
    environment: {POSTGRES_PASSWORD: secret}
    volumes: [data:/var/lib/postgresql/data]
volumes:
  data:
"""
            .formatted(prefix, DatabaseStack.POSTGRES_IMAGE));
    RealNode holder =
        new BlockStoreProbe(lab).mountedOn(new BlockVolumeName("shop_data")).getFirst();
    assertTrue(query(stack, holder, "create table orders as select 42").ok());
    await(
        "the stack to be ready", () -> listed("shop").survivesNodeLoss().equals(Optional.of(true)));
    System.out.println(LabStack.pcctl(lab, "stack ls"));

    registry.stop();
    lab.kill(List.of(holder.name()));

    await(
        "the row",
        () ->
            LabStack.runningNodes(lab).stream()
                .anyMatch(node -> query(stack, node, "table orders").text().equals("42")));
    assertEquals(Optional.of(false), listed("shop").survivesNodeLoss());
  }

  private static CommandResult query(LabStack stack, RealNode node, String sql) {
    return node.run(
        "docker", "exec", stack.container(node, "db"), "psql", "-U", "postgres", "-Atc", sql);
  }

  private List<RealNode> nodesWithImages() {
    return lab.nodes().stream()
        .filter(node -> !node.output("docker", "images", "--all", "--quiet").isEmpty())
        .toList();
  }

  private StackList.Stack listed(String name) {
    return json("stack ls", StackList.class).stacks().stream()
        .filter(it -> it.name().value().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private <T> T json(String command, Class<T> type) {
    return JsonCodec.large(type)
        .read(LabStack.pcctl(lab, command + " --output json").getBytes(StandardCharsets.UTF_8));
  }

  private static void await(String description, BooleanSupplier condition) {
    Await.until(TIMEOUT, Duration.ofSeconds(2), description, condition);
  }
}
