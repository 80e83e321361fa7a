package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Copies files as a deployer from a laptop, and in a browser. */
@RealNodes(value = 3, plainHosts = "laptop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StackCopyOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String COMPOSE =
      """
      services:
        web:
          image: "%s"
          entrypoint: [sleep, "999999"]
          stop_signal: SIGKILL
          volumes: [data:/data, cache:/cache, ./shared:/shared, ./state.txt:/state.txt:rw]
      volumes:
        data: {x-initial-size: 256M, x-size: 2G}
        cache: {x-storage: local}
      """
          .formatted(DatabaseStack.SQLITE_IMAGE);

  private static final String MAKE_TREE =
      """
      mkdir -p tree/sub/empty; cd tree
      head -c 3000000 /dev/urandom > 'sub/a b.bin'; echo one > "$(printf 'gr\\303\\274n')"; echo two > -n
      ln -s /etc/passwd link; chown -h 70:71 link sub sub/*; chmod 640 sub/*.bin; chmod 750 sub
      find . -exec touch -h -d 2020-02-03 {} +
      """;

  private static final String DESCRIBE =
      "find . -mindepth 1 -exec stat -c '%n %F %u:%g %a %Y' {} + | LC_ALL=C sort; readlink link; cat sub/*.bin ./-n gr* | md5sum";

  private RealLab lab;
  private RealNode laptop;
  private LabStack site;

  @BeforeAll
  void deploy(RealLab newLab) throws IOException {
    lab = newLab;
    laptop = lab.node("laptop");
    LabBootstrapper bootstrapper = LabBootstrapper.of(lab, "home", "pi1", "pi2", "pi3");
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    LabStack.loadImages(lab, DatabaseStack.SQLITE_IMAGE);
    RealNode pi1 = lab.node("pi1");
    pi1.shell("echo old > /root/state.txt");
    site = new LabStack(lab, "site");
    site.deploy(COMPOSE, "--storage ./shared=shared");
    CommandLineOnNodesTest.install(laptop);
    String code =
        pi1.shell("pcctl user add anna --role deployer | awk '$1 == \"code\" { print $2 }'");
    pi1.shell("pcctl stack owner site anna");
    laptop.shell("echo %s | pcctl context add home https://%s:7670".formatted(code, pi1.address()));
    succeed(MAKE_TREE);
  }

  private CommandResult run(String script) {
    return laptop.runWithin(TIMEOUT, "sh", "-ec", "cd /root; export LC_ALL=C.UTF-8; " + script);
  }

  private String succeed(String script) {
    CommandResult result = run(script);
    assertTrue(result.ok(), result::toString);
    return result.text();
  }

  private void refuse(String script, String cause) {
    CommandResult result = run(script);
    assertFalse(result.ok(), script);
    assertTrue(result.err().contains(cause), result::toString);
  }

  private String inApp(String script) {
    return laptop.output("pcctl", "stack", "exec", "site", "web", "sh", "-ec", script);
  }

  @ParameterizedTest
  @ValueSource(strings = {"data", "cache", "shared"})
  void keepsContentOwnersModesAndTimes(String mount) {
    String original = succeed("cd tree; " + DESCRIBE);

    succeed("pcctl stack cp site tree web:/" + mount);
    assertEquals(original, inApp("cd /" + mount + "/tree; " + DESCRIBE));

    assertEquals(
        original,
        succeed(
            "pcctl stack cp site web:/%s/tree %1$s >&2; cd %1$s; ".formatted(mount) + DESCRIBE));

    inApp("cd /" + mount + "/tree; echo changed > -n; echo kept > sub/other; chown 72 .");
    succeed("pcctl stack cp site tree/. web:/" + mount + "/tree");
    assertEquals(
        "two\nkept\n72", inApp("cd /" + mount + "/tree; cat ./-n sub/other; stat -c %u ."));
  }

  @Test
  void linksAndFifosLeadNowhere() {
    lab.node("pi1")
        .shell(
            "mkdir -p /opt/docker/services/other && echo secret > /opt/docker/services/other/key");
    inApp("cd /shared; ln -s /usr/bin absolute; ln -s ../../other relative; mkfifo fifo");

    for (String path : List.of("absolute/tar", "relative/key")) {
      refuse("pcctl stack cp site web:/shared/" + path + " stolen", "no such file");
      refuse("pcctl stack cp site tree/-n web:/shared/" + path, "no such file");
    }
    refuse("pcctl stack cp site web:/shared/../../other/key stolen", "invalid path");
    refuse("pcctl stack cp site web:/etc/passwd stolen", "web:/shared");
    refuse("pcctl stack cp site web:/shared/fifo stolen", "a link or a special file");
    refuse("pcctl stack cp site web:/shared/relative/. stolen", "a link or a special file");
    inApp("mkdir /cache/trap; cd /cache/trap; mknod disk b 7 0; echo > shell; chmod 4755 shell");
    assertEquals(
        "755 trap/shell",
        succeed("pcctl stack cp site web:/cache/trap . >&2; stat -c '%a %n' trap/*"));
    refuse("pcctl stack cp site tree/link web:/state.txt", "only a file can replace");

    assertEquals("secret", lab.node("pi1").shell("cat /opt/docker/services/other/key"));
    succeed("pcctl stack cp site tree/-n web:/state.txt");
    assertEquals("two", succeed("pcctl stack cp site web:/state.txt . >&2; cat state.txt"));
  }

  @Test
  void interruptedUploadKeepsOldFile() {
    inApp("echo old > /cache/big");
    succeed(
        """
        truncate -s 1G big; pcctl stack cp site big web:/cache & copy=$!
        until pcctl stack exec site web sh -c 'test -s /cache/.personal*/in/big'; do kill -0 $copy; done
        kill -9 $copy
        """);

    Await.until(
        Duration.ofMinutes(2),
        "the partial file to be deleted",
        () -> !inApp("ls -A /cache").contains(".personal"));
    assertEquals("old", inApp("cat /cache/big"));
  }

  @Test
  void deployerCannotMountUploadOfMountedFile() {
    String upload = "/opt/docker/services/site/.personal-containers-upload*";
    succeed(
        "truncate -s 1G slow; pcctl stack cp site slow web:/state.txt > /dev/null 2>&1 & echo $! > pid");
    Await.until(
        TIMEOUT,
        "the upload to begin",
        () -> lab.node("pi1").run("sh", "-c", "ls -d " + upload).ok());
    String directory = lab.node("pi1").shell("ls -d " + upload);
    succeed("kill -9 $(cat pid)");

    refuse(
        "echo 'services: {web: {image: a, volumes: [\""
            + directory
            + ":/x\"]}}' | pcctl stack deploy - --name site --dry-run",
        "is not directly in");
  }

  @Test
  void attachesAndEnlargesVolumeOfStoppedStack() {
    String sum = succeed("head -c 400M /dev/urandom | tee video | md5sum");
    site.stop();
    try {
      refuse("truncate -s 3G huge; pcctl stack cp site huge web:/data", "x-size");
      succeed("pcctl stack cp site video web:/data");
      Await.until(
          Duration.ofMinutes(2),
          "the volume to be detached",
          () -> new BlockStoreProbe(lab).mountedOn(new BlockVolumeName("site_data")).isEmpty());
    } finally {
      site.start();
    }
    assertEquals(sum, inApp("md5sum < /data/video"));
  }

  @Test
  @Order(Order.DEFAULT + 1)
  void uploadSurvivesPowerCutOfAllNodes() {
    List<NodeName> nodes = LabStack.runningNodes(lab).stream().map(RealNode::name).toList();
    String original = succeed("cd tree; " + DESCRIBE);

    succeed("pcctl stack cp site tree web:/shared/durable");
    lab.kill(nodes);
    lab.boot(nodes, BrickDiskState.ATTACHED);

    ClusterHealthCheck.await(lab, TIMEOUT);
    assertEquals(
        original,
        lab.node("pi1")
            .shell(
                "export LC_ALL=C.UTF-8; cd /opt/docker/services/site/shared/durable; " + DESCRIBE)
            .strip());
  }

  @Test
  void managesFilesInBrowser() throws IOException, InterruptedException {
    new BrowserTests(lab, DatabaseStack.SQLITE_IMAGE, LabIngress.DOMAIN).run("tests/files.spec.ts");
  }
}
