package org.personalcontainers.core.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Codecs for lists, sets, maps and optional values. */
final class CollectionCodecs {
  private CollectionCodecs() {}

  /**
   * Encodes a collection as an array.
   *
   * @param collector creates the collection, and checks for duplicates if required
   */
  record ArrayCodec(TypeCodec element, Function<List<Object>, Object> collector)
      implements TypeCodec {
    static ArrayCodec list(TypeCodec element) {
      return new ArrayCodec(element, List::copyOf);
    }

    static ArrayCodec set(TypeCodec element) {
      return new ArrayCodec(element, CollectionCodecs::set);
    }

    @Override
    public JsonValue write(Object value) {
      List<JsonValue> items = new ArrayList<>();
      for (Object each : (Collection<?>) value) {
        items.add(element.write(each));
      }
      return new JsonValue.Items(items);
    }

    @Override
    public Object read(JsonValue json) {
      if (!(json instanceof JsonValue.Items(List<JsonValue> items))) {
        throw TypeCodec.typeMismatch("an array", json);
      }
      List<Object> values = new ArrayList<>(items.size());
      for (JsonValue item : items) {
        try {
          values.add(element.read(item));
        } catch (DecodeException e) {
          throw e.withPathPrefix("[" + values.size() + "]");
        }
      }
      return collector.apply(values);
    }
  }

  private static Object set(List<Object> values) {
    TreeSet<Object> set = new TreeSet<>(values);
    if (set.size() < values.size()) {
      throw new DecodeException("", "duplicate element");
    }
    return set;
  }

  /** Encodes a map as an object. Numeric keys are written as strings. */
  record MapCodec(TypeCodec key, TypeCodec value) implements TypeCodec {
    @Override
    public JsonValue write(Object map) {
      SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
      for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
        fields.put(name(key.write(entry.getKey())), value.write(entry.getValue()));
      }
      return new JsonValue.Fields(fields);
    }

    private static String name(JsonValue key) {
      return switch (key) {
        case JsonValue.Text(String text) -> text;
        case JsonValue.Int(long number) -> Long.toString(number);
        case JsonValue.Decimal _,
            JsonValue.Bool _,
            JsonValue.Null _,
            JsonValue.Items _,
            JsonValue.Fields _ ->
            throw TypeCodec.typeMismatch("a key", key);
      };
    }

    @Override
    public Object read(JsonValue json) {
      if (!(json instanceof JsonValue.Fields(var fields))) {
        throw TypeCodec.typeMismatch("an object", json);
      }
      TreeMap<Object, Object> map = new TreeMap<>();
      for (Map.Entry<String, JsonValue> field : fields.entrySet()) {
        try {
          put(map, field);
        } catch (DecodeException e) {
          throw e.withPathPrefix("." + RecordCodec.truncate(field.getKey()));
        }
      }
      return map;
    }

    private void put(TreeMap<Object, Object> map, Map.Entry<String, JsonValue> field) {
      Object decodedKey = key.read(key(field.getKey()));
      if (map.put(decodedKey, value.read(field.getValue())) != null) {
        throw new DecodeException("", "duplicate key with a different spelling");
      }
    }

    private JsonValue key(String name) {
      return key.equals(ScalarCodecs.INT) ? number(name) : new JsonValue.Text(name);
    }

    private static JsonValue number(String name) {
      try {
        return new JsonValue.Int(Integer.parseInt(name));
      } catch (NumberFormatException e) {
        throw new DecodeException("", "the key is not an integer");
      }
    }
  }

  /** Encodes the value, or null if it is absent. */
  record OptionalCodec(TypeCodec value) implements TypeCodec {
    @Override
    public JsonValue write(Object optional) {
      return ((Optional<?>) optional).map(value::write).orElseGet(JsonValue.Null::new);
    }

    @Override
    public Object read(JsonValue json) {
      return json instanceof JsonValue.Null ? Optional.empty() : Optional.of(value.read(json));
    }

    @Override
    public Optional<Object> whenMissing() {
      return Optional.of(Optional.empty());
    }
  }
}
