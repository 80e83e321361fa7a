package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** An invalid stack is reported with its location and a remedy, and leaves nothing behind. */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InvalidStacksOnNodesTest {
  private static final int BAD_INPUT = 2;

  private RealNode pi1;

  @BeforeAll
  void bootstrap(RealLab lab) {
    pi1 = lab.node("pi1");
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
  }

  @AfterEach
  void assertNothingIsLeft() {
    CommandResult stacks = RetryingCli.run(pi1, "pcctl", "stack", "ls");
    assertTrue(stacks.ok() && !stacks.out().contains("wrong"), stacks.toString());
    assertEquals("", pi1.output("docker", "service", "ls", "-q"));
  }

  private CommandResult deploy(String file, String options) {
    String write = "cat > /tmp/wrong.yml <<'END'\n" + file + "END\n";
    return RetryingCli.run(pi1, "sh", "-c", write + "pcctl stack deploy /tmp/wrong.yml " + options);
  }

  private static void assertRejected(CommandResult result, String... fragments) {
    assertEquals(BAD_INPUT, result.exitCode(), result.toString());
    for (String fragment : fragments) {
      assertTrue(result.err().contains(fragment), result.toString());
    }
  }

  @Test
  void reportsSyntaxErrorWithLine() {
    String file = "services:\n  web:\n    image: nginx\n   ports: 80\n";
    assertRejected(deploy(file, ""), "wrong.yml:4:");
  }

  @Test
  void reportsAllProblemsAtOnce() {
    String file = "services:\n  web:\n    imge: nginx\n  db:\n    image: ${NOWHERE}\n";
    assertRejected(deploy(file, ""), "wrong.yml:3:", "imge", "wrong.yml:5:", "NOWHERE");
  }

  @Test
  void rejectsMissingExternalResourcesUntilTheyExist() {
    String file =
        """
        services: {web: {image: nginx, networks: [away], secrets: [pw], configs: [site]}}
        networks: {away: {external: true}}
        secrets: {pw: {external: true}}
        configs: {site: {external: true}}
        """;
    for (String options : new String[] {"", "--dry-run"}) {
      assertRejected(
          deploy(file, options),
          "wrong.yml:2:12: networks.away: external network \"away\" does not exist",
          "pcctl secret set pw",
          "docker config create site");
    }
    assertRejected(RetryingCli.run(pi1, "pcctl", "stack", "check", "/tmp/wrong.yml"), "away");

    pi1.shell(
        "docker network create -d overlay away && echo x | docker secret create pw -"
            + " && echo x | docker config create site -");
    CommandResult accepted = deploy(file, "--dry-run");
    assertTrue(accepted.ok() && !accepted.err().contains("external"), accepted.toString());
  }

  @Test
  void rejectsPathsAndCommandsAsStackNames() {
    for (String name : new String[] {"../../etc", "a;reboot", "$(reboot)", "-x", "a b"}) {
      assertRejected(deploy("services: {web: {image: nginx}}\n", "'--name=" + name + "'"), "name");
    }
  }

  @Test
  void rejectsFiveMegabyteFile() {
    String generate = "{ echo 'services: {web: {image: nginx}}'; yes '# much' | head -c 5000000; }";
    CommandResult result =
        RetryingCli.run(
            pi1, "sh", "-c", generate + " > /tmp/wrong.yml; pcctl stack deploy /tmp/wrong.yml");
    assertRejected(result, "wrong.yml");
  }

  /** Deploys in parallel, so that the timeouts overlap. */
  @Test
  void reportsWhyAServiceCannotRun() {
    pi1.shell(StacksOnNodesTest.IMPORT_IMAGE);
    String service = "services: {web: {image: 'lab/busybox:1', %s}}\n";
    String crash =
        "command: [/usr/bin/busybox, sh, -c, 'sleep 1; exit 3'],"
            + " healthcheck: {test: [CMD, /usr/bin/busybox, 'true']}";
    CompletableFuture.allOf(
            assertFailsAsync(
                "wrong-1", "services: {web: {image: 'no/such-image:1'}}\n", "no/such-image:1"),
            assertFailsAsync(
                "wrong-2",
                service.formatted("command: [sleep], volumes: ['/nowhere:/d']"),
                "bind source path does not exist: /nowhere"),
            assertFailsAsync("wrong-3", service.formatted(crash), "exited with code 3"))
        .join();
  }

  private CompletableFuture<Void> assertFailsAsync(String name, String file, String reason) {
    return CompletableFuture.runAsync(
        () -> assertFails(name, file, reason), Thread::startVirtualThread);
  }

  private void assertFails(String name, String file, String reason) {
    String write = "cat > /tmp/%1$s.yml <<'END'\n%2$sEND\n".formatted(name, file);
    CommandResult result =
        RetryingCli.run(pi1, "sh", "-c", write + "pcctl stack deploy /tmp/" + name + ".yml");
    assertEquals(1, result.exitCode(), result.toString());
    assertTrue(result.err().contains(reason), result.toString());
    CommandResult removal = RetryingCli.run(pi1, "pcctl", "stack", "rm", name, "--yes");
    assertTrue(removal.ok(), removal.toString());
  }
}
