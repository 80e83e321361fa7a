package org.personalcontainers.manager.server;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.Subnet;

/** Generates small, valid values of any message or document for {@link ReleasedFormatsTest}. */
final class SampleGenerator {
  private static final int MAX_TRIES = 3000;
  private static final Map<Class<?>, Object> CONSTANTS =
      Map.of(
          Duration.class,
          Duration.ofSeconds(30),
          Instant.class,
          Instant.parse("2026-12-01T12:00:00Z"),
          URI.class,
          URI.create("https://example.org/"),
          Subnet.class,
          Subnet.parse("192.168.1.0/24"));

  private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new HashMap<>();

  private final Random random = new Random(1);
  private final Map<Class<?>, Integer> uses = new HashMap<>();

  /** If a record rejects the first text, the others are tried. */
  private final List<String> texts;

  /** Finding a valid text is slow, so each name and ID is generated once. */
  private final Map<Class<?>, Object> known = new HashMap<>(CONSTANTS);

  SampleGenerator() throws IOException {
    texts =
        List.of(
            "a1",
            "1",
            "192.168.1.11",
            "/opt/docker",
            "./html",
            "/dev/ttyUSB0",
            "rw",
            "nfs://192.168.1.20/media",
            "a".repeat(40),
            "example.org",
            "me@example.org",
            "https://example.org/a",
            "UTC",
            "0 3 * * *",
            "Sun 04:00",
            "A=b",
            "SSH_KEY",
            "sha256:" + "a".repeat(64),
            "a".repeat(8),
            "a".repeat(16),
            "a".repeat(32),
            "a".repeat(64),
            "A".repeat(43) + "=",
            "$2y$10$" + "a".repeat(53),
            "48c6da7a-3706-4364-95f5-31c6c24869a2",
            "pc" + "-0000".repeat(7),
            "-----BEGIN PRIVATE KEY-----\n",
            "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKQWAtC0qM9dOIy9mWd4+y8J4Cr3jI4tOphDuh53OEaF1NH1zJrvlwd4vjEcm+CMNosn8NVHa8/DwGLJWMYy6vw==",
            Files.readString(Path.of("../core/src/test/resources/ca.pem")));
  }

  Object of(Class<?> type) throws ReflectiveOperationException {
    Object value = known.get(type);
    if (value != null) {
      return value;
    } else if (type == int.class || type == Integer.class) {
      return 1 + random.nextInt(9);
    } else if (type == long.class || type == Long.class) {
      return 1 + random.nextLong(999);
    } else if (type == boolean.class || type == Boolean.class) {
      return random.nextBoolean();
    } else if (type.isEnum()) {
      return next(type, List.of(type.getEnumConstants()));
    } else if (type == HostPath.class) {
      // Some records need one path below another.
      return new HostPath(pick(List.of("/opt/docker", "/opt/docker/services/a1")));
    } else if (type == StepRequest.class) {
      // The other kind is never sent.
      return of(StepRequest.Known.class);
    }
    return type.isSealed() ? of(next(type, kinds(type).toList())) : ofRecord(type);
  }

  private Object ofRecord(Class<?> type) throws ReflectiveOperationException {
    RecordComponent[] components = components(type);
    Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    for (int tries = 0; ; tries++) {
      List<Object> arguments = new ArrayList<>();
      for (RecordComponent component : components) {
        arguments.add(
            ofComponent(component.getGenericType(), tries == 0 ? texts.getFirst() : pick(texts)));
      }
      try {
        Object value = type.getConstructor(types).newInstance(arguments.toArray());
        if (Stream.of(types).allMatch(String.class::equals)) {
          known.put(type, value);
        }
        return value;
      } catch (InvocationTargetException e) {
        if (tries == MAX_TRIES) {
          throw new IllegalStateException("add a valid text for " + type + ": " + e.getCause(), e);
        }
      }
    }
  }

  private Object ofComponent(Type type, String text) throws ReflectiveOperationException {
    if (!(type instanceof ParameterizedType generic)) {
      return type.equals(String.class) ? text : of((Class<?>) type);
    }
    Type[] arguments = generic.getActualTypeArguments();
    Optional<Object> item =
        random.nextInt(4) == 0 ? Optional.empty() : Optional.of(ofComponent(arguments[0], text));
    return switch (((Class<?>) generic.getRawType()).getSimpleName()) {
      case "Optional" -> item;
      case "Fact" -> item.map(Fact::known).orElse(Fact.unknown(text));
      case "List" -> item.stream().toList();
      case "SortedSet" -> new TreeSet<>(item.stream().toList());
      case "SortedMap" ->
          new TreeMap<>(
              item.isEmpty() ? Map.of() : Map.of(item.get(), ofComponent(arguments[1], text)));
      default -> throw new IllegalArgumentException("cannot generate " + type);
    };
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(SampleGenerator::kinds)
        : Stream.of(type);
  }

  /** Returns the kinds or constants of a type in turn. */
  private <T> T next(Class<?> type, List<T> values) {
    return values.get(uses.merge(type, 1, Integer::sum) % values.size());
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Caches the components, because the first call of each accessor is slow. */
  static RecordComponent[] components(Class<?> type) {
    return COMPONENTS.computeIfAbsent(type, Class::getRecordComponents);
  }
}
