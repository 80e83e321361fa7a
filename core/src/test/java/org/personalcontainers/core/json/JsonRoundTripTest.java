package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.step.StepResult;

class JsonRoundTripTest {
  private static final CodecFactory CODECS = new CodecFactory();

  @Property(tries = 60)
  void everyKindRoundTrips(@ForAll long seed) {
    for (Class<?> type : SerializedTypes.sealedTypes()) {
      for (Class<?> leaf : CodecFactory.leaves(type)) {
        Object value = ValueGenerator.edgeCases(seed).of(leaf);
        assertEquals(value, roundTrip(CODECS.of(type), value));
      }
    }
  }

  private static Object roundTrip(TypeCodec codec, Object value) {
    byte[] sent = JsonText.compact(codec.write(value)).getBytes(StandardCharsets.UTF_8);
    return codec.read(JsonText.parse(sent, JsonLimits.CLUSTER));
  }

  @Property(tries = 60)
  void everyMessageRoundTrips(@ForAll long seed) {
    ValueGenerator values = ValueGenerator.edgeCases(seed);
    Observation observation = (Observation) values.of(Observation.class);
    assertEquals(
        observation, AgentMessageCodec.readObservation(AgentMessageCodec.write(observation)));
    StepRequest.Known request = (StepRequest.Known) values.of(StepRequest.Known.class);
    assertEquals(request, AgentMessageCodec.readRequest(AgentMessageCodec.write(request)));
    StepResult result = (StepResult) values.of(StepResult.class);
    assertEquals(result, AgentMessageCodec.readResult(AgentMessageCodec.write(result)));
    Ledger ledger = (Ledger) values.of(Ledger.class);
    assertEquals(
        ledger, JsonCodec.stored(Ledger.class).read(JsonCodec.stored(Ledger.class).write(ledger)));
    ClusterSpec spec = (ClusterSpec) values.of(ClusterSpec.class);
    assertEquals(
        spec,
        JsonCodec.stored(ClusterSpec.class).read(JsonCodec.stored(ClusterSpec.class).write(spec)));
  }

  @Property(tries = 60)
  void prettyOutputParsesToSameJson(@ForAll long seed) {
    JsonValue json =
        CODECS.of(Observation.class).write(ValueGenerator.edgeCases(seed).of(Observation.class));
    byte[] printed = JsonText.pretty(json).getBytes(StandardCharsets.UTF_8);
    assertEquals(json, JsonText.parse(printed, JsonLimits.CLUSTER));
  }

  @Test
  void joinTokenIsNotSerialized() {
    assertTrue(SerializedTypes.all().size() > 80, "too few serialized types were found");
    assertTrue(!SerializedTypes.all().contains(JoinToken.class));
  }
}
