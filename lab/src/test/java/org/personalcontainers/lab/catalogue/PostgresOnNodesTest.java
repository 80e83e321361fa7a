package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Uses the postgres stack from another stack, as its README describes. */
@RealNodes(1)
class PostgresOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String CLIENT =
      """
      services:
        app:
          image: postgres:17
          command: [sleep, infinity]
          stop_grace_period: 1s
          networks: [postgres_clients]
      networks: {postgres_clients: {external: true}}
      """;

  @Test
  void rowsAndGeneratedPasswordSurviveRestartAndRemoval(RealLab lab) {
    CatalogueCluster cluster = CatalogueCluster.bootstrap(lab);
    cluster.load("postgres");
    cluster.deploy("postgres", "POSTGRES_VERSION=17");
    String password = cluster.password("postgres", "POSTGRES_PASSWORD");
    deployClient(cluster);
    awaitSql(cluster, password, "create table if not exists notes as select 'kept' as text", "");
    String rejected = sql(cluster, "wrong", "select 1").err();
    assertTrue(rejected.contains("password authentication failed"), rejected);

    cluster.pcctl("stack", "restart", "postgres", "--yes");
    awaitSql(cluster, password, "select text from notes", "kept");

    remove(cluster);
    assertFalse(cluster.deploy("postgres", "POSTGRES_VERSION=17").contains("Generated"));
    deployClient(cluster);
    awaitSql(cluster, password, "select text from notes", "kept");
    remove(cluster);
  }

  private static void deployClient(CatalogueCluster cluster) {
    cluster.first().shell("cat > /tmp/pgclient.yml <<'END'\n" + CLIENT + "END");
    cluster.deploy("/tmp/pgclient.yml");
  }

  private static void remove(CatalogueCluster cluster) {
    cluster.pcctl("stack", "rm", "pgclient", "--yes");
    cluster.pcctl("stack", "rm", "postgres", "--yes");
  }

  private static CommandResult sql(CatalogueCluster cluster, String password, String statement) {
    String url = "postgres://postgres:" + password + "@postgres:5432/postgres";
    return RetryingCli.run(
        cluster.first(),
        "pcctl",
        "stack",
        "exec",
        "pgclient",
        "app",
        "psql",
        "-qtAc",
        statement,
        url);
  }

  private static void awaitSql(
      CatalogueCluster cluster, String password, String statement, String rows) {
    Await.until(
        TIMEOUT,
        statement,
        () -> {
          CommandResult result = sql(cluster, password, statement);
          return result.ok() && result.out().strip().equals(rows);
        });
  }
}
