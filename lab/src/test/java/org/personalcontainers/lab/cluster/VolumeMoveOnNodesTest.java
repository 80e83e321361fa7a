package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Moves one volume through all kinds of storage while a service writes to it, and deletes it. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VolumeMoveOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final BlockVolumeName VOLUME = new BlockVolumeName("notes_data");
  private static final String BLOCK = VOLUME.dataDirectory().value();
  private static final String LOCAL = "/var/lib/docker/volumes/notes_data/_data";
  private static final String SHARED = "/opt/docker/services/notes/data.volume";

  /** The service writes a last line when it stops, which a copy that starts too early misses. */
  private static final String COMPOSE =
      """
      services:
        app:
          image: %s
          volumes: ["%s:/data"]
          entrypoint:
            - sh
            - -c
            - trap 'sleep 2; echo stop >> /data/log; exit' TERM; echo start >> /data/log; sleep 1000000 & wait
      volumes:
        data: {x-storage: local, x-size: 256M}
      """;

  private static final String CREATE_FILES =
      """
      mkdir -p tree/empty && cd tree && echo secret > file && chown 999:998 . file && chmod 2750 .
      chmod 640 file && ln file hard && ln -s /missing soft && setfattr -n user.tag -v blue file
      truncate -s 300M sparse && echo end >> sparse && sync -f .
      """;

  private static final String LIST_FILES =
      """
      cd tree && find . -printf '%p %y %m %U:%G %l\\n' | sort && stat -c '%h %Y' file && md5sum file sparse
      getfattr -n user.tag file && test "$(du -m sparse | cut -f1)" -lt 10
      """;

  private static final String PAUSE = "sleep 86399";

  /** Pauses a job between the copy and its verification. Its sandbox sees /usr, but not /run. */
  private static final String PAUSING_RSYNC =
      """
      #!/bin/sh
      /usr/bin/rsync "$@" || exit
      if test -e /usr/local/hold; then %s || true; fi
      """
          .formatted(PAUSE);

  private RealLab lab;
  private LabStack stack;
  private RealNode first;
  private RealNode second;
  private String files;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    CatalogueCluster.bootstrap(lab);
    ClusterHealthCheck.await(lab, TIMEOUT);
    LabStack.loadImages(lab, DatabaseStack.SQLITE_IMAGE);
    for (RealNode node : lab.nodes()) {
      String install = "printf %s \"$1\" > $2 && chmod 755 $2 && sync -f $2";
      node.output("sh", "-c", install, "sh", PAUSING_RSYNC, "/usr/local/bin/rsync");
    }
    stack = new LabStack(lab, "notes");
    stack.deploy(COMPOSE.formatted(DatabaseStack.SQLITE_IMAGE, "data"));
    first = awaitService(stack);
    second =
        lab.nodes().stream()
            .filter(node -> !node.name().equals(first.name()))
            .findFirst()
            .orElseThrow();
    in(first, LOCAL, CREATE_FILES);
    files = in(first, LOCAL, LIST_FILES);
  }

  @Test
  @Order(1)
  void restartsOnOldDataIfCopyDiffers() {
    startAndPause("--to block", first);
    in(first, BLOCK, "echo SECRET > tree/file && touch -r " + LOCAL + "/tree/file tree/file");
    first.output("pkill", "-xf", PAUSE);

    assertEquals(Operation.State.FAILED, awaitOperation());

    assertServedFrom(first, LOCAL);
    assertThrows(LabException.class, () -> pcctl("volume move notes_data --to block --yes"));
    pcctl("volume rm notes_data --yes");
    assertFalse(first.run("test", "-e", VOLUME.image().value()).ok());
    assertServedFrom(first, LOCAL);
  }

  @Test
  @Order(2)
  void restartsOnOldDataAfterCancellation() {
    startAndPause("--to shared", first);

    pcctl("operation cancel " + lastOperation().orElseThrow().id() + " --yes");

    assertServedFrom(first, LOCAL);
    pcctl("volume rm notes_data --yes");
    assertFalse(first.run("test", "-e", SHARED).ok());
  }

  @Test
  @Order(3)
  void convertsToBlockVolumeThroughPowerCutOfAllNodes() {
    startAndPause("--to block", first);
    List<NodeName> all = lab.nodes().stream().map(RealNode::name).toList();
    first.output("sync", "-f", LOCAL);

    lab.kill(all);
    lab.boot(all, BrickDiskState.ATTACHED);

    assertEquals(Operation.State.SUCCEEDED, awaitOperation());
    ClusterHealthCheck.await(lab, TIMEOUT);
    assertServedFrom(awaitService(stack), BLOCK);
    deleteOldCopy(first, LOCAL);
  }

  @Test
  @Order(4)
  void attachesBlockVolumeOnAnotherNode() {
    for (RealNode node : List.of(first, second)) {
      pcctl("volume move notes_data --yes --node " + node.name());

      assertServedFrom(node, BLOCK);
    }
  }

  @Test
  @Order(5)
  void movesToSharedVolumeAndBetweenLocalDisks() {
    pcctl("volume move notes_data --to shared --yes");
    assertServedFrom(awaitService(stack), SHARED);
    pcctl("volume move notes_data --to local --yes --node " + second.name());
    assertServedFrom(second, LOCAL);
    deleteOldCopy(second, SHARED);

    pcctl("volume move notes_data --yes --node " + first.name());

    assertServedFrom(first, LOCAL);
    deleteOldCopy(second, LOCAL);
  }

  @Test
  @Order(6)
  void deletesVolumeOnlyWithItsStack() {
    assertThrows(LabException.class, () -> pcctl("volume rm notes_data --yes"));

    pcctl("stack rm notes --volumes --yes");

    assertFalse(first.run("docker", "volume", "inspect", "notes_data").ok());
  }

  @Test
  @Order(7)
  void convertsBindMountedDirectoryAndKeepsItAcrossDeployments() {
    String directory = "/opt/docker/wiki";
    String compose = COMPOSE.formatted(DatabaseStack.SQLITE_IMAGE, directory);
    var volume =
        new BlockVolumeName(VolumeMount.nameOf(new StackName("wiki"), new HostPath(directory)));
    first.output("mkdir", directory);
    in(first, directory, CREATE_FILES);
    files = in(first, directory, LIST_FILES);
    stack = new LabStack(lab, "wiki");
    stack.deploy(compose);

    pcctl("volume move " + directory + " --to block --yes");
    pcctl("volume rm " + directory + " --yes");
    stack.deploy(compose.replace("1000000", "2000000"));

    assertServedFrom(awaitService(stack), volume.dataDirectory().value());
    assertFalse(first.run("test", "-e", directory).ok());
    pcctl("stack rm wiki --volumes --yes");
    assertFalse(first.run("test", "-e", volume.image().value()).ok());
  }

  private void startAndPause(String destination, RealNode node) {
    ClusterHealthCheck.await(lab, TIMEOUT);
    node.shell("touch /usr/local/hold");
    pcctl("volume move notes_data --yes --no-wait " + destination);
    Await.until(TIMEOUT, "the copy", () -> node.run("pgrep", "-xf", PAUSE).ok());
    node.shell("rm /usr/local/hold && sync -f /usr/local");
    assertEquals("", stack.container(node, "app"));
  }

  private void deleteOldCopy(RealNode node, String directory) {
    assertEquals(files, in(node, directory, LIST_FILES));
    pcctl("volume rm notes_data --yes");
    assertFalse(node.run("test", "-e", directory).ok());
  }

  /** Every start of the service but the last has its stop in the log. */
  private void assertServedFrom(RealNode node, String directory) {
    Await.until(
        TIMEOUT,
        "the service to start in " + directory + " on " + node,
        () ->
            !stack.container(node, "app").isEmpty()
                && node.run("tail", "-n1", directory + "/log").out().strip().equals("start"));
    String log = node.output("docker", "exec", stack.container(node, "app"), "cat", "/data/log");
    assertTrue(log.matches("(start\\nstop\\n)*start\\s*"), log);
    assertEquals(files, in(node, directory, LIST_FILES));
  }

  private RealNode awaitService(LabStack of) {
    Predicate<RealNode> runs = node -> !of.container(node, "app").isEmpty();
    Await.until(TIMEOUT, "the service to run", () -> lab.nodes().stream().anyMatch(runs));
    return lab.nodes().stream().filter(runs).findFirst().orElseThrow();
  }

  private Optional<OperationList.Item> lastOperation() {
    return DaemonSocket.MANAGER
        .get(first, "/v1/operations", JsonCodec.of(OperationList.class))
        .map(list -> list.operations().getLast());
  }

  private Operation.State awaitOperation() {
    Await.until(
        TIMEOUT,
        "the operation to end",
        () -> lastOperation().filter(it -> it.state() != Operation.State.RUNNING).isPresent());
    return lastOperation().orElseThrow().state();
  }

  private static String in(RealNode node, String directory, String script) {
    return node.shell("set -e; cd " + directory + "; " + script);
  }

  private void pcctl(String arguments) {
    LabStack.pcctl(lab, arguments);
  }
}
