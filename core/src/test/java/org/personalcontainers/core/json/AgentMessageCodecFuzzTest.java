package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.StepResult;

/** Fuzzes the messages between agents and managers. */
class AgentMessageCodecFuzzTest {
  private static final int SAMPLES = 20;

  private static List<byte[]> samples(Class<?> message) {
    TypeCodec codec = new CodecFactory().of(message);
    List<byte[]> samples = new ArrayList<>();
    for (long seed = 0; seed < SAMPLES; seed++) {
      String json = JsonText.compact(codec.write(ValueGenerator.edgeCases(seed).of(message)));
      samples.add(json.getBytes(StandardCharsets.UTF_8));
    }
    return samples;
  }

  private static void decodeOrReject(Runnable reader) {
    try {
      reader.run();
    } catch (DecodeException e) {
      assertFalse(e.location().isEmpty());
    }
  }

  static List<byte[]> observations() {
    return samples(Observation.class);
  }

  @MethodSource("observations")
  @FuzzTest
  void decodesOrRejectsObservations(byte[] bytes) {
    decodeOrReject(() -> AgentMessageCodec.readObservation(bytes));
  }

  static List<byte[]> observeResponses() {
    return samples(ObserveResponse.class);
  }

  /** The manager receives one of these for every observation. */
  @MethodSource("observeResponses")
  @FuzzTest
  void decodesOrRejectsObserveResponses(byte[] bytes) {
    decodeOrReject(() -> AgentMessageCodec.readObserveResponse(bytes));
  }

  static List<byte[]> stepRequests() {
    List<byte[]> samples = new ArrayList<>();
    for (long seed = 0; seed < SAMPLES; seed++) {
      StepRequest.Known request =
          (StepRequest.Known) ValueGenerator.edgeCases(seed).of(StepRequest.Known.class);
      samples.add(AgentMessageCodec.write(request));
      samples.add(
          AgentMessageCodec.write(
              request, StepPayload.of(new SwarmJoinTokenMessage("SWMTKN-1-0-0"))));
      samples.add(
          AgentMessageCodec.write(
              request,
              StepPayload.of(
                  (RenderedStack) ValueGenerator.edgeCases(seed).of(RenderedStack.class))));
    }
    return samples;
  }

  @MethodSource("stepRequests")
  @FuzzTest
  void decodesOrRejectsStepRequests(byte[] bytes) {
    decodeOrReject(() -> AgentMessageCodec.readRequest(bytes));
    decodeOrReject(() -> AgentMessageCodec.readEnvelope(bytes));
  }

  static List<byte[]> stepResults() {
    return samples(StepResult.class);
  }

  @MethodSource("stepResults")
  @FuzzTest
  void decodesOrRejectsStepResults(byte[] bytes) {
    decodeOrReject(() -> AgentMessageCodec.readResult(bytes));
  }

  static List<byte[]> ledgers() {
    return samples(Ledger.class);
  }

  /** The ledger comes from the manager's own disk, but SD cards corrupt data. */
  @MethodSource("ledgers")
  @FuzzTest
  void decodesOrRejectsLedgers(byte[] bytes) {
    decodeOrReject(() -> JsonCodec.stored(Ledger.class).read(bytes));
  }
}
