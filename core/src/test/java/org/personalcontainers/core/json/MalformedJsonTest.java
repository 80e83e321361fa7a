package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.SequencedMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.ClusterSpec;

/** Any input is either decoded or rejected with a location, within the limits. */
class MalformedJsonTest {
  private static final CodecFactory CODECS = new CodecFactory();
  private static final JsonLimits SMALL = new JsonLimits(1000, 4, 20);
  private static final List<JsonValue> REPLACEMENT_VALUES =
      List.of(
          new JsonValue.Null(),
          new JsonValue.Bool(true),
          new JsonValue.Int(Long.MIN_VALUE),
          new JsonValue.Decimal("1e9"),
          new JsonValue.Text(""),
          new JsonValue.Text("P99999999999999999999D"),
          new JsonValue.Items(List.of()),
          new JsonValue.Fields(new LinkedHashMap<>()));

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "{",
        "[",
        "[1",
        "[1,",
        "[1 2]",
        "[,]",
        "[1,]",
        "{\"a\"}",
        "{\"a\":}",
        "{\"a\":1,}",
        "{a:1}",
        "{1:1}",
        "{'a':1}",
        "{\"a\":1}x",
        "1 2",
        "01",
        "-",
        "+1",
        ".5",
        "1.",
        "1e",
        "0x1",
        "NaN",
        "tru",
        "nul",
        "\"a",
        "\"\\",
        "\"\\x\"",
        "\"\\u12\"",
        "\"\\u12g4\"",
        "\"a\nb\"",
        "\ufeff1",
        "\"\\u٠٠٠٠\"",
        "\"\\u\u0130\u0130\u0130\u0130\"",
        "// a\n1",
        "True"
      })
  void rejectsInvalidJson(String text) {
    assertThrows(DecodeException.class, () -> JsonText.parse(utf8(text), SMALL));
  }

  @Test
  void rejectsDuplicateKey() {
    DecodeException error =
        assertThrows(
            DecodeException.class, () -> JsonText.parse(utf8("{\"a\":1,\"b\":2,\"a\":1}"), SMALL));
    assertEquals("character 14: duplicate key", error.getMessage());
  }

  @Test
  void rejectsInvalidUtf8() {
    byte[] bytes = {'"', (byte) 0xc3, '"'};
    assertThrows(DecodeException.class, () -> JsonText.parse(bytes, SMALL));
  }

  @Test
  void enforcesDepthSizeAndValueLimits() {
    JsonText.parse(utf8("[[[[]]]]"), SMALL);
    assertThrows(DecodeException.class, () -> JsonText.parse(utf8("[[[[[]]]]]"), SMALL));
    JsonText.parse(utf8("\"" + "x".repeat(998) + "\""), SMALL);
    assertThrows(
        DecodeException.class, () -> JsonText.parse(utf8("\"" + "x".repeat(999) + "\""), SMALL));
    JsonText.parse(utf8("[1" + ",1".repeat(18) + "]"), SMALL);
    assertThrows(
        DecodeException.class, () -> JsonText.parse(utf8("[1" + ",1".repeat(19) + "]"), SMALL));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[", "{\"a\":", "[[],", "[", "\"\\", "1", "{\"a\":{\"b\":["})
  void rejectsLargeMalformedInput(String piece) {
    byte[] large = utf8(piece.repeat((1 << 20) / piece.length()));
    assertThrows(DecodeException.class, () -> AgentMessageCodec.readRequest(large));
    assertThrows(DecodeException.class, () -> AgentMessageCodec.readObservation(large));
  }

  @Test
  void truncatesInputInErrorMessage() {
    String step =
        "{\"kind\":\"write-hosts\",\"node\":\"" + "x".repeat(100_000) + "\",\"hosts\":{}}";
    String fence = "\"fence\":{\"epoch\":1,\"term\":2,\"revision\":3}";
    DecodeException error =
        assertThrows(
            DecodeException.class,
            () -> AgentMessageCodec.readRequest(utf8("{" + fence + ",\"step\":" + step + "}")));
    assertEquals("$.step.node", error.location());
    assertTrue(error.toString().length() < 500);
  }

  @Property(tries = 100)
  void rejectsTruncatedInput(@ForAll long seed) {
    byte[] complete =
        AgentMessageCodec.write((Observation) ValueGenerator.edgeCases(seed).of(Observation.class));
    int length = new Random(seed).nextInt(complete.length);
    assertThrows(
        DecodeException.class,
        () -> AgentMessageCodec.readObservation(Arrays.copyOf(complete, length)));
  }

  @Property(tries = 300)
  void decodesOrRejectsRandomBytes(@ForAll byte[] bytes) {
    decodeOrReject(bytes);
  }

  @Property(tries = 300)
  void decodesOrRejectsCorruptedInput(@ForAll long seed) {
    Random random = new Random(seed);
    byte[] bytes =
        AgentMessageCodec.write(
            (StepRequest.Known) ValueGenerator.edgeCases(seed).of(StepRequest.Known.class));
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(128);
    }
    decodeOrReject(bytes);
  }

  /** The input is well-formed JSON with some values replaced by others of the wrong type. */
  @Property(tries = 300)
  void decodesOrRejectsMistypedValues(@ForAll long seed) {
    Random random = new Random(seed);
    for (Class<?> message : SerializedTypes.MESSAGES) {
      JsonValue json = CODECS.of(message).write(ValueGenerator.edgeCases(seed).of(message));
      decodeOrReject(utf8(JsonText.compact(withRandomValues(json, random))));
    }
  }

  private static JsonValue withRandomValues(JsonValue json, Random random) {
    if (random.nextInt(20) == 0) {
      return REPLACEMENT_VALUES.get(random.nextInt(REPLACEMENT_VALUES.size()));
    }
    return switch (json) {
      case JsonValue.Items(var items) ->
          new JsonValue.Items(items.stream().map(item -> withRandomValues(item, random)).toList());
      case JsonValue.Fields(var fields) -> {
        SequencedMap<String, JsonValue> mixed = new LinkedHashMap<>();
        fields.forEach((name, value) -> mixed.put(name, withRandomValues(value, random)));
        yield new JsonValue.Fields(mixed);
      }
      case JsonValue.Text text -> text;
      case JsonValue.Int integer -> integer;
      case JsonValue.Decimal other -> other;
      case JsonValue.Bool bool -> bool;
      case JsonValue.Null nullValue -> nullValue;
    };
  }

  private static void decodeOrReject(byte[] bytes) {
    List<Runnable> readers =
        List.of(
            () -> AgentMessageCodec.readObservation(bytes),
            () -> AgentMessageCodec.readObserveResponse(bytes),
            () -> JsonCodec.of(SwarmJoinTokenMessage.class).read(bytes),
            () -> AgentMessageCodec.readEnvelope(bytes),
            () -> AgentMessageCodec.readRequest(bytes),
            () -> AgentMessageCodec.readResult(bytes),
            () -> JsonCodec.stored(Ledger.class).read(bytes),
            () -> JsonCodec.stored(ClusterSpec.class).read(bytes));
    for (Runnable reader : readers) {
      try {
        reader.run();
      } catch (DecodeException error) {
        assertTrue(!error.location().isEmpty());
      }
    }
  }
}
