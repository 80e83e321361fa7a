package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Attacks backups, restore tests, restores and volume moves through the files of an app, and the
 * repository with the password that every node gets.
 */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HostileAppTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** The head start of a running backup, and the time for a small one on a busy machine. */
  private static final Duration SOON = Duration.ofSeconds(45);

  private static final String NODE_SECRET = "only-the-node-has-this";
  private static final String CLUSTER_SECRET = "only-managers-have-this";
  private static final String DATA = "/var/lib/docker/volumes/evil_data/_data";
  private static final String RESTIC = "restic -q --no-lock -r /mnt/backups -p /root/password ";

  /**
   * Waits until a program has listed the directory and opened a large file in it, and then puts a
   * link in its place. The program is paused meanwhile, so that the attacker always wins the race.
   */
  private static final String SWAP =
      """
      until pid=$(find $(pgrep -x "$1" | sed 's#.*#/proc/&/fd#') /dev/null -lname '*/d/a[12]*' -o -lname '*/d/.a[12]*' 2>/dev/null | cut -d/ -f3 | grep -m1 .); do :; done
      kill -STOP $pid; mv "$2/d" "$2/moved"; ln -s "$3" "$2/d" && touch /run/swapped; kill -CONT $pid
      """;

  private RealLab lab;
  private RealNode node;
  private String password;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    node = lab.nodes().getFirst();
    node.shell(
        """
        mkdir -p /mnt/backups /root/private /etc/systemd/system/personal-containers-manager.service.d
        printf '[Service]\\nEnvironment=JAVA_TOOL_OPTIONS=-Dpersonal-containers.operation-timeout=70\\n' \\
          > /etc/systemd/system/personal-containers-manager.service.d/timeout.conf
        systemctl daemon-reload; systemctl try-restart personal-containers-manager
        echo %s > /root/private/secret
        """
            .formatted(NODE_SECRET));
    new LabBootstrapper(lab).writeJoinFiles();
    // A volume can move only to GlusterFS.
    String cluster =
        """
        cluster: home
        nodes: {pi1: {address: %s}}
        storage: {driver: gluster, block_volumes: false, volumes: {docker: {replicas: 1}}}
        """
            .formatted(node.address());
    node.shell("cat > /root/cluster.yml <<END\n" + cluster + "END");
    pcctl("cluster bootstrap --yes --file /root/cluster.yml");
    LabStack.loadImages(lab, DatabaseStack.SQLITE_IMAGE);
    node.shell("printf " + CLUSTER_SECRET + " | pcctl secret set private");
    deploy("wiki", "");
    deploy("evil", "");
    node.output("pcctl", "stack", "exec", "wiki", "web", "sh", "-c", "echo text > /data/page");
    pcctl("backup init /mnt/backups");
    node.shell(
        "pcctl cluster show -o yaml | sed -E 's/^(  schedule|  restore_test): .*/\\1: never/' | pcctl cluster apply --yes --file -");
    password = node.shell("pcctl backup sheet | sed -n 's/^Password: *//p' | tee /root/password");
  }

  private void deploy(String stack, String labels) {
    new LabStack(lab, stack)
        .deploy(
            """
            services:
              web:
                image: %s
                labels: {%s}
                volumes: [data:/data]
                entrypoint: [sh, -c, "trap exit TERM; sleep 99999 & wait"]
            volumes:
              data: {}
            """
                .formatted(DatabaseStack.SQLITE_IMAGE, labels),
            "--no-backup");
  }

  @BeforeEach
  void deleteFiles() {
    deploy("evil", "");
    attack("rm -rf /data/*");
  }

  @AfterEach
  void nodeIsUnchanged() {
    assertEquals("secret\n" + NODE_SECRET, node.shell("cd /root/private; ls -A; cat secret"));
  }

  private String pcctl(String arguments) {
    return LabStack.pcctl(lab, TIMEOUT, arguments);
  }

  /** Runs a command that the attack may fail. It must end. */
  private CommandResult attempt(String arguments) {
    CommandResult result = node.runWithin(TIMEOUT, ("pcctl " + arguments).split(" ", -1));
    System.out.println("$ pcctl " + arguments + "\n" + result.out() + result.err());
    return result;
  }

  private void assertFails(String arguments, String cause) {
    CommandResult result = attempt(arguments);
    assertFalse(result.ok());
    assertTrue((result.out() + result.err()).contains(cause), result.toString());
  }

  private void attack(String script) {
    node.output("pcctl", "stack", "exec", "evil", "web", "sh", "-ec", script);
  }

  /** Large files keep a program in the directory, and it reads the named file last. */
  private void createBait(String name) {
    attack(
        "mkdir /data/d; cd /data/d; echo bait > %s; for i in 1 2 3 4 5 6; do head -c 40000000 /dev/urandom > a$i; done"
            .formatted(name));
  }

  private void attemptWithSwap(String arguments, String program, String data, String target) {
    node.output(
        "systemd-run",
        "--unit=swap",
        "sh",
        "-c",
        SWAP.replace("$", "$$"),
        "sh",
        program,
        data,
        target);
    attempt(arguments);
    node.run("systemctl", "stop", "swap");
    node.shell("rm /run/swapped");
  }

  @ParameterizedTest
  @CsvSource({"/proc/self, environ", "/root/private, secret"})
  void backupDoesNotFollowDirectoryThatBecomesLink(String target, String file) {
    createBait(file);

    attemptWithSwap("backup run evil", "restic", DATA, target);

    String saved =
        node.shell(
            "for id in $(%1$s list snapshots); do %1$s dump $id %2$s/d/%3$s 2>/dev/null; done; true"
                .formatted(RESTIC, DATA, file));
    assertFalse(saved.contains(password), "the backup has the repository's password");
    assertFalse(saved.contains(NODE_SECRET), "the backup has a file of the node");
  }

  @Test
  void restoreDoesNotWriteThroughDirectoryThatBecomesLink() {
    createBait("secret");
    pcctl("backup run evil");
    attack("rm -r /data/d; ln -s /root/private /data/d");

    assertFails("backup restore evil web:/data/d/secret", "symbolic link");
    pcctl("backup restore evil --yes --no-backup");
    assertEquals("bait", node.shell("cat %s/d/secret && rm %1$s/d/*".formatted(DATA)));
    // Another stack can share the directory, and change it while this one is stopped.
    attemptWithSwap("backup restore evil --yes --no-backup", "restic", DATA, "/root/private");

    pcctl("backup restore evil --yes --no-backup");
  }

  @Test
  void linksFifosAndDevicesAreCopiedAsTheyAre() {
    attack(
        """
        cd /data; mkfifo fifo.db; mknod zero.db c 1 5; ln -s /root/private/secret link.db
        ln -s /root/private private; sqlite3 a.db 'create table t(x)'
        """);
    String types =
        "cd %s; stat -c %%F fifo.db zero.db link.db private | paste -sd,".formatted(DATA);
    String expected = "fifo,character special file,symbolic link,symbolic link";

    pcctl("backup run evil");
    pcctl("backup test evil");
    attack("rm /data/*");
    pcctl("backup restore evil --yes --no-backup");

    assertEquals(expected, node.shell(types));
    assertFalse(attempt("backup download evil web:/data/link.db").out().contains(NODE_SECRET));
    assertFalse(attempt("backup download evil web:/data/private/secret").ok());
  }

  @Test
  void volumeMoveDoesNotFollowDirectoryThatBecomesLink() {
    String data = DATA.replace("evil", "mover");
    deploy("mover", "");
    createBait("secret");
    node.shell("cd %s; mv %s/d .; mkfifo fifo; mknod zero c 1 5".formatted(data, DATA));

    attemptWithSwap("volume move mover_data --to shared --yes", "rsync", data, "/root/private");
    attempt("volume move mover_data --to shared --yes");

    assertEquals(
        "", node.shell("grep -rl --devices=skip %s /opt/docker/ || true".formatted(NODE_SECRET)));
    pcctl("stack rm mover --volumes --yes");
  }

  @Test
  void diskInsideVolumeIsBackedUp() {
    node.shell(
        "mkdir '%1$s/a disk'; mount -t tmpfs disk '%1$s/a disk'; echo photo > '%1$s/a disk/file'"
            .formatted(DATA));
    CommandResult result = attempt("backup run evil");
    node.shell("umount '%s/a disk'".formatted(DATA));

    assertTrue(result.ok());
    assertEquals(
        "photo", node.output("pcctl", "backup", "download", "evil", "web:/data/a disk/file"));
  }

  @Test
  void fifoInPlaceOfJournalFailsOnlyItsOwnBackup() {
    attack("cd /data; sqlite3 a.db 'create table t(x)'; mkfifo a.db-journal");
    pcctl("backup run evil --no-wait");

    LabStack.pcctl(lab, SOON, "backup run wiki");

    assertFails("backup run evil", "a.db-journal is not a regular file");
  }

  @Test
  void hungDumpDelaysNoOtherStackAndFailsWithFinding() {
    deploy("evil", "org.personalcontainers.backup.dump: sleep 9999");
    pcctl("backup run evil --no-wait");

    LabStack.pcctl(lab, SOON, "backup run wiki");
    LabStack.pcctl(lab, SOON, "backup restore wiki web:/data/page");

    Await.until(
        TIMEOUT,
        "the finding",
        () -> node.run("pcctl", "cluster", "status").out().contains("no progress"));
  }

  @Test
  void endlessDumpIsCutOff() {
    deploy("evil", "org.personalcontainers.backup.dump: cat /dev/zero");

    assertFails("backup run evil", "the dump exceeds");
  }

  @Test
  void imageThatUnpacksToMoreThanDiskIsNotLoaded() {
    // The attacker's own docker command gives pcctl the archive.
    String push =
        """
        mkdir /root/bomb; cd /root/bomb; truncate --size=2T zeros; tar --sparse -czf layer zeros; rm zeros
        echo "{\\"architecture\\": \\"$(dpkg --print-architecture)\\"}" > config
        echo '[{"Config": "config", "Layers": ["layer"]}]' > manifest.json
        printf '#!/bin/sh\\ntar -cf "$3" config layer manifest.json' > docker; chmod +x docker
        ! PATH=$PWD:$PATH pcctl image push bomb 2>&1
        """;

    String output = node.shell(push);

    assertTrue(output.contains("too little space for the unpacked image"), output);
  }

  @Test
  void passwordOpensNoSecretOfCluster() {
    String search =
        """
        for id in $(%1$s snapshots --tag manifest --json | grep -oE '"short_id":"[0-9a-f]+' | cut -d'"' -f4); do
          %1$s dump $id /
        done > /root/manifests
        test -s /root/manifests; grep -acE 'PRIVATE KEY|"documents"|%2$s' /root/manifests || true
        """
            .formatted(RESTIC, CLUSTER_SECRET);

    assertEquals("0", node.shell(search));
  }

  @Test
  void forgedAndMalformedSnapshotsAreIgnored() {
    List<BackupList.Item> before = history();
    String forge =
        """
        restic() { command %s "$@"; }
        real=$(restic snapshots --json --tag manifest,stack=wiki latest)
        host=$(echo "$real" | sed 's/.*"hostname":"\\([^"]*\\).*/\\1/')
        tags=$(echo "$real" | sed 's/.*"tags":\\[\\([^]]*\\).*/\\1/; s/"//g')
        mkdir -p /root/forged; cd /root/forged; echo '{}' | tee manifest.json > manifest.json.enc
        restic backup --host $host --tag personal-containers,parts=x /etc/hostname
        restic backup --host $host --tag "$tags" .
        restic backup --host $host --tag "$(echo "$tags" | sed 's/run=......../run=0badf00d/; s/parts=[0-9]*/parts=0/')" .
        """
            .formatted(RESTIC.replace("--no-lock ", ""));
    node.shell(forge);

    assertEquals(before, history());
    assertEquals("text", pcctl("backup download wiki web:/data/page"));
  }

  private List<BackupList.Item> history() {
    return JsonCodec.large(BackupList.class)
        .read(pcctl("backup history --output json").getBytes(StandardCharsets.UTF_8))
        .backups();
  }
}
