package org.personalcontainers.core.json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** A JSON value. */
public sealed interface JsonValue {
  /** Converts maps, lists, strings, numbers and booleans. Maps keep their iteration order. */
  static JsonValue of(@Nullable Object value) {
    return switch (value) {
      case null -> new Null();
      case JsonValue json -> json;
      case String text -> new Text(text);
      case Boolean bool -> new Bool(bool);
      case Integer number -> new Int(number);
      case Long number -> new Int(number);
      case Number number -> new Decimal(number.toString());
      case List<?> items -> new Items(items.stream().map(JsonValue::of).toList());
      case Map<?, ?> map -> {
        SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
        map.forEach((key, field) -> fields.put(key.toString(), of(field)));
        yield new Fields(fields);
      }
      default -> throw new IllegalArgumentException("no JSON form for " + value.getClass());
    };
  }

  record Text(String value) implements JsonValue {}

  record Int(long value) implements JsonValue {}

  /** A number that does not fit a long. This version writes none, but a newer one might. */
  record Decimal(String number) implements JsonValue {}

  record Bool(boolean value) implements JsonValue {}

  record Null() implements JsonValue {}

  record Items(List<JsonValue> items) implements JsonValue {}

  record Fields(SequencedMap<String, JsonValue> fields) implements JsonValue {}
}
