package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;

/** Backs up and restores running apps with real restic, also with broken data. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupsOnNodesTest {
  private static final Duration TIMEOUT = BackupCluster.TIMEOUT;

  private RealLab lab;
  private BackupCluster cluster;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    cluster = new BackupCluster(lab, CounterApp.values());
  }

  private long rows(CounterApp app, String note) {
    return app.awaitRows(cluster.first(), note);
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }

  @Test
  @Order(1)
  void refusesUnusableRepositoriesAndThenBacksUpEverything() {
    assertTrue(cluster.findings().contains(FindingCode.BACKUP_NOT_CONFIGURED));
    // In the dump, this row exceeds the server's default packet size.
    rows(CounterApp.MARIADB, "first");
    CounterApp.MARIADB.exec(
        cluster.first(),
        "application",
        "/sql 'create table large (b longblob); insert into large values (repeat(1, 9000000))'");
    cluster.first().shell("mkdir /mnt/usb");
    assertContains("sftp:USER@NODE:/mnt/usb", cluster.refusal("backup init /mnt/usb"));
    assertContains("401", cluster.refusal("backup init " + cluster.repository()));
    assertContains("lost with it", cluster.refusal("backup init /opt/docker/backups"));
    Stream.of(CounterApp.values()).forEach(app -> rows(app, "first"));

    assertContains("RECOVERY SHEET", cluster.pcctl("backup init " + cluster.login()));
    cluster.disableSchedule();

    assertEquals(5, cluster.read(BackupList.class, "backup history").backups().size());
    assertContains("db.sql, application:/files, application:/local", cluster.pcctl("backup ls"));
    cluster.first().shell("echo wrong > /root/wrong");
    assertContains(
        "another password",
        cluster.refusal("backup init " + cluster.login() + " --password-file /root/wrong"));
  }

  @Test
  @Order(2)
  void provesEveryBackup() {
    cluster.pcctl("backup test");

    assertFalse(cluster.pcctl("cluster status").contains("never"));
    for (RealNode node : lab.nodes()) {
      Await.until(
          TIMEOUT,
          "the scratch space to be deleted",
          () ->
              node.shell(
                      "ls /gluster/volumes/.scratch 2>/dev/null; docker ps -aqf name=personal-containers-job")
                  .isEmpty());
    }
  }

  @Test
  @Order(3)
  void restoresFileWithoutOverwriting() {
    cluster.setNote(CounterApp.SQLITE, "second");
    assertContains("application:/data/db", cluster.pcctl("backup files sqlite application:/data"));
    assertEquals("first", cluster.pcctl("backup download sqlite application:/files/note"));
    assertContains("COPY public.t", LabStack.pcctl(lab, "backup download postgres db.sql"));
    cluster.refusal("backup download sqlite application:/files/../../postgres/files/note");

    cluster.pcctl("backup restore sqlite application:/files/note");
    assertEquals(
        "second\nfirst",
        cluster.first().shell("cat %s %1$s.restored-*".formatted(CounterApp.SQLITE.noteFile())));
    cluster.first().shell("rm " + CounterApp.SQLITE.noteFile() + "*");
    cluster.pcctl("backup restore sqlite application:/files/note");

    rows(CounterApp.SQLITE, "first");
  }

  @Test
  @Order(4)
  void restoresCopyThatCannotReachOriginal() {
    cluster.setNote(CounterApp.MARIADB, "live");

    cluster.pcctl("backup restore mariadb --as copy");

    String exec = "pcctl stack exec copy application sh -c ";
    Await.until(
        TIMEOUT,
        "the copy to run",
        () -> cluster.first().run("sh", "-c", exec + "/www/cgi-bin/rows").ok());
    assertEquals("first", cluster.first().shell(exec + "'touch /more/from-copy; cat /files/note'"));
    assertFalse(
        cluster
            .first()
            .run(
                "sh",
                "-c",
                exec + "'nc -w3 %s 8000 </dev/null'".formatted(cluster.server.address()))
            .ok());
    assertEquals("", CounterApp.MARIADB.exec(cluster.first(), "application", "ls /more"));
    assertFalse(cluster.pcctl("stack ls").contains("copy.lab.test"));
    rows(CounterApp.MARIADB, "live");
    cluster.pcctl("stack rm copy --volumes --yes");
  }

  @Test
  @Order(5)
  void rollsBackUpdateWithItsData() {
    CounterApp app = CounterApp.SQLITE;
    long before = rows(app, "first");
    new LabStack(lab, "sqlite").deploy(app.compose().replace("VERSION: \"1\"", "VERSION: \"2\""));
    app.exec(
        cluster.first(),
        "application",
        "test $VERSION = 2 && /sql 'drop table t; create table t (migrated text)'");

    cluster.pcctl("stack rollback sqlite --with-data --yes");

    assertTrue(rows(app, "first") >= before);
    assertEquals("1", app.exec(cluster.first(), "application", "echo $VERSION"));
  }

  @Test
  @Order(6)
  void dumpThatDoesNotLoadAndDamagedPackFailTheTestAndAlert() throws Exception {
    ServiceContainers.Service ntfy = ServiceContainers.create(lab, "binwiederhier/ntfy");
    // The polling below would use up the rate limit of the node that sends the alerts.
    ntfy.withCommand("serve", "--visitor-request-limit-burst=10000")
        .waitingFor(Wait.forLogMessage(".*Listening on.*", 1))
        .start();
    String topic = "http://" + ntfy.address() + "/alerts";
    cluster
        .first()
        .shell(
            "(pcctl cluster show -o yaml; echo 'alerts: {grace: 1s, ntfy: {url: \"%s\"}}') | pcctl cluster apply --yes --file -"
                .formatted(topic));
    new LabStack(lab, "mariadb")
        .deploy(
            CounterApp.MARIADB
                .compose()
                .replace(
                    "  db:\n",
                    "  db:\n    labels: {org.personalcontainers.backup.dump: echo nonsense}\n"));
    cluster.pcctl("backup run mariadb");
    new LabStack(lab, "postgres")
        .deploy(
            CounterApp.POSTGRES
                .compose()
                .replace(
                    "  db:\n",
                    "  db:\n    labels: {org.personalcontainers.backup.dump: pg_dump -U postgres app}\n"));
    assertContains("pg_dump --create", cluster.refusal("backup run postgres"));
    cluster
        .first()
        .shell("head -c 3000000 /dev/urandom > /opt/docker/services/sqlite/files/random");
    cluster.server.execInContainer("touch", "/before");
    cluster.pcctl("backup run sqlite");
    String damage =
        "for f in $(find /data/data -type f -newer /before -size +2000k); do dd if=/dev/zero of=$f bs=1k seek=1000 count=1 conv=notrunc; done";
    assertEquals(0, cluster.server.execInContainer("sh", "-ec", damage).getExitCode());

    assertContains("the dump does not load", cluster.refusal("backup test mariadb"));
    assertContains("restic:", cluster.refusal("backup test sqlite"));

    for (String stack : List.of("mariadb", "sqlite")) {
      Await.until(
          TIMEOUT,
          "the alert about " + stack,
          () ->
              cluster
                  .first()
                  .run("curl", "-s", topic + "/json?poll=1")
                  .out()
                  .contains("stack " + stack + " could not be restored"));
    }
  }

  @Test
  @Order(7)
  void unreachableRepositoryStopsUpdateAndLeaksNoCredentials() {
    String password =
        cluster.read(BackupMessages.Credentials.class, "backup sheet").password().orElseThrow();
    cluster.server.stopProcess();
    cluster
        .first()
        .output(
            "sh",
            "-c",
            "printf %s \"$1\" > /root/sqlite.yml",
            "sh",
            CounterApp.SQLITE.compose().replace("VERSION: \"1\"", "VERSION: \"3\""));
    Await.until(
        TIMEOUT,
        "the last check of the repository to expire",
        () -> !cluster.first().runWithin(TIMEOUT, "pcctl", "backup", "test", "core").ok());

    assertContains("--no-backup", cluster.refusal("stack deploy /root/sqlite.yml --yes"));

    assertEquals("1", CounterApp.SQLITE.exec(cluster.first(), "application", "echo $VERSION"));
    assertTrue(cluster.findings().contains(FindingCode.BACKUP_REPOSITORY_UNREACHABLE));
    cluster.pcctl("stack deploy /root/sqlite.yml --yes --no-backup");
    for (RealNode node : lab.nodes()) {
      String search =
          "(journalctl --no-pager; pcctl events; pcctl operation ls -o json; find /var/lib/personal-containers -type f -exec cat {} +) | grep -acF -e %s -e %s || true"
              .formatted(password, BackupCluster.SERVER_PASSWORD);
      assertEquals("0", node.shell(search));
    }
  }
}
