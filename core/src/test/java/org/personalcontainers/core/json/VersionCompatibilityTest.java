package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;

/**
 * Checks that agents and managers of different versions interoperate, or report what they do not
 * support.
 */
class VersionCompatibilityTest {
  private static final String FENCE = "\"fence\":{\"epoch\":1,\"term\":2,\"revision\":3}";

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static StepRequest request(String step) {
    return AgentMessageCodec.readRequest(utf8("{" + FENCE + ",\"step\":" + step + "}"));
  }

  @Test
  void ignoresUnknownFields() {
    StepRequest request =
        AgentMessageCodec.readRequest(
            utf8(
                "{\"deadline\":1.5,\"fence\":{\"epoch\":1,\"term\":2,\"revision\":3,\"shard\":null},\"step\":{\"kind\":\"configure-glusterd\",\"node\":\"pi1\",\"mood\":[{\"a\":1}]}}"));
    assertEquals(
        new StepRequest.Known(
            new Fence(1, 2, 3), new HostStep.ConfigureGlusterd(new NodeName("pi1"))),
        request);
  }

  /** The next epoch after such a value could overflow. */
  @ParameterizedTest
  @ValueSource(strings = {"9223372036854775807", "1099511627777", "-1"})
  void rejectsEpochOutOfRange(String epoch) {
    String fence = "\"fence\":{\"epoch\":" + epoch + ",\"term\":2,\"revision\":3}";
    String step = "\"step\":{\"kind\":\"configure-glusterd\",\"node\":\"pi1\"}";
    DecodeException error =
        assertThrows(
            DecodeException.class,
            () -> AgentMessageCodec.readRequest(utf8("{" + fence + "," + step + "}")));
    assertTrue(error.toString().contains("epoch must not exceed"), error::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"kind\":\"brew-coffee\",\"node\":\"pi1\",\"sugar\":2}",
        "{\"kind\":\"brew-coffee\"}",
      })
  void reportsUnknownStepAsUnsupported(String step) {
    StepRequest.Unsupported unsupported =
        assertInstanceOf(StepRequest.Unsupported.class, request(step));
    assertEquals(new Fence(1, 2, 3), unsupported.fence());
    assertEquals(new StepResult.Unsupported("brew-coffee"), unsupported.result());
  }

  @Test
  void reportsStepWithUnknownConstantAsUnsupported() {
    StepRequest unsupported =
        request(
            "{\"kind\":\"set-availability\",\"node\":\"pi1\",\"member\":\"m\",\"name\":\"pi2\","
                + "\"availability\":\"asleep\",\"version\":4}");
    assertEquals(new StepRequest.Unsupported(new Fence(1, 2, 3), "set-availability"), unsupported);
  }

  @Test
  void rejectsStepWithMissingField() {
    DecodeException error =
        assertThrows(
            DecodeException.class, () -> request("{\"kind\":\"write-hosts\",\"node\":\"pi1\"}"));
    assertEquals("$.step.hosts: missing required field", error.getMessage());
  }

  @Test
  void reportsPathOfInvalidValue() {
    DecodeException error =
        assertThrows(
            DecodeException.class,
            () ->
                request(
                    "{\"kind\":\"write-firewall\",\"node\":\"pi1\",\"nodes\":[\"10.0.0.1\",\"x\"]}"));
    assertEquals("$.step.nodes[1]", error.location());
  }

  private static NodeStatus status(String facts) {
    String text =
        "{\"kind\":\"reachable\",\"status\":{\"node\":\"pi1\""
            + facts
            + "},\"jobs\":[],\"load\":0.5}";
    return ((Observation.Reachable) AgentMessageCodec.readObservation(utf8(text))).status();
  }

  @Test
  void treatsMissingFactAsUnknown() {
    NodeStatus status = status(",\"swarm\":{\"known\":{\"kind\":\"inactive\"}}");
    assertEquals(Fact.known(new SwarmMembership.Inactive()), status.swarm());
    assertEquals(Fact.unknown("not reported by this agent version"), status.mounts());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"known\":{\"kind\":\"future-kind\"}}",
        "{\"known\":{\"kind\":\"member\",\"id\":\"m\",\"role\":\"future-role\"}}",
        "{\"known\":\"inactive\"}",
        "{\"known\":null}",
        "{\"guessed\":{\"kind\":\"inactive\"}}",
        "{}",
      })
  void treatsFactInUnsupportedFormatAsUnknown(String fact) {
    NodeStatus status = status(",\"swarm\":" + fact + ",\"volumes\":{\"known\":{}}");
    Fact.Unknown<?> unknown = assertInstanceOf(Fact.Unknown.class, status.swarm());
    assertTrue(unknown.reason().startsWith("reported by a newer agent"), unknown.reason());
    assertInstanceOf(Fact.Known.class, status.volumes());
  }

  @Test
  void treatsNodeRunningUnknownStepAsUnreachable() {
    String text =
        "{\"kind\":\"reachable\",\"status\":{\"node\":\"pi1\"},\"jobs\":[{\"step\":{\"kind\":\"brew\"},"
            + FENCE
            + ",\"runningFor\":\"PT1S\"}]}";
    Observation.Unreachable unreachable =
        assertInstanceOf(
            Observation.Unreachable.class, AgentMessageCodec.readObservation(utf8(text)));
    assertEquals(Duration.ZERO, unreachable.unreachableFor());
    assertTrue(unreachable.reason().contains("$.jobs[0].step.kind"), unreachable.reason());
  }

  @Test
  void retriesAfterUnknownResult() {
    StepResult result = AgentMessageCodec.readResult(utf8("{\"kind\":\"postponed\",\"until\":3}"));
    assertInstanceOf(StepResult.Retry.class, result);
  }

  @Test
  void rejectsLedgerOfNewerVersion() {
    byte[] ledger =
        utf8(
            "{\"cluster\":\"c\",\"revision\":1,\"swarm\":{\"kind\":\"future-kind\"},\"peers\":{},\"ranges\":{},\"volumes\":{},\"approvals\":[]}");
    DecodeException error =
        assertThrows(DecodeException.class, () -> JsonCodec.stored(Ledger.class).read(ledger));
    assertEquals("$.swarm.kind", error.location());
  }

  @Test
  void rejectsNumbersThatDoNotFitLong() {
    for (String version : List.of("1e3", "4.0", "9223372036854775808", "1e999999")) {
      DecodeException error =
          assertThrows(
              DecodeException.class,
              () ->
                  request(
                      "{\"kind\":\"promote-node\",\"node\":\"pi1\",\"member\":\"m\","
                          + "\"name\":\"pi2\",\"version\":"
                          + version
                          + "}"));
      assertEquals("$.step.version", error.location());
    }
  }

  @Test
  void decodesMachineStatusWithoutOptionalFields() {
    NodeStatus status =
        status(
            ",\"machine\":{\"known\":{\"memory\":1024,\"limits\":{\"known\":\"enforced\"},"
                + "\"missingModules\":{\"known\":[]},\"clock\":{\"known\":\"synchronized\"},"
                + "\"disks\":{},\"readOnly\":[],\"addresses\":{}}}");
    MachineStatus machine = status.machine().ifKnown().orElseThrow();

    assertEquals(Optional.empty(), machine.interfaces());
    assertEquals(Optional.empty(), machine.nameServers());
  }

  @Test
  void decodesVolumeWithoutSelfHealStatus() {
    NodeStatus status =
        status(
            ",\"volumes\":{\"known\":{\"docker\":{\"name\":\"docker\",\"id\":\"v\","
                + "\"state\":\"started\",\"replicas\":3,\"arbiters\":0,\"bricks\":[],"
                + "\"options\":{},\"pendingHeals\":{\"known\":0}}}}");
    GlusterVolume volume = status.volumes().ifKnown().orElseThrow().values().iterator().next();
    assertEquals(Optional.empty(), volume.selfHealOffline());
  }
}
