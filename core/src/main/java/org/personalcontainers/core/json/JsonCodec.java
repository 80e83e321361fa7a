package org.personalcontainers.core.json;

import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes one type as JSON, with strict parsing and size limits. Supports public,
 * non-recursive records and sealed hierarchies of records whose components are strings, numbers,
 * enums, names, times, lists, sorted sets, sorted maps, optionals or other such records. Creating a
 * codec for any other type fails. Unknown fields are ignored, so a newer version can add fields.
 * This class is thread-safe.
 */
public final class JsonCodec<T> {
  /** Reflection is slow, so the codec of each type is created once, on first use. */
  private static final ClassValue<TypeCodec> MESSAGE_CODECS =
      new ClassValue<>() {
        @Override
        protected TypeCodec computeValue(Class<?> type) {
          return new CodecFactory().of(type);
        }
      };

  private final Class<T> type;
  private final TypeCodec codec;
  private final JsonLimits limits;

  private JsonCodec(Class<T> type, JsonLimits limits, TypeCodec codec) {
    this.type = type;
    this.codec = codec;
    this.limits = limits;
  }

  /** Returns a codec for messages of up to 1 MiB. */
  public static <T> JsonCodec<T> of(Class<T> type) {
    return new JsonCodec<>(type, JsonLimits.MESSAGE, MESSAGE_CODECS.get(type));
  }

  /** Returns a codec for cluster state or node status of up to 8 MiB. */
  public static <T> JsonCodec<T> large(Class<T> type) {
    return new JsonCodec<>(type, JsonLimits.CLUSTER, MESSAGE_CODECS.get(type));
  }

  /** Returns a codec for documents and state files. */
  public static <T> JsonCodec<T> stored(Class<T> type) {
    return large(type);
  }

  static TypeCodec messageCodec(Class<?> type) {
    return MESSAGE_CODECS.get(type);
  }

  /** Encodes a value. Equal values produce identical bytes. */
  public byte[] write(T value) {
    return JsonText.compact(codec.write(value)).getBytes(StandardCharsets.UTF_8);
  }

  /** Encodes a value as indented JSON. */
  public String writePretty(T value) {
    return JsonText.pretty(codec.write(value));
  }

  /** Encodes a value as a tree, for conversion to another format. */
  public JsonValue toTree(T value) {
    return codec.write(value);
  }

  /** Decodes a value. Throws only {@link DecodeException}, whatever the input is. */
  public T read(byte[] utf8) {
    JsonValue json = JsonText.parse(utf8, limits);
    try {
      return type.cast(codec.read(json));
    } catch (DecodeException e) {
      throw e.withPathPrefix("$");
    }
  }
}
