package org.personalcontainers.core.json;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.StepResult;

/**
 * Encodes and decodes the messages between managers and agents. The reader can be an older or newer
 * version than the writer. The read methods throw only {@link DecodeException}, whatever the input
 * is. This class is thread-safe.
 */
public final class AgentProtocol {
  /** Each codec is created on first use, because few processes need all of them. */
  private static final class Observations {
    static final TypeCodec CODEC = new CodecFactory().of(Observation.class);
  }

  private static final class Requests {
    static final TypeCodec CODEC = new CodecFactory().of(StepRequest.Known.class);
    static final TypeCodec FENCE = new CodecFactory().of(Fence.class);
  }

  private static final class Results {
    static final TypeCodec CODEC = new CodecFactory().of(StepResult.class);
  }

  private static final class Ledgers {
    static final TypeCodec CODEC = CodecFactory.forStoredState().of(Ledger.class);
  }

  private static final class Specs {
    static final TypeCodec CODEC = new CodecFactory().of(ClusterSpec.class);
  }

  private static final class Responses {
    static final TypeCodec CODEC = new CodecFactory().of(ObserveResponse.class);
  }

  private static final class Secrets {
    static final TypeCodec CODEC = new CodecFactory().of(SwarmJoinTokenMessage.class);
  }

  private static final class Stacks {
    static final TypeCodec CODEC = new CodecFactory().of(RenderedStack.class);
  }

  private static final class Bundles {
    static final TypeCodec CODEC = new CodecFactory().of(CertificateBundle.class);
  }

  private static final class Storage {
    static final TypeCodec CODEC = new CodecFactory().of(StorageCertificates.class);
  }

  private static final class Registries {
    static final TypeCodec CODEC = new CodecFactory().of(RegistryRequest.ApplyCredentials.class);
  }

  private static final String STORAGE = "storage";
  private static final String REGISTRIES = "registries";
  private static final String TOKEN = "token";
  private static final String STACK = "stack";
  private static final String CERTIFICATES = "certificates";

  private AgentProtocol() {}

  public static byte[] write(Observation observation) {
    return bytes(Observations.CODEC.write(observation));
  }

  public static byte[] write(StepRequest.Known request) {
    return bytes(Requests.CODEC.write(request));
  }

  public static byte[] write(StepResult result) {
    return bytes(Results.CODEC.write(result));
  }

  public static byte[] write(Ledger ledger) {
    return bytes(Ledgers.CODEC.write(ledger));
  }

  public static byte[] write(ClusterSpec spec) {
    return bytes(Specs.CODEC.write(spec));
  }

  public static byte[] write(ObserveResponse response) {
    return bytes(Responses.CODEC.write(response));
  }

  public static byte[] write(SwarmJoinTokenMessage secret) {
    return bytes(Secrets.CODEC.write(secret));
  }

  public static byte[] write(StepRequest.Known request, StepPayload payload) {
    SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
    fields.put("request", Requests.CODEC.write(request));
    payload.token().ifPresent(secret -> fields.put(TOKEN, Secrets.CODEC.write(secret)));
    payload.stack().ifPresent(stack -> fields.put(STACK, Stacks.CODEC.write(stack)));
    payload
        .certificates()
        .ifPresent(certificates -> fields.put(CERTIFICATES, Bundles.CODEC.write(certificates)));
    payload.storage().ifPresent(storage -> fields.put(STORAGE, Storage.CODEC.write(storage)));
    if (!payload.registries().isEmpty()) {
      fields.put(
          REGISTRIES,
          Registries.CODEC.write(new RegistryRequest.ApplyCredentials(payload.registries())));
    }
    return bytes(new JsonValue.Fields(fields));
  }

  /**
   * Decodes an observation. Facts in an unsupported format become unknown. A node that runs an
   * unsupported step is reported as unreachable, because the step's locks are unknown.
   */
  public static Observation readObservation(byte[] utf8) {
    JsonValue json = JsonText.parse(utf8, JsonLimits.CLUSTER);
    try {
      return (Observation) read(Observations.CODEC, json);
    } catch (UnknownVariantException e) {
      return newerAgent(e);
    }
  }

  /** Decodes a response like {@link #readObservation}. The fence is always read. */
  public static ObserveResponse readObserveResponse(byte[] utf8) {
    JsonValue json = JsonText.parse(utf8, JsonLimits.OBSERVATION);
    try {
      return (ObserveResponse) read(Responses.CODEC, json);
    } catch (UnknownVariantException e) {
      var fields = ((JsonValue.Fields) json).fields();
      return new ObserveResponse(
          "",
          optionalField(fields, "fence").map(AgentProtocol::fence),
          optionalField(fields, "signature").flatMap(AgentProtocol::text),
          newerAgent(e));
    }
  }

  private static Observation newerAgent(UnknownVariantException unknown) {
    return new Observation.Unreachable(
        "the agent is newer than this manager: " + unknown.getMessage(), Duration.ZERO);
  }

  public static SwarmJoinTokenMessage readSecret(byte[] utf8) {
    return (SwarmJoinTokenMessage) read(Secrets.CODEC, JsonText.parse(utf8, JsonLimits.MESSAGE));
  }

  public static StepEnvelope readEnvelope(byte[] utf8) {
    JsonValue json = JsonText.parse(utf8, JsonLimits.MESSAGE);
    if (!(json instanceof JsonValue.Fields(var fields))) {
      throw TypeCodec.typeMismatch("an object", json).withPathPrefix("$");
    }
    StepPayload payload =
        new StepPayload(
            optionalField(fields, TOKEN)
                .map(token -> (SwarmJoinTokenMessage) read(Secrets.CODEC, token)),
            optionalField(fields, STACK).map(stack -> (RenderedStack) read(Stacks.CODEC, stack)),
            optionalField(fields, CERTIFICATES)
                .map(certificates -> (CertificateBundle) read(Bundles.CODEC, certificates)),
            optionalField(fields, REGISTRIES)
                .map(all -> (RegistryRequest.ApplyCredentials) read(Registries.CODEC, all))
                .map(RegistryRequest.ApplyCredentials::credentials)
                .orElse(List.of()),
            optionalField(fields, STORAGE)
                .map(storage -> (StorageCertificates) read(Storage.CODEC, storage)));
    return new StepEnvelope(request(fields.getOrDefault("request", new JsonValue.Null())), payload);
  }

  private static Optional<JsonValue> optionalField(
      SequencedMap<String, JsonValue> fields, String name) {
    return Optional.ofNullable(fields.get(name)).filter(json -> !(json instanceof JsonValue.Null));
  }

  public static StepRequest readRequest(byte[] utf8) {
    return request(JsonText.parse(utf8, JsonLimits.MESSAGE));
  }

  private static StepRequest request(JsonValue json) {
    try {
      return (StepRequest) read(Requests.CODEC, json);
    } catch (UnknownVariantException e) {
      return unsupported(json);
    }
  }

  private static StepRequest unsupported(JsonValue json) {
    var fields = ((JsonValue.Fields) json).fields();
    JsonValue fence = fields.getOrDefault("fence", new JsonValue.Null());
    JsonValue step = fields.getOrDefault("step", new JsonValue.Null());
    return new StepRequest.Unsupported(fence(fence), SealedTypeCodec.kind(step));
  }

  private static Optional<String> text(JsonValue json) {
    return json instanceof JsonValue.Text(String text) ? Optional.of(text) : Optional.empty();
  }

  private static Fence fence(JsonValue json) {
    return (Fence) read(Requests.FENCE, json);
  }

  /**
   * Decodes a step result. An unsupported result becomes a retry, so the next pass observes the
   * node again.
   */
  public static StepResult readResult(byte[] utf8) {
    JsonValue json = JsonText.parse(utf8, JsonLimits.MESSAGE);
    try {
      return (StepResult) read(Results.CODEC, json);
    } catch (UnknownVariantException e) {
      return new StepResult.Retry("the agent is newer than this manager: " + e.getMessage());
    }
  }

  /**
   * Decodes a ledger. An unsupported format is an error, because a partial ledger is worse than
   * none.
   */
  public static Ledger readLedger(byte[] utf8) {
    return (Ledger) read(Ledgers.CODEC, JsonText.parse(utf8, JsonLimits.CLUSTER));
  }

  public static ClusterSpec readSpec(byte[] utf8) {
    return (ClusterSpec) read(Specs.CODEC, JsonText.parse(utf8, JsonLimits.CLUSTER));
  }

  private static Object read(TypeCodec codec, JsonValue json) {
    try {
      return codec.read(json);
    } catch (DecodeException e) {
      throw e.withPathPrefix("$");
    }
  }

  private static byte[] bytes(JsonValue json) {
    return JsonText.compact(json).getBytes(StandardCharsets.UTF_8);
  }
}
