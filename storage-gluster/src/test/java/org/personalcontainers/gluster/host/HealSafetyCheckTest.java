package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.VolumeName;

class HealSafetyCheckTest {
  private static final String LOCAL = "127.0.0.1:49146";
  private static final String PI1 = "10.0.0.1:49120";
  private static final String PI2 = "10.0.0.2:49140";
  private static final String PI3 = "10.0.0.3:49135";

  private final ScriptedCommandRunner runner = new ScriptedCommandRunner();
  private final HealSafetyCheck check = new HealSafetyCheck(new GlusterCli(runner));

  @Test
  void allowsHealIfOneBrickHasMoreConnectionsFromTheSameNodes() {
    respond(
        brick("pi1", LOCAL, "127.0.1.1:49100", PI2, PI3, "10.0.0.3:49101"),
        brick("pi2", LOCAL, PI1, PI3),
        brick("pi3", LOCAL, PI1, PI2));

    assertEquals(Optional.empty(), check.blocker(BlockVolumeName.STORE));
  }

  @Test
  void namesTheBrickThatOneNodeCannotReach() {
    respond(
        brick("pi1", LOCAL, PI2, PI3),
        brick("pi2", LOCAL, PI3, "10.0.0.3:49101"),
        brick("pi3", LOCAL, PI1, PI2));

    assertEquals(
        Optional.of(
            "not all nodes are connected to the brick on pi2; check the network between them"),
        check.blocker(BlockVolumeName.STORE));
  }

  @Test
  void blocksHealIfOnlyItsOwnNodeReachesOneBrick() {
    respond(brick("pi1", LOCAL, PI2, PI3), brick("pi2", LOCAL), brick("pi3", LOCAL, PI1, PI2));

    assertTrue(check.blocker(BlockVolumeName.STORE).isPresent());
  }

  @Test
  void blocksHealIfTheConnectionsAreUnknown() {
    assertTrue(check.blocker(BlockVolumeName.STORE).isPresent());
  }

  @Test
  void startsNoHealOfSharedVolumeWhileOneNodeCannotReachOneBrick() {
    respond(brick("pi1", LOCAL, PI2, PI3), brick("pi2", LOCAL, PI3), brick("pi3", LOCAL, PI1, PI2));

    assertInstanceOf(
        DaemonResult.Busy.class,
        check.startIfSafe(new VolumeName("docker"), () -> fail("the heal was started")));
  }

  private void respond(String... bricks) {
    runner.respond(
        " clients",
        "<cliOutput><opRet>0</opRet><volStatus><volumes><volume>"
            + String.join("", bricks)
            + "</volume></volumes></volStatus></cliOutput>");
  }

  private static String brick(String node, String... clients) {
    return "<node><hostname>%s</hostname><path>/brick</path><clientsStatus>%s</clientsStatus></node>"
        .formatted(
            node,
            Stream.of(clients)
                .map("<client><hostname>%s</hostname></client>"::formatted)
                .collect(Collectors.joining()));
  }
}
