package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.NodeName;

class StepEnvelopeTest {
  private static final Fence FENCE = new Fence(1, 2, 3);
  private static final StepRequest.Known REQUEST =
      new StepRequest.Known(FENCE, new HostStep.WriteHosts(new NodeName("pi1"), new TreeMap<>()));
  private static final SwarmJoinTokenMessage SECRET = new SwarmJoinTokenMessage("SWMTKN-1-x");

  private static final SwarmConfigOrSecret OBJECT =
      SwarmConfigOrSecret.of(bytes("hunter3"), new TreeMap<>(), Optional.of("golang"));
  private static final RenderedStack STACK =
      new RenderedStack(
          "services: {web: {image: nginx, hostname: hunter2}}",
          new TreeMap<>(Map.of(new ContentHashedName("a-1"), OBJECT)),
          new TreeMap<>(Map.of(new ContentHashedName("b-2"), OBJECT)));

  private static final PrivateKeyPem KEY =
      new PrivateKeyPem("-----BEGIN PRIVATE KEY-----\nhunter4\n");
  private static final CertificateBundle BUNDLE =
      new CertificateBundle(
          new TreeMap<>(
              Map.of(
                  new CertificateDomain("*.example.org"),
                  new TlsCertificate("-----BEGIN CERTIFICATE-----\nx\n", KEY))),
          new TreeMap<>(
              Map.of(new ChallengeToken("a-token-that-is-long-enough"), "key-authorization")));

  private static byte[] bytes(String json) {
    return json.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void roundTripsWithAndWithoutToken() {
    assertRoundTrips(StepPayload.of(SECRET));
    assertRoundTrips(StepPayload.NONE);
    JsonCodec<SwarmJoinTokenMessage> codec = JsonCodec.of(SwarmJoinTokenMessage.class);
    assertEquals(SECRET, codec.read(codec.write(SECRET)));
  }

  @Test
  void roundTripsWithStack() {
    assertRoundTrips(StepPayload.of(STACK));
  }

  @Test
  void roundTripsWithCertificates() {
    assertRoundTrips(StepPayload.of(BUNDLE));
  }

  private static void assertRoundTrips(StepPayload payload) {
    assertEquals(
        new StepEnvelope(REQUEST, payload),
        AgentMessageCodec.readEnvelope(AgentMessageCodec.write(REQUEST, payload)));
  }

  @Test
  void decodesUnknownStepAsUnsupported() {
    StepEnvelope envelope =
        AgentMessageCodec.readEnvelope(
            bytes(
                "{\"request\":{\"fence\":{\"epoch\":1,\"term\":2,\"revision\":3},\"step\":{\"kind\":\"fly\"}}}"));
    assertEquals(new StepRequest.Unsupported(FENCE, "fly"), envelope.request());
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "{}", "{\"request\":1}", "{\"token\":\"x\"}", "null"})
  void rejectsMalformedEnvelope(String json) {
    assertThrows(DecodeException.class, () -> AgentMessageCodec.readEnvelope(bytes(json)));
  }

  @Test
  void toStringHidesPayload() {
    assertFalse(
        new StepEnvelope(REQUEST, StepPayload.of(SECRET)).toString().contains(SECRET.value()));
    String text = new StepEnvelope(REQUEST, StepPayload.of(STACK)).toString();
    assertFalse(new StepEnvelope(REQUEST, StepPayload.of(BUNDLE)).toString().contains("hunter4"));
    assertFalse(text.contains("hunter2") || text.contains(OBJECT.content()), text);
  }

  @Test
  void observeResponseRoundTrips() {
    ObserveResponse response =
        new ObserveResponse(
            "abc",
            Optional.of(FENCE),
            Optional.of("signature"),
            Optional.of(new Fence(1, 2, 2)),
            new Observation.Unreachable("timed out", Duration.ZERO));
    assertEquals(
        response, AgentMessageCodec.readObserveResponse(AgentMessageCodec.write(response)));
  }

  @Test
  void readsFenceOfUnsupportedObservation() {
    ObserveResponse response =
        AgentMessageCodec.readObserveResponse(
            bytes(
                "{\"hash\":\"a\",\"fence\":{\"epoch\":1,\"term\":2,\"revision\":3},\"observation\":{\"kind\":\"future-kind\"}}"));
    assertEquals(Optional.of(FENCE), response.fence());
    assertInstanceOf(Observation.Unreachable.class, response.observation());
  }
}
