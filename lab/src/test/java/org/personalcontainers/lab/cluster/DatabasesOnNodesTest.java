package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** A real PostgreSQL stays with its existing local volume. New data gets a block volume. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DatabasesOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String FILE =
      """
      services:
        db:
          image: postgres:17
          environment: {VERSION: "NUMBER"}
          volumes: [data:/var/lib/postgresql/data]
      volumes: {data: {}}
      """;

  private RealLab cluster;
  private RealNode pi1;

  /** Not the node that the cluster would choose for a new volume. */
  private RealNode holder;

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = lab;
    Path image = ImageStore.of(LabHome.fromEnvironment(), System.out::println).archive("postgres");
    lab.nodes().forEach(node -> node.load(image));
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    pi1 = lab.node("pi1");
    holder = lab.node("pi3");
  }

  private String run(String script) {
    CommandResult result = RetryingCli.run(pi1, "sh", "-c", script);
    assertTrue(result.ok(), result::toString);
    return result.text();
  }

  private String deploy(int version, String options) {
    return run(
        "cat > /tmp/shop.yml <<'END'\n%sEND\npcctl stack deploy /tmp/shop.yml --yes %s"
            .formatted(FILE.replace("NUMBER", String.valueOf(version)), options));
  }

  private CommandResult sql(String statement) {
    return holder.run(
        "sh",
        "-c",
        "docker exec $(docker ps -q -f name=shop_db) psql -U postgres -Atc \"$0\"",
        statement);
  }

  private void assertRows(String expected) {
    Await.until(TIMEOUT, "the database to start on " + holder, () -> sql("select 1").ok());
    assertEquals(expected, sql("select string_agg(name, ',') from items").out().strip());
    for (RealNode other : List.of(pi1, cluster.node("pi2"))) {
      assertFalse(other.output("docker", "volume", "ls", "-q").contains("shop_data"));
    }
  }

  @Test
  @Order(1)
  void startsOnNodeThatHasTheVolume() {
    holder.output("docker", "volume", "create", "shop_data");
    String output = deploy(1, "");
    assertFalse(output.contains("warning"), output);
    Await.until(TIMEOUT, "the database to start on " + holder, () -> sql("select 1").ok());
    assertTrue(sql("create table items(name text); insert into items values ('one')").ok());

    String volumes = run("pcctl volume ls");
    assertTrue(
        volumes.matches("(?s).*shop_data +local +pi3 +shop +[0-9.]+ MiB +- +1/1 +In use.*"),
        volumes);
  }

  @Test
  @Order(2)
  void keepsRowsAcrossRedeployStopAndStart() {
    deploy(2, "");
    assertRows("one");
    run("pcctl stack stop shop --yes && pcctl stack start shop");
    assertRows("one");
  }

  @Test
  @Order(3)
  void drainNamesPinnedService() {
    String plan = run("pcctl node drain pi3 --dry-run");
    assertTrue(plan.contains("service db can run only on pi3"), plan);
  }

  /** The stack is even removed and deployed again while the node with its data is off. */
  @Test
  @Order(4)
  void keepsRowsAcrossPowerCut() {
    assertTrue(sql("insert into items values ('two')").ok());
    cluster.kill(List.of(holder.name()));
    Await.until(
        TIMEOUT,
        "swarm to mark " + holder + " as down",
        () -> pi1.run("docker", "node", "ls").out().contains("Down"));
    run("pcctl stack rm shop --yes");
    deploy(3, "--no-wait");
    Await.until(
        TIMEOUT,
        "the task to wait for its node",
        () -> pi1.run("docker", "service", "ps", "shop_db").out().contains("no suitable node"));
    String volumes = run("pcctl volume ls");
    assertTrue(
        volumes.matches("(?s).*shop_data +local +pi3 +shop +- +- +0/1 +Unreachable.*"), volumes);

    cluster.boot(holder.name(), BrickDiskState.ATTACHED);
    assertRows("one,two");
  }

  @Test
  @Order(5)
  void newDatabaseDirectoryBecomesBlockVolume() {
    Await.until(
        TIMEOUT, "the cluster to be healthy", () -> pi1.run("pcctl", "cluster", "status").ok());
    run(
        """
        mkdir -p /tmp/blog && cat > /tmp/blog/blog.yml <<'END'
        services:
          db:
            image: postgres:17
            volumes: [./pg:/var/lib/postgresql/data, dumps:/dumps]
            deploy: {placement: {constraints: [node.hostname == pi1]}}
        volumes: {dumps: {x-storage: shared}}
        END
        pcctl stack deploy /tmp/blog/blog.yml --name blog --yes
        """);
    String volume =
        VolumeMount.nameOf(new StackName("blog"), new HostPath("/opt/docker/services/blog/pg"));
    HostPath version = new BlockVolumeName(volume).dataDirectory().resolve("PG_VERSION");
    Await.until(
        TIMEOUT, "initdb to write " + version, () -> pi1.run("test", "-f", version.value()).ok());
    assertFalse(pi1.run("test", "-e", "/opt/docker/services/blog/pg").ok());
    run("pcctl stack exec blog db touch /dumps/one");
    Await.until(
        TIMEOUT,
        "the file to be shared",
        () -> holder.run("test", "-f", "/opt/docker/services/blog/dumps.volume/one").ok());
  }
}
