package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.NetemProfile;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * Deploys databases whose images declare volumes, from a registry that can be slow or fail. The
 * nodes start without images.
 */
@RealNodes(value = 3, plainHosts = "server")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealImagesOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final List<String> STACKS = List.of("pg17", "pg18");

  /** Three nodes need two minutes for this layer at 1 Mbit/s. */
  private static final String PUSH_WITH_NEW_LAYER =
      """
      docker run --name layer --network none --entrypoint sh postgres:17 -c 'head -c 5000000 /dev/urandom > /layer'
      docker commit -c 'ENTRYPOINT ["/entrypoint.sh"]' -c 'CMD ["postgres"]' layer 127.0.0.1:5000/library/postgres:$0
      docker rm -v layer
      docker push -q 127.0.0.1:5000/library/postgres:$0
      """;

  private RealLab lab;
  private RealNode server;
  @AutoClose private ServiceContainers.Service backups;
  private int version;

  @BeforeAll
  void start(RealLab newLab) {
    lab = newLab;
    RegistryMirror registry = RegistryMirror.of(lab).orElseThrow();
    server = registry.host();
    registry.start(LabStack.runningNodes(lab));
    registry.push("postgres:17");
    registry.push("postgres:18-layout");
    backups = ServiceContainers.create(lab, "restic/rest-server");
    backups
        .withCommand("--path=/data", "--no-auth")
        .waitingFor(Wait.forLogMessage(".*start server.*", 1))
        .start();
    CatalogueCluster.bootstrap(lab);
  }

  private String image(String tag) {
    return server.address() + ":5000/library/postgres:" + tag;
  }

  /** Upstream recommends this mount from version 18 on. Version 17 declares a volume below it. */
  private static String file(String image, int fileVersion) {
    return """
    services:
      db:
        image: %s
        environment: {POSTGRES_PASSWORD: secret, VERSION: "%d"}
        volumes: [data:/var/lib/postgresql]
    volumes:
      data:
    """
        .formatted(image, fileVersion);
  }

  private CommandResult deploy(String stack, String image, int fileVersion) {
    CommandResult result =
        LabStack.runningNodes(lab)
            .getFirst()
            .runWithin(
                TIMEOUT,
                "sh",
                "-c",
                "printf %s \"$1\" > /root/$0.yml && pcctl stack deploy /root/$0.yml --yes 2>&1",
                stack,
                file(image, fileVersion));
    System.out.println(result.out());
    return result;
  }

  private String deployed(String stack, String image, int fileVersion) {
    CommandResult result = deploy(stack, image, fileVersion);
    assertTrue(result.ok(), result.out());
    return result.out();
  }

  private void updateBoth() {
    int next = ++version;
    Parallel.forEach(
        STACKS, stack -> deployed(stack, image(stack.equals("pg17") ? "17" : "18-layout"), next));
  }

  private record Container(RealNode node, String id) {
    CommandResult exec(String script) {
      return node.run("docker", "exec", id, "sh", "-c", script);
    }

    CommandResult query(String sql) {
      return exec("psql -h 127.0.0.1 -U postgres -Atc \"" + sql + "\"");
    }
  }

  private Container awaitDatabase(String stack) {
    List<Container> found = new ArrayList<>();
    Await.until(
        TIMEOUT,
        "the database of " + stack,
        () ->
            found.addAll(
                LabStack.runningNodes(lab).stream()
                    .map(
                        node -> new Container(node, new LabStack(lab, stack).container(node, "db")))
                    .filter(it -> !it.id().isEmpty() && it.query("select 1").ok())
                    .toList()));
    return found.getFirst();
  }

  private void createTable(String stack) {
    assertTrue(awaitDatabase(stack).query("create table orders as select 42").ok());
  }

  private void assertHasTable(String stack) {
    CommandResult result = awaitDatabase(stack).query("table orders");
    assertEquals("42", result.text(), result.err());
  }

  @Test
  @Order(1)
  void bothLayoutsKeepTheirTableInAnUpdate() {
    updateBoth();
    STACKS.forEach(this::createTable);
    Container before = awaitDatabase("pg17");

    updateBoth();

    assertNotEquals(before.id(), awaitDatabase("pg17").id());
    STACKS.forEach(this::assertHasTable);
  }

  @Test
  @Order(2)
  void failingRegistryDoesNotInterruptTheDatabase() {
    server.outputWithin(TIMEOUT, "sh", "-ec", PUSH_WITH_NEW_LAYER, "17.1");
    Container before = awaitDatabase("pg17");
    lab.slow(server.name(), rate("1mbit"));
    var update = CompletableFuture.supplyAsync(() -> deploy("pg17", image("17.1"), version));
    Await.until(TIMEOUT, "the pull", () -> LabStack.pcctl(lab, "operation ls").contains("pulling"));

    server.shell("docker stop -t 0 $(docker ps -q)");
    lab.restoreSpeed(server.name());
    CommandResult duringPull = update.join();
    CommandResult beforePull = deploy("pg17", image("17.1"), version);
    server.shell("docker start $(docker ps -aq)");

    for (CommandResult result : List.of(duringPull, beforePull)) {
      assertFalse(result.ok(), result.out());
      assertTrue(result.out().contains("cannot pull"), result.out());
    }
    assertEquals(before.id(), awaitDatabase("pg17").id());
  }

  private static NetemProfile rate(String rate) {
    return new NetemProfile(Optional.of(rate), Optional.empty(), Optional.empty());
  }

  @Test
  @Order(3)
  void slowRegistryDoesNotLengthenTheInterruption() {
    server.outputWithin(TIMEOUT, "sh", "-ec", PUSH_WITH_NEW_LAYER, "17.2");
    lab.slow(server.name(), rate("1mbit"));
    long start = System.nanoTime();
    Duration withPull = interruption(() -> deployed("pg17", image("17.2"), version));
    Duration total = Duration.ofNanos(System.nanoTime() - start);
    lab.restoreSpeed(server.name());

    server.shell("docker stop -t 0 $(docker ps -q)");
    Duration withImage = interruption(() -> LabStack.pcctl(lab, "stack rollback pg17 --yes"));
    server.shell("docker start $(docker ps -aq)");

    String times =
        "update: %s; interruption: %s, and %s with the image".formatted(total, withPull, withImage);
    System.out.println(times);
    assertTrue(total.compareTo(Duration.ofMinutes(2)) > 0, times);
    assertTrue(withPull.compareTo(withImage.plusSeconds(5)) <= 0, times);
    assertHasTable("pg17");
  }

  /** Returns the time from the end of the old server to the start of the new one. */
  private Duration interruption(Runnable update) {
    Container before = awaitDatabase("pg17");
    update.run();
    String stopped =
        before.node().output("docker", "inspect", "-f", "{{.State.FinishedAt}}", before.id());
    String started =
        awaitDatabase("pg17")
            .query("select (1000 * extract(epoch from pg_postmaster_start_time()))::bigint")
            .text();
    return Duration.between(Instant.parse(stopped), Instant.ofEpochMilli(Long.parseLong(started)));
  }

  @Test
  @Order(4)
  void webUiShowsThePull() throws Exception {
    server.outputWithin(TIMEOUT, "sh", "-ec", PUSH_WITH_NEW_LAYER, "17.3");
    lab.slow(server.name(), rate("4mbit"));
    try {
      new BrowserTests(lab, image("17.3"), "unused.test").run("tests/pull.spec.ts");
    } finally {
      lab.restoreSpeed(server.name());
    }
    assertHasTable("pg17");
  }

  /** The nodes pull this name through their mirror, where the plan cannot read its volumes. */
  @Test
  @Order(5)
  void dataInAVolumeThatThePlanDidNotKnowIsReportedAndKept() {
    LabStack.runningNodes(lab)
        .forEach(node -> assertFalse(node.run("docker", "inspect", "postgres:17").ok()));
    assertTrue(deployed("late", "postgres:17", 1).contains("cannot be read"));
    createTable("late");
    new MaintainedCluster(lab).awaitFinding(FindingCode.DATA_NOT_PERSISTENT);
    CommandResult restart = lab.node("pi1").run("pcctl", "stack", "restart", "late", "--yes");
    assertTrue(restart.err().contains("which this change would delete"), restart.err());

    String plan = deployed("late", "postgres:17", 1);

    assertHasTable("late");
    LabStack.pcctl(
        lab, plan.replaceAll("(?s).*run afterwards: pcctl (\\S+ \\S+ \\S+).*", "$1") + " --yes");
    assertHasTable("late");
    LabStack.pcctl(lab, "stack rm late --volumes --yes");
  }

  @Test
  @Order(6)
  void bothLayoutsKeepTheirTableInAPowerCut() {
    for (String stack : STACKS) {
      ClusterHealthCheck.await(lab, TIMEOUT);
      RealNode holder = awaitDatabase(stack).node();
      lab.kill(List.of(holder.name()));
      assertHasTable(stack);
      lab.boot(holder.name(), BrickDiskState.ATTACHED);
    }
    ClusterHealthCheck.await(lab, TIMEOUT);
  }

  @Test
  @Order(7)
  void restoreBringsBackTheTableAndTheFilesBesideIt() {
    String note = "/var/lib/postgresql/note";
    STACKS.forEach(stack -> assertTrue(awaitDatabase(stack).exec("echo kept > " + note).ok()));
    LabStack.pcctl(lab, "backup init rest:http://" + backups.address() + ":8000/");
    byte[] history =
        LabStack.pcctl(lab, "backup history --output json").getBytes(StandardCharsets.UTF_8);
    // The database's own files have more than 20 MB.
    JsonCodec.large(BackupList.class).read(history).backups().stream()
        .filter(backup -> backup.stack().isPresent())
        .forEach(backup -> assertTrue(backup.bytes() < 1 << 20, backup::toString));
    assertEquals("kept", LabStack.pcctl(lab, "backup download pg18 db:" + note));

    Parallel.forEach(
        STACKS,
        stack -> {
          Container database = awaitDatabase(stack);
          assertTrue(database.query("drop table orders").ok() && database.exec("rm " + note).ok());
          LabStack.pcctl(lab, "backup restore " + stack + " --yes");
          assertHasTable(stack);
          assertEquals("kept", awaitDatabase(stack).exec("cat " + note).text());
        });
  }
}
