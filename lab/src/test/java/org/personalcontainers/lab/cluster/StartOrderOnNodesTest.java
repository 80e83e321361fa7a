package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Deploys a file with all conditions of depends_on, whose database needs two minutes to start. */
@RealNodes(3)
class StartOrderOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /**
   * Each client exits unless its dependency is ready. The database's own health check would pass
   * during the initialization, and would then have it stopped within two seconds.
   */
  private static final String FILE =
      """
      services:
        db:
          image: postgres:17
          environment: {POSTGRES_PASSWORD_FILE: /password}
          configs: [password, {source: slow, target: /docker-entrypoint-initdb.d/slow.sql}]
          healthcheck: {test: pg_isready -U postgres, interval: 1s, retries: 2}
          volumes: [data:/var/lib/postgresql/data]
        migrate:
          image: postgres:17
          environment: &client {PGHOST: db, PGUSER: postgres, PGPASSWORD: secret}
          command: [psql, -c, "select pg_sleep(5); create table if not exists runs (id serial); insert into runs default values"]
          depends_on:
            db: {condition: service_healthy}
        web:
          image: postgres:17
          environment: *client
          command: [sh, -c, "psql -c 'table runs' && exec sleep 1d"]
          stop_grace_period: 1s
          depends_on:
            migrate: {condition: service_completed_successfully}
            debugger: {condition: service_started, required: false}
        proxy:
          image: postgres:17
          command: [sh, -c, "ping -c 1 web && exec sleep 1d"]
          cap_add: [NET_RAW]
          stop_grace_period: 1s
          depends_on: [web]
        undeclared:
          image: postgres:17
          environment: *client
          command: [sh, -c, "psql -c 'select 1' && exec sleep 1d"]
          stop_grace_period: 1s
        debugger:
          image: postgres:17
          profiles: [debug]
      configs:
        slow: {content: "select pg_sleep(120);"}
        password: {content: secret}
      volumes:
        data: {x-size: 256M}
      """;

  @BeforeAll
  static void bootstrap(RealLab lab) {
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    LabStack.loadImages(lab, DatabaseStack.POSTGRES_IMAGE);
  }

  @Test
  void startsNoServiceBeforeItsDependencies(RealLab lab) {
    RealNode pi1 = lab.node("pi1");
    LabStack stack = new LabStack(lab, "shop");

    CompletableFuture<Void> deployment = CompletableFuture.runAsync(() -> stack.deploy(FILE));
    Await.until(
        TIMEOUT,
        Duration.ofSeconds(3),
        "a finding for the database",
        () -> deployment.isDone() || findings(pi1).contains(FindingCode.DATABASE_UNAVAILABLE));
    assertFalse(deployment.isDone(), deployment::toString);
    String waiting = LabStack.pcctl(lab, "stack ps shop");
    System.out.println(waiting + "\n" + pi1.run("pcctl", "cluster", "status").out());
    assertEquals(
        "shop_db", pi1.output("docker", "stack", "services", "shop", "--format", "{{.Name}}"));
    assertTrue(waiting.matches("(?s).*shop_migrate +Waiting[^\\n]*waiting for db.*"), waiting);
    deployment.join();
    assertNoTaskFailed(pi1);
    assertFalse(findings(pi1).contains(FindingCode.DATABASE_UNAVAILABLE));

    assertUsersSyncMethodWins(lab, stack);

    stack.stop();
    stack.start();
    assertNoTaskFailed(pi1);
    assertEquals(
        "2",
        pi1.output(
            "pcctl", "stack", "exec", "shop", "web", "psql", "-Atc", "select count(*) from runs"));
  }

  @Test
  void rollsBackHealthcheckThatNeverPasses(RealLab lab) {
    String file = "services: {db: {image: 'postgres:17', healthcheck: {test: '%s', interval: 1s}}}";
    LabStack stack = new LabStack(lab, "check");
    stack.deploy(file.formatted("true"));

    String error =
        assertThrows(LabException.class, () -> stack.deploy(file.formatted("false"))).toString();

    assertTrue(
        error.contains("rolled back") && error.contains("its healthcheck keeps failing"), error);
  }

  /** With -C, the server prints the value that it would start with. */
  private static void assertUsersSyncMethodWins(RealLab lab, LabStack stack) {
    RealNode node = new BlockStoreProbe(lab).mountedOn(new BlockVolumeName("shop_data")).getFirst();
    String exec =
        "docker exec -u postgres -e PATH=/usr/local/sbin:/usr/local/bin:/usr/bin:/bin:/usr/lib/postgresql/17/bin "
            + stack.container(node, "db");
    String show = exec + " postgres -D /var/lib/postgresql/data -C recovery_init_sync_method";

    assertEquals("syncfs", node.shell(show));
    assertEquals("fsync", node.shell(show + " -c recovery_init_sync_method=fsync"));
    node.shell(exec + " psql -c 'alter system set recovery_init_sync_method = fsync'");
    assertEquals("fsync", node.shell(show));
  }

  private static List<FindingCode> findings(RealNode node) {
    String json = node.run("pcctl", "cluster", "status", "--output=json").out();
    return JsonCodec.of(ClusterStatus.class)
        .read(json.getBytes(StandardCharsets.UTF_8))
        .health()
        .findings()
        .stream()
        .map(Finding::code)
        .toList();
  }

  /** A failed task would be listed beside its replacement. */
  private static void assertNoTaskFailed(RealNode node) {
    assertEquals(
        List.of(
            "shop_db.1 Running",
            "shop_migrate.0 Complete",
            "shop_proxy.1 Running",
            "shop_undeclared.1 Running",
            "shop_web.1 Running"),
        node.shell(
                "docker stack ps shop --format '{{.Name}} {{.CurrentState}}' | cut -d ' ' -f 1,2 | sed 's/migrate\\.[^ ]*/migrate.0/' | sort")
            .lines()
            .toList());
  }
}
