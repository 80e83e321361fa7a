package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * Runs the backup guide on one node with a directory, and then uses S3, SFTP and an append-only
 * server.
 */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupGuideTest {
  private static final String WIKI =
      """
      services:
        web:
          image: %s
          labels: {org.personalcontainers.backup.stop: "true"}
          volumes: [data:/data]
          entrypoint: [sh, -c, "trap 'echo stopped >> /data/log; exit' TERM; echo text > /data/home.md; sleep 99999 & wait"]
      volumes:
        data: {}
      """
          .formatted(DatabaseStack.SQLITE_IMAGE);

  private RealLab lab;
  private RealNode node;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    node = CatalogueCluster.bootstrap(lab).first();
    LabStack.loadImages(lab, DatabaseStack.SQLITE_IMAGE);
    new LabStack(lab, "wiki").deploy(WIKI);
    node.shell("mkdir -p /mnt/nas/backups");
  }

  private String pcctl(String arguments) {
    return LabStack.pcctl(lab, arguments);
  }

  @Test
  @Order(1)
  void everyCommandSucceeds() throws IOException {
    pcctl("backup init /mnt/nas/backups --dry-run");
    assertEquals("", node.shell("ls /mnt/nas/backups"));
    new GuideRunner(List.of("backups.md"), node, Map.of("pcctl backup restore wiki", "y\n"))
        .runAll(List.of());

    assertEquals(
        "stopped\nstopped",
        pcctl("backup download wiki web:/data/log"),
        "the label stops the stack for both backups");
    Await.until(
        BackupCluster.TIMEOUT,
        "the stack to run",
        () -> !new LabStack(lab, "wiki").container(node, "web").isEmpty());
    node.shell("pcctl backup sheet | sed -n 's/^Password: *//p' > /root/password");
    node.shell(
        "restic -r /mnt/nas/backups -p /root/password restore latest --tag stack=wiki --path /var/lib/docker/volumes/wiki_data/_data --target /root/plain");
    assertEquals(
        "text", node.shell("cat /root/plain/var/lib/docker/volumes/wiki_data/_data/home.md"));
    assertEquals("Would back up stack wiki", pcctl("backup run wiki --dry-run"));
    pcctl("stack rm wiki-old --volumes --yes");
  }

  @Test
  @Order(2)
  void wrongRecoveryKeyIsRefusedAndNewPasswordReplacesOldOne() {
    String restic = "restic -r /mnt/nas/backups -p /root/password cat config";
    String refusal =
        node.shell(
            "echo aaaaa-aaaaa-aaaaa-aaaaa-aaaaa-aaaaa > /root/other; ! pcctl backup init /mnt/nas/backups --key-file /root/other 2>&1");
    assertTrue(refusal.contains("fits no backup"), refusal);

    String password = node.shell("pcctl backup passwd --yes | sed -n 's/^Password: *//p'");

    node.shell("! " + restic);
    node.shell("echo %s > /root/password; %s".formatted(password, restic));
    assertEquals("text", pcctl("backup download wiki web:/data/home.md"));
    String manifest =
        """
        key=$(pcctl backup sheet | sed -n 's/^Recovery key: *//p')
        restic -r /mnt/nas/backups -p /root/password dump --tag stack=wiki,manifest latest /manifest.json.enc |
          openssl enc -d -aes-256-ctr -iter 1 -pass pass:$key
        """;
    assertTrue(node.shell(manifest).contains("home.md"));
  }

  @Test
  @Order(3)
  void scheduleBacksUpAndDeletesIncompleteBackups() {
    String restic = "restic -r /mnt/nas/backups -p /root/password ";
    String host =
        node.shell(restic + "snapshots --json | sed 's/.*\"hostname\":\"\\([^\"]*\\).*/\\1/'");
    node.shell(
        restic
            + "backup --host "
            + host
            + " --tag personal-containers,run=unfinished /etc/hostname");
    node.shell(restic + "backup --tag foreign /etc/hostname");

    setSchedule("* * * * *");
    Await.until(
        BackupCluster.TIMEOUT,
        "the prune",
        () -> node.shell(restic + "snapshots --no-lock --json --tag run=unfinished").equals("[]"));
    setSchedule("never");

    assertTrue(pcctl("backup history wiki").contains("scheduled"));
    assertNotEquals("[]", node.shell(restic + "snapshots --no-lock --json --tag foreign"));
    Await.until(
        BackupCluster.TIMEOUT,
        "the operations to end",
        () -> !pcctl("operation ls").contains("Running"));
  }

  private void setSchedule(String cron) {
    node.shell(
        "pcctl cluster show -o yaml | sed 's/^  schedule: .*/  schedule: \"%s\"/' | pcctl cluster apply --yes --no-wait --file -"
            .formatted(cron));
  }

  @Test
  @Order(4)
  void worksWithS3() {
    ServiceContainers.Service s3 = ServiceContainers.create(lab, "versity/versitygw");
    s3.withCommand("--port=:9000", "--access=access", "--secret=s3-secret", "posix", "/data")
        .waitingFor(Wait.forLogMessage("(?s).*9000.*", 1))
        .start();
    node.shell(
        "printf 'AWS_ACCESS_KEY_ID=access\\nAWS_SECRET_ACCESS_KEY=s3-secret\\n' > /root/s3.env");

    initAndTest("s3:http://" + s3.address() + ":9000/bucket --env-file /root/s3.env");
  }

  @Test
  @Order(5)
  void worksWithSftp() {
    node.shell(
        "ssh-keygen -qt ed25519 -N '' -f /root/key && mkdir -p /root/.ssh && cat /root/key.pub >> /root/.ssh/authorized_keys");

    initAndTest("sftp:root@" + node.address() + ":/mnt/sftp --ssh-key /root/key");
  }

  @Test
  @Order(6)
  void worksWithAppendOnlyServer() {
    ServiceContainers.Service server = ServiceContainers.create(lab, "restic/rest-server");
    server
        .withCommand("--path=/data", "--no-auth", "--append-only")
        .waitingFor(Wait.forLogMessage(".*start server.*", 1))
        .start();

    initAndTest("rest:http://" + server.address() + ":8000/ --append-only");

    assertTrue(pcctl("cluster show -o yaml").contains("prune: false"));
  }

  private void initAndTest(String options) {
    pcctl("backup init " + options);
    pcctl("backup test wiki");
    assertEquals("text", pcctl("backup download wiki web:/data/home.md"));
  }

  @Test
  @Order(7)
  void restoreCanBeUndoneAfterExclusionAndAfterRemoval() {
    String file = "/var/lib/docker/volumes/wiki_data/_data/new";
    String old = lastBackup();
    new LabStack(lab, "wiki")
        .deploy(
            WIKI.replace(
                "labels: {", "labels: {org.personalcontainers.backup.exclude: /data/new, "));
    node.shell("echo excluded > " + file);
    pcctl("backup restore " + old + " --yes");
    assertEquals("excluded", pcctl("backup download " + lastBackup() + " web:/data/new"));

    node.shell("test ! -e %s && echo left > %1$s".formatted(file));
    pcctl("stack rm wiki --yes");
    pcctl("backup restore " + old + " --yes");
    node.shell("test ! -e " + file);
    pcctl("backup restore " + lastBackup() + " --yes");

    assertEquals("left", node.shell("cat " + file));
  }

  private String lastBackup() {
    return JsonCodec.large(BackupList.class)
        .read(pcctl("backup history wiki --output json").getBytes(StandardCharsets.UTF_8))
        .backups()
        .getFirst()
        .id()
        .value();
  }

  @Test
  @Order(8)
  void testsSampleOfFileThatIsTooLargeToRestore() {
    node.shell("truncate --size=2200M /var/lib/docker/volumes/wiki_data/_data/film");
    node.shell(
        "pcctl stack stop wiki --yes && find /var/lib/docker/volumes/wiki_data/_data -type f ! -name film -delete");
    pcctl("backup run wiki");

    assertTrue(pcctl("backup test wiki").contains("a sample"));
  }
}
