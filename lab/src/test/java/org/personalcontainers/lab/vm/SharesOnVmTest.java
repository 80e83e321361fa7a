package org.personalcontainers.lab.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.cluster.DaemonSocket;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.image.NasServer;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Mounts NFS and SMB shares on the VM pi2. The NAS does not accept the manager pi1, so that node
 * can mount nothing on any kernel.
 */
@RealNodes(value = 2, vms = "pi2", plainHosts = "nas")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SharesOnVmTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<String> SHARES = List.of("nfs", "smb");

  /** The log stays open, so that the node always has writes pending. */
  private static final String APP =
      """
      services:
        nfs: &writer
          image: busybox:lab
          user: "1234"
          command: [sh, -c, 'trap exit TERM; hostname > /data/writer; while :; do echo line; sleep 2; done >> /data/log']
          volumes: [/mnt/shares/nfs:/data]
        smb:
          <<: *writer
          volumes: [/mnt/shares/smb:/data]
        other:
          image: busybox:lab
          command: [sh, -c, 'trap exit TERM; echo kept > /data/file; sleep 1d & wait']
          volumes: [data:/data]
          deploy: {placement: {constraints: [node.hostname == pi2]}}
      volumes: {data: {}}
      """;

  private RealLab lab;
  private RealNode manager;
  private RealNode vm;
  private RealNode nas;
  private LabStack stack;

  @BeforeAll
  void deploy(RealLab newLab, @TempDir Path scratch) {
    lab = newLab;
    manager = lab.node("pi1");
    vm = lab.node("pi2");
    nas = lab.node("nas");
    stack = new LabStack(lab, "app");
    NasServer.install(nas, scratch);
    lab.disconnect(nas.name(), manager.name());
    Parallel.forEach(List.of(manager, vm), BusyboxImage::createOn);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();

    add("nfs", "nfs://%s/media");
    CommandResult refused = addSmb("wrong");
    assertEquals(1, refused.exitCode(), refused::toString);
    assertTrue(refused.err().contains("pi2: Permission denied"), refused::toString);
    addSmb(NasServer.PASSWORD);
    stack.deploy(APP, "--no-wait");
    awaitWriters();
    await("the deployment", () -> !stack.container(vm, "other").isEmpty());
  }

  @Test
  @Order(1)
  void runsServicesOnlyWhereMountedAndFollowsNoLink() {
    assertEquals(
        List.of("pi2", "pi2"),
        manager
            .output("docker", "service", "ps", "--format={{.Node}}", "app_nfs", "app_smb")
            .lines()
            .toList());
    assertFalse(
        manager
            .run(
                "docker",
                "run",
                "--rm",
                "-v",
                "/mnt/shares/nfs:/data",
                BusyboxImage.NAME,
                "hostname")
            .ok());

    vm.output("ln", "-s", "/etc", "/mnt/shares/nfs/link");
    CommandResult bound =
        vm.run(
            "docker",
            "run",
            "--rm",
            "--mount=type=bind,src=/mnt/shares/nfs/link,dst=/data",
            BusyboxImage.NAME,
            "hostname");
    assertTrue(bound.err().contains("too many levels of symbolic links"), bound::toString);
  }

  @Test
  @Order(2)
  void mountsNfs3AndAsGuestAndRemovesShares() {
    add("old", "nfs://%s/srv/nfs");
    add("guest", "smb://%s/public");
    await(
        "both mounts",
        () -> vm.run("cat", "/mnt/shares/old/writer", "/mnt/shares/guest/writer").ok());
    assertTrue(vm.output("grep", "/old/", "/proc/mounts").contains("vers=3"));

    LabStack.pcctl(lab, "share rm old --yes --no-wait");
    LabStack.pcctl(lab, "share rm guest --yes");

    assertEquals(SHARES, vm.output("ls", "/mnt/shares").lines().toList());
    assertEquals("2", vm.output("grep", "-c", "containers-shares", "/proc/mounts"));
    nas.output("cat", "/srv/nfs/writer", "/srv/smb/writer");
  }

  @Test
  @Order(3)
  void reportsNasThatIsOffAndRecovers() {
    String other = stack.container(vm, "other");

    lab.kill(List.of(nas.name()));
    awaitFindings();
    assertFalse(vm.run("mkdir", "-p", "/mnt/shares/nfs/new").ok());
    lab.boot(nas.name(), BrickDiskState.ATTACHED);

    awaitWriters();
    assertEquals(other, stack.container(vm, "other"));
  }

  @Test
  @Order(4)
  void rebootsWhileNasHangsAndRecovers() {
    nas.output("systemctl", "kill", "--signal=STOP", "nas-ganesha", "nas-samba");

    vm.run("systemctl", "poweroff");
    // systemd waits 90 s for a unit that hangs.
    await("the VM to power off", Duration.ofSeconds(80), () -> !vm.isRunning());
    lab.boot(vm.name(), BrickDiskState.ATTACHED);
    await("the other service", () -> !stack.container(vm, "other").isEmpty());
    awaitFindings();
    SHARES.forEach(share -> assertEquals("", stack.container(vm, share)));

    nas.output("systemctl", "kill", "--signal=CONT", "nas-ganesha", "nas-samba");
    awaitWriters();
  }

  /**
   * All nodes need the repository, so the manager mounts the disk of the NAS instead of the share.
   */
  @Test
  @Order(5)
  void backsUpToShare() {
    vm.output("ls", "/mnt/shares/smb/writer");
    CommandResult refused = manager.run("pcctl", "backup", "init", "/mnt/shares/smb/backups");
    assertTrue(refused.err().contains("missing or different on pi1"), refused::toString);
    manager.shell(
        "mknod /dev/nas b "
            + nas.output("stat", "-c", "%Hd %Ld", "/srv")
            + " && mount --mkdir /dev/nas /nas && ln -s /nas/srv/smb /run/personal-containers-shares/smb/current");
    try {
      LabStack.pcctl(lab, "backup init /mnt/shares/smb/backups");

      assertEquals("kept", LabStack.pcctl(lab, "backup download app other:/data/file"));
    } finally {
      manager.run("umount", "--lazy", "/nas");
    }
  }

  private void add(String name, String url) {
    LabStack.pcctl(
        lab, "share add " + name + " " + url.replace("%s", nas.address()) + " --yes --no-wait");
  }

  private CommandResult addSmb(String password) {
    return manager.runWithin(
        TIMEOUT,
        "sh",
        "-c",
        "echo \"$0\" | pcctl share add smb \"$1\" --username $2 --yes",
        password,
        "smb://" + nas.address() + "/My Photos",
        NasServer.USER);
  }

  private void awaitFindings() {
    await(
        "the findings to name both services",
        () -> {
          List<Finding> findings =
              DaemonSocket.MANAGER
                  .get(manager, "/v1/health", JsonCodec.of(HealthReport.class))
                  .map(HealthReport::findings)
                  .orElse(List.of());
          return SHARES.stream()
              .allMatch(share ->
                  findings.stream()
                      .anyMatch(it ->
                          it.code() == FindingCode.SHARE_UNAVAILABLE
                              && it.concerns(EventSubject.Kind.SERVICE.named("app_" + share))));
        });
    System.out.println(manager.run("pcctl", "cluster", "status").out());
  }

  /** The file is emptied afterwards, so that the next call needs a new container. */
  private void awaitWriters() {
    for (String share : SHARES) {
      await(
          "a new container to write to " + share,
          () -> {
            String writer = nas.run("cat", "/srv/" + share + "/writer").text();
            return !writer.isEmpty() && stack.container(vm, share).equals(writer);
          });
      nas.shell(": > /srv/" + share + "/writer; sync -f /srv");
    }
  }

  private void await(String description, BooleanSupplier condition) {
    await(description, TIMEOUT, condition);
  }

  private void await(String description, Duration timeout, BooleanSupplier condition) {
    long start = System.nanoTime();
    try {
      Await.until(timeout, Duration.ofSeconds(2), description, condition);
    } catch (LabException e) {
      System.out.println(
          manager
              .run("sh", "-c", "pcctl cluster status; pcctl share ls; pcctl stack ps app")
              .out());
      Stream.of(nas, vm)
          .filter(RealNode::isRunning)
          .forEach(node ->
              System.out.println(
                  node.runWithin(Duration.ofSeconds(3), "journalctl", "-n", "80").out()));
      throw e;
    }
    System.out.printf(
        "waited %d s for %s%n",
        Duration.ofNanos(System.nanoTime() - start).toSeconds(), description);
  }
}
