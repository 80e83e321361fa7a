package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Runs the everyday commands of a small cluster, on its nodes and on a laptop. */
@RealNodes(value = 3, plainHosts = "laptop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CommandLineOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private RealNode pi1;
  private RealNode laptop;
  private String bootstrapOutput = "";
  private String key = "";
  private String enrollCommand = "";

  @BeforeAll
  void bootstrapPi1(RealLab lab) {
    pi1 = lab.node("pi1");
    laptop = lab.node("laptop");
    LabBootstrapper bootstrapper = LabBootstrapper.of(lab, "home", "pi1");
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    bootstrapOutput =
        pi1.outputWithin(TIMEOUT, "sh", "-c", interruptScript(), "sh", "pcctl cluster bootstrap");
  }

  private static String interruptScript() {
    try (var stream = CommandLineOnNodesTest.class.getResourceAsStream("interrupted.sh")) {
      byte[] script = Objects.requireNonNull(stream, "interrupted.sh").readAllBytes();
      return new String(script, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  @Order(1)
  void bootstrapContinuesAfterCtrlC() {
    assertTrue(bootstrapOutput.contains("Create cluster home? [y/N] y"), bootstrapOutput);
    assertTrue(
        bootstrapOutput.contains(
            "The cluster continues in the background. To resume watching, run: pcctl cluster status"
                + " --watch"),
        bootstrapOutput);
    CommandResult watched = pi1.runWithin(TIMEOUT, "pcctl", "cluster", "status", "--watch");
    assertTrue(watched.ok(), watched.toString());
    CommandResult again = pi1.runWithin(TIMEOUT, "pcctl", "cluster", "bootstrap");
    assertTrue(again.ok(), again.toString());
    assertTrue(again.err().startsWith("Cluster home already exists: "), again.err());
  }

  @Test
  @Order(2)
  void revokedKeyAdmitsNoNode(RealLab lab) {
    String created = pi1.output("pcctl", "cluster", "key", "--open", "--output", "json");
    key = created.replaceAll("(?s).*\"key\": \"([^\"]+)\".*", "$1");
    String id = created.replaceAll("(?s).*\"id\": \"([^\"]+)\".*", "$1");
    pi1.output("pcctl", "cluster", "key", "revoke", id, "--yes");
    RealNode late = lab.node("pi3");
    writeJoinFile(late);
    String check = "journalctl -u personal-containers-agent | grep 'the join key was revoked'";
    Await.until(TIMEOUT, "the rejection to be logged", () -> late.run("sh", "-c", check).ok());
    assertFalse(pi1.run("pcctl", "node", "show", "pi3").ok());
  }

  @Test
  @Order(3)
  void singleUseKeyAdmitsOneNode(RealLab lab) {
    String created = pi1.output("pcctl", "cluster", "key", "--uses", "1");
    key = created.replaceAll("(?s)key\\s+(\\S+).*", "$1");
    writeJoinFile(lab.node("pi2"));
    eventually("pi2 to be admitted", "pcctl node show pi2");
    writeJoinFile(lab.node("pi3"));
    eventually("pi3 to be pending", "pcctl node ls | grep -q 'pi3 .*has reached its usage limit'");
    assertTrue(pi1.output("pcctl", "cluster", "key", "ls").contains("Exhausted"));
  }

  private void writeJoinFile(RealNode node) {
    String text = "cluster: home\nkey: %s\nmanagers: [%s]\n".formatted(key, pi1.address());
    String write = "umask 077; mkdir -m 755 -p /etc/personal-containers; printf '%s' \"$1\" >";
    String file = " /etc/personal-containers/join.yml";
    node.output("sh", "-c", write + file, "sh", text);
  }

  /** Runs while pi1 is the only manager. */
  @Test
  @Order(4)
  void swarmFollowsSpecChangesAndRollback() {
    String before = revision();
    assertAvailabilityAfter("drain", "node drain pi2");
    assertAvailabilityAfter("active", "cluster rollback " + before);
    assertAvailabilityAfter("drain", "node drain pi2");
    assertAvailabilityAfter("active", "node activate pi2");
  }

  /** An explicit revision makes the rollback safe to retry. */
  private String revision() {
    CommandResult history = RetryingCli.run(pi1, "pcctl", "cluster", "history");
    return history.out().lines().toList().get(1).split(" ")[0];
  }

  private void assertAvailabilityAfter(String availability, String command) {
    CommandResult result =
        RetryingCli.run(pi1, "sh", "-c", "pcctl " + command + " --yes --no-wait");
    assertTrue(result.ok(), result.toString());
    String check = "docker node inspect -f {{.Spec.Availability}} pi2 | grep -x " + availability;
    eventually("pi2 to be " + availability + " in the swarm", check);
  }

  @Test
  @Order(5)
  void operatorAdmitsPendingNode() {
    CommandResult unknown = RetryingCli.run(pi1, "pcctl", "node", "admit", "pi9", "--yes");
    assertEquals(2, unknown.exitCode(), unknown.toString());
    assertTrue(unknown.err().contains("no pending join request from node \"pi9\""), unknown.err());
    CommandResult admitted = RetryingCli.run(pi1, "pcctl", "node", "admit", "pi3", "--yes");
    assertTrue(admitted.ok(), admitted.toString());
    eventually("pi3 to be admitted", "pcctl node show pi3 | grep '(eth0)'");
  }

  @Test
  @Order(6)
  void rejectsAndListsNodeWithDifferentKey(RealLab lab) {
    lab.wipe(lab.node("pi3").name());
    writeJoinFile(lab.node("pi3"));
    eventually(
        "pi3 to be listed as pending", "pcctl node ls | grep -q 'pi3 .*with a different key'");
    CommandResult admitted = RetryingCli.run(pi1, "pcctl", "node", "admit", "pi3", "--yes");
    assertEquals(1, admitted.exitCode(), admitted.toString());
    assertTrue(
        admitted.err().contains("node pi3 already exists with a different key"), admitted.err());
  }

  @Test
  @Order(7)
  void laptopEnrollsWithOneTimeCode() throws IOException {
    install(laptop);
    CommandResult withoutContext = laptop.run("pcctl", "cluster", "status");
    assertEquals(3, withoutContext.exitCode(), withoutContext.toString());
    assertTrue(
        withoutContext.err().contains("pcctl context add NAME https://MANAGER:7670"),
        withoutContext.err());

    RetryingCli.run(pi1, "pcctl", "user", "add", "anna", "--role", "admin");
    CommandResult added = RetryingCli.run(this::enroll);
    assertTrue(added.ok(), added.toString());
    assertTrue(RetryingCli.run(laptop, "pcctl", "node", "ls").out().contains("pi1"));
    laptop.output("pcctl", "context", "rm", "home");
    CommandResult twice = RetryingCli.run(laptop, "sh", "-c", enrollCommand);
    assertEquals(1, twice.exitCode(), twice.toString());
    assertFalse(laptop.run("pcctl", "node", "ls").ok());
  }

  /** Uses the address that pcctl user enroll prints. */
  private CommandResult enroll() {
    String output = RetryingCli.run(pi1, "pcctl", "user", "enroll", "anna").out();
    enrollCommand =
        output.replaceAll(
            "(?s)code\\s+(\\S+).*pcctl context add NAME (\\S+).*",
            "echo $1 | pcctl context add home $2");
    return laptop.run("sh", "-c", enrollCommand);
  }

  static void install(RealNode machine) throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Path.of("..", "cli", "target"), "*.deb")) {
      Path file = files.iterator().next();
      Files.copy(file, machine.hostPath("/root/pcctl.deb"));
    }
    machine.output("dpkg", "-i", "/root/pcctl.deb");
  }

  @Test
  @Order(8)
  void invalidEditReportsAllProblemsAndChangesNothing() {
    String before = pi1.output("pcctl", "cluster", "history");
    CommandResult bad = edit("sed -i -e s/^cluster:/clustre:/ -e s/attachable/atachable/");
    assertEquals(2, bad.exitCode(), bad.toString());
    assertTrue(bad.err().contains("clustre") && bad.err().contains("atachable"), bad.err());
    assertTrue(bad.err().contains("hint: your edits are saved in "), bad.err());
    assertEquals(before, pi1.output("pcctl", "cluster", "history"));
  }

  @Test
  @Order(9)
  void concurrentEditReportsConflictAndKeepsBothChanges() {
    CommandResult late =
        edit(
            "f() { sed -i '1i # mine' $1; "
                + "pcctl node label pi1 anna=was-here --yes --no-wait > /dev/null; }; f");
    assertEquals(1, late.exitCode(), late.toString());
    assertTrue(late.err().contains("Changes made in the meantime:"), late.err());
    assertTrue(late.err().contains("was-here"), late.err());
    String savedFile = late.err().replaceAll("(?s).*saved in (\\S+);.*", "$1");
    assertTrue(pi1.output("cat", savedFile).startsWith("# mine"), late.err());
    assertTrue(pi1.output("pcctl", "cluster", "show").contains("was-here"));
  }

  private CommandResult edit(String editor) {
    return RetryingCli.run(
        pi1, "env", "EDITOR=" + editor, "pcctl", "cluster", "edit", "--yes", "--no-wait");
  }

  private void eventually(String description, String command) {
    Await.until(TIMEOUT, description, () -> pi1.run("sh", "-c", command).ok());
  }
}
