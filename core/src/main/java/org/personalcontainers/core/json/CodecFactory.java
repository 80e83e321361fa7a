package org.personalcontainers.core.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.core.value.Subnet;

/**
 * Derives JSON codecs from record declarations by reflection. Creating a codec fails if a component
 * has an unsupported type. A test creates the codecs of all serialized types.
 */
final class CodecFactory {
  private final Map<Type, TypeCodec> cache = new HashMap<>();

  TypeCodec of(Type type) {
    TypeCodec cached = cache.get(type);
    if (cached != null) {
      return cached;
    }
    TypeCodec codec =
        type instanceof ParameterizedType generic ? ofGeneric(generic) : ofClass(type);
    cache.put(type, codec);
    return codec;
  }

  private TypeCodec ofGeneric(ParameterizedType type) {
    List<TypeCodec> arguments = Arrays.stream(type.getActualTypeArguments()).map(this::of).toList();
    Type raw = type.getRawType();
    if (raw == Fact.class) {
      return new FactCodec(arguments.get(0));
    } else if (raw == Optional.class) {
      return new CollectionCodecs.OptionalCodec(arguments.get(0));
    } else if (raw == List.class) {
      return CollectionCodecs.ArrayCodec.list(arguments.get(0));
    } else if (raw == SortedSet.class) {
      return CollectionCodecs.ArrayCodec.set(arguments.get(0));
    } else if (raw == SortedMap.class) {
      return new CollectionCodecs.MapCodec(arguments.get(0), arguments.get(1));
    }
    throw unsupported(type);
  }

  private TypeCodec ofClass(Type type) {
    if (type == String.class) {
      return ScalarCodecs.TEXT;
    } else if (type == long.class || type == Long.class) {
      return ScalarCodecs.LONG;
    } else if (type == int.class || type == Integer.class) {
      return ScalarCodecs.INT;
    } else if (type == boolean.class || type == Boolean.class) {
      return ScalarCodecs.BOOLEAN;
    } else if (type == Duration.class) {
      return ScalarCodecs.DURATION;
    } else if (type == Instant.class) {
      return ScalarCodecs.INSTANT;
    } else if (type == Subnet.class) {
      return ScalarCodecs.SUBNET;
    } else if (type == URI.class) {
      return ScalarCodecs.URI_TEXT;
    }
    return type instanceof Class<?> clazz ? ofDeclaredType(clazz) : ofUnsupported(type);
  }

  private TypeCodec ofDeclaredType(Class<?> type) {
    if (type.isEnum()) {
      return ScalarCodecs.EnumCodec.of(type);
    } else if (type.isSealed()) {
      return ofSealed(type);
    } else if (type.isRecord()) {
      return ofRecord(type);
    }
    return ofUnsupported(type);
  }

  private TypeCodec ofRecord(Class<?> type) {
    RecordCodec codec = record(type);
    boolean isWrapper =
        codec.parts().size() == 1
            && codec.parts().getFirst().name().equals("value")
            && codec.parts().getFirst().codec().equals(ScalarCodecs.TEXT);
    return isWrapper ? new StringWrapperCodec(codec) : codec;
  }

  private RecordCodec record(Class<?> type) {
    List<RecordCodec.Part> parts = new ArrayList<>();
    List<Class<?>> types = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      types.add(component.getType());
      TypeCodec codec = of(component.getGenericType());
      parts.add(
          new RecordCodec.Part(
              component.getName(), component.getAccessor(), codec, whenMissing(component, codec)));
    }
    try {
      return new RecordCodec(
          type.getConstructor(types.toArray(Class<?>[]::new)), List.copyOf(parts));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " must be public to be serialized", e);
    }
  }

  private Optional<Object> whenMissing(RecordComponent component, TypeCodec codec) {
    StoredDefault json = component.getAnnotation(StoredDefault.class);
    if (json == null) {
      return codec.whenMissing();
    }
    try {
      return Optional.of(
          codec.read(
              JsonText.parse(json.value().getBytes(StandardCharsets.UTF_8), JsonLimits.MESSAGE)));
    } catch (DecodeException e) {
      throw new IllegalStateException(
          "invalid default of " + component.getDeclaringRecord() + "." + component.getName(), e);
    }
  }

  private TypeCodec ofSealed(Class<?> type) {
    Map<String, TypeCodec> byKind = new LinkedHashMap<>();
    Map<Class<?>, String> kinds = new LinkedHashMap<>();
    for (Class<?> leaf : leaves(type)) {
      kinds.put(leaf, kind(leaf));
      if (byKind.put(kind(leaf), requireNoKindComponent(record(leaf))) != null) {
        throw new IllegalStateException(type + " has two kinds named " + kind(leaf));
      }
    }
    return new SealedTypeCodec(byKind, kinds);
  }

  private static RecordCodec requireNoKindComponent(RecordCodec codec) {
    for (RecordCodec.Part part : codec.parts()) {
      if (part.name().equals(SealedTypeCodec.KIND)) {
        throw new IllegalStateException(
            codec.constructor().getDeclaringClass()
                + " has a component named \"kind\", which is reserved");
      }
    }
    return codec;
  }

  /** Returns the records that implement a sealed hierarchy. */
  static List<Class<?>> leaves(Class<?> type) {
    if (!type.isSealed()) {
      return List.of(type);
    }
    return Arrays.stream(type.getPermittedSubclasses())
        .flatMap(each -> leaves(each).stream())
        .toList();
  }

  /** Returns the JSON kind of a record, such as init-swarm for InitSwarm. */
  static String kind(Class<?> leaf) {
    return leaf.getSimpleName().replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  private static TypeCodec ofUnsupported(Type type) {
    throw unsupported(type);
  }

  private static IllegalStateException unsupported(Type type) {
    return new IllegalStateException(
        type + " has no JSON codec: make it a record, or add a codec to CodecFactory");
  }

  /**
   * Encodes a fact as {"known": value} or {"unknown": "reason"}. A fact that cannot be decoded
   * becomes unknown, so that one fact in a newer format does not hide the others.
   */
  record FactCodec(TypeCodec value) implements TypeCodec {
    @Override
    public JsonValue write(Object fact) {
      return switch ((Fact<?>) fact) {
        case Fact.Known<?>(Object known) -> singleField("known", value.write(known));
        case Fact.Unknown<?>(String reason) -> singleField("unknown", new JsonValue.Text(reason));
      };
    }

    private static JsonValue singleField(String name, JsonValue json) {
      SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
      fields.put(name, json);
      return new JsonValue.Fields(fields);
    }

    @Override
    public Object read(JsonValue json) {
      if (!(json instanceof JsonValue.Fields(var fields))) {
        throw TypeCodec.typeMismatch("an object", json);
      }
      if (fields.get("unknown") instanceof JsonValue.Text(String reason)) {
        return Fact.unknown(reason);
      }
      JsonValue known = fields.get("known");
      return known == null
          ? Fact.unknown("reported by a newer agent in an unsupported format")
          : fact(known);
    }

    private Object fact(JsonValue known) {
      try {
        return Fact.known(value.read(known));
      } catch (DecodeException e) {
        return Fact.unknown(
            "reported by a newer agent in an unsupported format: " + e.getMessage());
      }
    }

    @Override
    public Optional<Object> whenMissing() {
      return Optional.of(Fact.unknown("not reported by this agent version"));
    }
  }

  /** Encodes a record that wraps one string, such as a name, as that string. */
  record StringWrapperCodec(RecordCodec record) implements TypeCodec {
    private RecordCodec.Part component() {
      return record.parts().getFirst();
    }

    @Override
    public JsonValue write(Object value) {
      return ((JsonValue.Fields) record.write(value)).fields().firstEntry().getValue();
    }

    @Override
    public Object read(JsonValue json) {
      if (!(json instanceof JsonValue.Text)) {
        throw TypeCodec.typeMismatch("a string", json);
      }
      return record.instantiate(new Object[] {component().codec().read(json)});
    }
  }

  /** Codecs for lists, sets, maps and optional values. */
  static final class CollectionCodecs {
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
}
