package org.personalcontainers.core.api;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A path or query parameter of an {@link ApiEndpoint}.
 *
 * @param type Boolean, Long (never negative), String, an enum, or a record that wraps and validates
 *     a string
 * @param remedy the next step for a client that sent an invalid value
 */
public record ApiParameter<T>(String name, Class<T> type, String description, String remedy) {
  public ApiParameter(String name, Class<T> type, String description) {
    this(name, type, description, "see docs/reference/api.md");
  }

  /** Parses a value. Throws IllegalArgumentException if it is invalid. */
  public T parse(String text) {
    if (type == Boolean.class) {
      require(text.equals("true") || text.equals("false"), "expected true or false");
      return type.cast(Boolean.valueOf(text));
    }
    if (type == Long.class) {
      require(text.matches("[0-9]{1,18}"), "expected a non-negative integer of up to 18 digits");
      return type.cast(Long.valueOf(text));
    }
    if (type.isEnum()) {
      List<String> names = Arrays.stream(type.getEnumConstants()).map(this::format).toList();
      require(names.contains(text), "expected one of: " + String.join(", ", names));
      return type.getEnumConstants()[names.indexOf(text)];
    }
    try {
      return type.getConstructor(String.class).newInstance(text);
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException(e.getTargetException().getMessage(), e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("unsupported type of parameter " + name, e);
    }
  }

  /** Returns the text of a value. An enum constant is in kebab case, as in JSON. */
  String format(T value) {
    if (value instanceof Enum<?> constant) {
      return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
    if (!type.isRecord()) {
      return String.valueOf(value);
    }
    try {
      // A record's toString is meant for people and can be abbreviated.
      return (String) type.getRecordComponents()[0].getAccessor().invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("unsupported type of parameter " + name, e);
    }
  }

  private static void require(boolean valid, String message) {
    if (!valid) {
      throw new IllegalArgumentException(message);
    }
  }
}
