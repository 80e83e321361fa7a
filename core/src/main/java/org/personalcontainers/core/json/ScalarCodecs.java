package org.personalcontainers.core.json;

import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.value.Subnet;

/** Codecs for strings, numbers, booleans and enums. */
final class ScalarCodecs {
  static final TypeCodec TEXT = new TextCodec("a string", text -> text, Object::toString);

  static final TypeCodec DURATION =
      new TextCodec("a duration such as PT2S", Duration::parse, Object::toString);

  static final TypeCodec INSTANT =
      new TextCodec("an instant such as 2026-01-31T12:00:00Z", Instant::parse, Object::toString);

  static final TypeCodec SUBNET =
      new TextCodec("a subnet such as 10.0.0.0/8", Subnet::parse, Object::toString);

  static final TypeCodec URI_TEXT = new TextCodec("a URI", URI::create, Object::toString);

  static final TypeCodec LONG = new LongCodec();
  static final TypeCodec INT = new IntCodec();
  static final TypeCodec BOOLEAN = new BooleanCodec();

  private ScalarCodecs() {}

  /** Encodes a value as a string. The reader throws an exception if the string is invalid. */
  record TextCodec(
      String expected, Function<String, Object> reader, Function<Object, String> writer)
      implements TypeCodec {
    @Override
    public JsonValue write(Object value) {
      return new JsonValue.Text(writer.apply(value));
    }

    @Override
    public Object read(JsonValue json) {
      if (!(json instanceof JsonValue.Text(String text))) {
        throw TypeCodec.typeMismatch(expected, json);
      }
      try {
        return reader.apply(text);
      } catch (IllegalArgumentException | DateTimeException e) {
        throw new DecodeException("", "not " + expected + ": " + e.getMessage());
      }
    }
  }

  private record LongCodec() implements TypeCodec {
    @Override
    public JsonValue write(Object value) {
      return new JsonValue.Int((Long) value);
    }

    @Override
    public Object read(JsonValue json) {
      return readLong(json);
    }
  }

  private record IntCodec() implements TypeCodec {
    @Override
    public JsonValue write(Object value) {
      return new JsonValue.Int((Integer) value);
    }

    @Override
    public Object read(JsonValue json) {
      long number = readLong(json);
      if (number != (int) number) {
        throw new DecodeException("", "the number is too large");
      }
      return (int) number;
    }
  }

  private static long readLong(JsonValue json) {
    if (json instanceof JsonValue.Int(long number)) {
      return number;
    }
    throw TypeCodec.typeMismatch("an integer", json);
  }

  private record BooleanCodec() implements TypeCodec {
    @Override
    public JsonValue write(Object value) {
      return new JsonValue.Bool((Boolean) value);
    }

    @Override
    public Object read(JsonValue json) {
      if (json instanceof JsonValue.Bool(boolean bool)) {
        return bool;
      }
      throw TypeCodec.typeMismatch("a boolean", json);
    }
  }

  /** Encodes an enum constant in kebab case. */
  record EnumCodec(Map<String, Object> constants) implements TypeCodec {
    static EnumCodec of(Class<?> type) {
      Map<String, Object> constants = new LinkedHashMap<>();
      for (Object constant : type.getEnumConstants()) {
        constants.put(jsonName((Enum<?>) constant), constant);
      }
      return new EnumCodec(constants);
    }

    private static String jsonName(Enum<?> constant) {
      return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public JsonValue write(Object value) {
      return new JsonValue.Text(jsonName((Enum<?>) value));
    }

    @Override
    public Object read(JsonValue json) {
      if (!(json instanceof JsonValue.Text(String text))) {
        throw TypeCodec.typeMismatch("one of " + constants.keySet(), json);
      }
      return Optional.ofNullable(constants.get(text))
          .orElseThrow(
              () -> new UnknownVariantException("", text + " is not one of " + constants.keySet()));
    }
  }
}
