package org.personalcontainers.core.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.fuzz.Fuzzer;

/** Fuzzes the messages between agents and managers. */
class AgentProtocolFuzzTest {
  private static final int SAMPLES = 20;
  private static final String[] TOKENS = {
    "{",
    "}",
    "[",
    "]",
    "\"",
    ":",
    ",",
    "null",
    "true",
    "1e999",
    "\\u0000",
    "\\ud800",
    "\"kind\":",
    "\"known\":",
    "\"unknown\":\"\"",
    "{\"kind\":\"",
    "[[[[[[[[",
    "P1D",
    "PT-1S",
    "0.0.0.0",
    "\ufeff"
  };

  private static Fuzzer fuzz(String name, Class<?> message) {
    TypeCodec codec = new CodecFactory().of(message);
    List<byte[]> samples = new ArrayList<>();
    for (long seed = 0; seed < SAMPLES; seed++) {
      String json = JsonText.compact(codec.write(ValueGenerator.edgeCases(seed).of(message)));
      samples.add(json.getBytes(StandardCharsets.UTF_8));
    }
    return Fuzzer.of(AgentProtocolFuzzTest.class, name, DecodeException.class)
        .samples(samples)
        .dictionary(TOKENS);
  }

  @Test
  void decodesOrRejectsObservations() {
    fuzz("observation", Observation.class).run(AgentProtocol::readObservation);
  }

  /** The manager receives one of these for every observation. */
  @Test
  void decodesOrRejectsObserveResponses() {
    fuzz("observe-response", ObserveResponse.class).run(AgentProtocol::readObserveResponse);
  }

  @Test
  void decodesOrRejectsStepRequests() {
    List<byte[]> samples = new ArrayList<>();
    for (long seed = 0; seed < SAMPLES; seed++) {
      StepRequest.Known request =
          (StepRequest.Known) ValueGenerator.edgeCases(seed).of(StepRequest.Known.class);
      samples.add(AgentProtocol.write(request));
      samples.add(
          AgentProtocol.write(request, StepPayload.of(new SwarmJoinTokenMessage("SWMTKN-1-0-0"))));
      samples.add(
          AgentProtocol.write(
              request,
              StepPayload.of(
                  (RenderedStack) ValueGenerator.edgeCases(seed).of(RenderedStack.class))));
    }
    Fuzzer.of(AgentProtocolFuzzTest.class, "step-request", DecodeException.class)
        .samples(samples)
        .dictionary(TOKENS)
        .run(
            bytes -> {
              if (bytes.length % 2 == 0) {
                AgentProtocol.readRequest(bytes);
              } else {
                AgentProtocol.readEnvelope(bytes);
              }
            });
  }

  @Test
  void decodesOrRejectsStepResults() {
    fuzz("result", StepResult.class).run(AgentProtocol::readResult);
  }

  /** The ledger comes from the manager's own disk, but SD cards corrupt data. */
  @Test
  void decodesOrRejectsLedgers() {
    fuzz("ledger", Ledger.class).run(AgentProtocol::readLedger);
  }
}
