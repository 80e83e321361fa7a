package org.personalcontainers.core.json;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.image.RegistryRequest.ApplyCredentials;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.StepResult;

/**
 * Encodes and decodes the messages between managers and agents. The reader can be an older or newer
 * version than the writer. The read methods throw only {@link DecodeException}, whatever the input
 * is. This class is thread-safe.
 */
public final class AgentMessageCodec {
  private static final String STORAGE = "storage";
  private static final String IMAGES = "images";
  private static final String REGISTRIES = "registries";
  private static final String REPOSITORY = "repository";
  private static final String DIRTY_SHARDS = "dirtyShards";
  private static final String SHARE_PASSWORD = "sharePassword";
  private static final String TOKEN = "token";
  private static final String STACK = "stack";
  private static final String CERTIFICATES = "certificates";

  private AgentMessageCodec() {}

  public static byte[] write(Observation observation) {
    return bytes(tree(Observation.class, observation));
  }

  public static byte[] write(StepRequest.Known request) {
    return bytes(tree(StepRequest.Known.class, request));
  }

  public static byte[] write(StepResult result) {
    return bytes(tree(StepResult.class, result));
  }

  public static byte[] write(ObserveResponse response) {
    return bytes(tree(ObserveResponse.class, response));
  }

  public static byte[] write(StepRequest.Known request, StepPayload payload) {
    SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
    fields.put("request", tree(StepRequest.Known.class, request));
    payload
        .token()
        .ifPresent(secret -> fields.put(TOKEN, tree(SwarmJoinTokenMessage.class, secret)));
    payload.stack().ifPresent(stack -> fields.put(STACK, tree(RenderedStack.class, stack)));
    payload
        .certificates()
        .ifPresent(
            certificates -> fields.put(CERTIFICATES, tree(CertificateBundle.class, certificates)));
    payload
        .storage()
        .ifPresent(storage -> fields.put(STORAGE, tree(StorageCertificates.class, storage)));
    payload
        .repository()
        .ifPresent(access -> fields.put(REPOSITORY, tree(RepositoryAccess.class, access)));
    payload
        .dirtyShards()
        .ifPresent(shards -> fields.put(DIRTY_SHARDS, tree(DirtyShards.class, shards)));
    payload
        .sharePassword()
        .ifPresent(password -> fields.put(SHARE_PASSWORD, tree(SharePassword.class, password)));
    payload.images().ifPresent(images -> fields.put(IMAGES, tree(StackImages.class, images)));
    if (!payload.registries().isEmpty()) {
      fields.put(
          REGISTRIES, tree(ApplyCredentials.class, new ApplyCredentials(payload.registries())));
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
      return read(Observation.class, json);
    } catch (UnknownVariantException e) {
      return newerAgent(e);
    }
  }

  /** Decodes a response like {@link #readObservation}. The fence is always read. */
  public static ObserveResponse readObserveResponse(byte[] utf8) {
    JsonValue json = JsonText.parse(utf8, JsonLimits.OBSERVATION);
    try {
      return read(ObserveResponse.class, json);
    } catch (UnknownVariantException e) {
      var fields = ((JsonValue.Fields) json).fields();
      return new ObserveResponse(
          "",
          optionalField(fields, "fence").map(AgentMessageCodec::fence),
          optionalField(fields, "signature").flatMap(AgentMessageCodec::text),
          newerAgent(e));
    }
  }

  private static Observation newerAgent(UnknownVariantException unknown) {
    return new Observation.Unreachable(
        "the agent is newer than this manager: " + unknown.getMessage(), Duration.ZERO);
  }

  public static StepEnvelope readEnvelope(byte[] utf8) {
    JsonValue json = JsonText.parse(utf8, JsonLimits.MESSAGE);
    if (!(json instanceof JsonValue.Fields(var fields))) {
      throw TypeCodec.typeMismatch("an object", json).withPathPrefix("$");
    }
    StepPayload payload =
        new StepPayload(
            optionalField(fields, TOKEN).map(token -> read(SwarmJoinTokenMessage.class, token)),
            optionalField(fields, STACK).map(stack -> read(RenderedStack.class, stack)),
            optionalField(fields, CERTIFICATES)
                .map(certificates -> read(CertificateBundle.class, certificates)),
            optionalField(fields, REGISTRIES)
                .map(all -> read(ApplyCredentials.class, all))
                .map(ApplyCredentials::credentials)
                .orElse(List.of()),
            optionalField(fields, STORAGE).map(storage -> read(StorageCertificates.class, storage)),
            optionalField(fields, REPOSITORY).map(access -> read(RepositoryAccess.class, access)),
            optionalField(fields, DIRTY_SHARDS).map(shards -> read(DirtyShards.class, shards)),
            optionalField(fields, SHARE_PASSWORD).map(it -> read(SharePassword.class, it)),
            optionalField(fields, IMAGES).map(it -> read(StackImages.class, it)));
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
      return read(StepRequest.Known.class, json);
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
    return read(Fence.class, json);
  }

  /**
   * Decodes a step result. An unsupported result becomes a retry, so the next pass observes the
   * node again.
   */
  public static StepResult readResult(byte[] utf8) {
    JsonValue json = JsonText.parse(utf8, JsonLimits.MESSAGE);
    try {
      return read(StepResult.class, json);
    } catch (UnknownVariantException e) {
      return new StepResult.Retry("the agent is newer than this manager: " + e.getMessage());
    }
  }

  private static <T> T read(Class<T> type, JsonValue json) {
    try {
      return type.cast(JsonCodec.messageCodec(type).read(json));
    } catch (DecodeException e) {
      throw e.withPathPrefix("$");
    }
  }

  private static JsonValue tree(Class<?> type, Object value) {
    return JsonCodec.messageCodec(type).write(value);
  }

  private static byte[] bytes(JsonValue json) {
    return JsonText.compact(json).getBytes(StandardCharsets.UTF_8);
  }
}
