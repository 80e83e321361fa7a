package org.personalcontainers.core.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/** Encodes a record as an object with one field per component. Unknown fields are ignored. */
record RecordCodec(Constructor<?> constructor, List<Part> parts) implements TypeCodec {
  record Part(String name, Method accessor, TypeCodec codec, Optional<Object> whenMissing) {}

  private static final int MAX_NAME = 40;

  @Override
  public JsonValue write(Object value) {
    SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
    for (Part part : parts) {
      JsonValue json = part.codec().write(component(part, value));
      if (!(json instanceof JsonValue.Null)) {
        fields.put(part.name(), json);
      }
    }
    return new JsonValue.Fields(fields);
  }

  private static Object component(Part part, Object value) {
    try {
      return Objects.requireNonNull(part.accessor().invoke(value));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + part.name() + " of " + value, e);
    }
  }

  @Override
  public Object read(JsonValue json) {
    if (!(json instanceof JsonValue.Fields(var fields))) {
      throw TypeCodec.typeMismatch("an object", json);
    }
    Object[] values = new Object[parts.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = component(parts.get(i), fields);
    }
    return instantiate(values);
  }

  private static Object component(Part part, SequencedMap<String, JsonValue> fields) {
    try {
      JsonValue json = fields.get(part.name());
      return json == null
          ? part.whenMissing().orElseThrow(() -> new DecodeException("", "missing required field"))
          : part.codec().read(json);
    } catch (DecodeException e) {
      throw e.withPathPrefix("." + part.name());
    }
  }

  Object instantiate(Object[] values) {
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      throw new DecodeException("", String.valueOf(e.getTargetException().getMessage()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot instantiate " + constructor.getDeclaringClass(), e);
    }
  }

  /** Truncates an untrusted name for use in an error location. */
  static String truncate(String name) {
    return name.length() <= MAX_NAME ? name : name.substring(0, MAX_NAME) + "...";
  }
}
