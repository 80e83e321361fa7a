package org.personalcontainers.core.compose.document;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The schema of a value in a compose file. */
public sealed interface ValueSchema {
  /** The types of scalar values. */
  enum ScalarType implements ValueSchema {
    TEXT("text"),
    /** Text. A missing value means the empty string. */
    LABEL("text"),
    /** Text. A missing value is taken from the variable with the same name. */
    ENV_VALUE("text"),
    /** NAME=text, or a bare variable name. */
    ENV_ENTRY("NAME=text"),
    COUNT("a whole number"),
    MODE("a mode such as 0440"),
    RATIO("a number"),
    FLAG("true or false"),
    /** A boolean. The empty string means false. */
    OPTIONAL_FLAG("true or false"),
    DURATION("a duration such as 30s"),
    SIZE("a size such as 64M"),
    /** A size that Docker takes only as a number of bytes. */
    BYTES("a size such as 64M"),
    CPUS("a number such as 0.5");

    private final String expected;

    ScalarType(String expected) {
      this.expected = expected;
    }

    @Override
    public String expected() {
      return expected;
    }
  }

  /** One of a fixed set of keywords. */
  record OneOf(List<String> choices) implements ValueSchema {
    public OneOf {
      choices = List.copyOf(choices);
    }
  }

  /**
   * Text with some values that swarm does not support.
   *
   * @param rules the rules by the part before the first colon, as in {@code service:web}
   * @param supported the values that have no rule
   * @param fallback the rule for all other values; empty if swarm supports them
   */
  record Restricted(Map<String, Rule> rules, Set<String> supported, Optional<Rule> fallback)
      implements ValueSchema {
    public Restricted {
      rules = Map.copyOf(rules);
      supported = Set.copyOf(supported);
    }

    public Optional<Rule> ruleFor(String text) {
      return Optional.ofNullable(rules.get(text.replaceFirst("(?s):.*", "")))
          .or(() -> fallback.filter(_ -> !supported.contains(text.replaceFirst("(?s):.*", ":"))));
    }
  }

  /** A mapping with fixed keys, and rules for the keys that swarm does not support. */
  record FixedKeys(Map<String, ValueSchema> keys, Map<String, Rule> rules) implements ValueSchema {
    public FixedKeys {
      keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
      rules = Map.copyOf(rules);
    }
  }

  /** A mapping with user-defined keys. */
  record AnyKeys(ValueSchema value) implements ValueSchema {}

  record ListOf(ValueSchema item) implements ValueSchema {}

  /** The first alternative that matches. */
  record AnyOf(List<ValueSchema> alternatives) implements ValueSchema {
    public AnyOf {
      alternatives = List.copyOf(alternatives);
    }

    private String expectedAny() {
      return alternatives.stream()
          .map(ValueSchema::expected)
          .distinct()
          .collect(Collectors.joining(" or "));
    }
  }

  /** How to handle a feature that docker compose supports and swarm does not. */
  sealed interface Rule {}

  /** A warning: the stack works without the feature. */
  record Ignored(String reason, String remedy) implements Rule {}

  /** An error: the stack would behave differently without the feature. */
  record Rejected(String message, String remedy) implements Rule {}

  default String expected() {
    return switch (this) {
      case ScalarType type -> type.expected();
      case OneOf oneOf -> String.join(" or ", oneOf.choices());
      case Restricted _ -> ScalarType.TEXT.expected();
      case FixedKeys _, AnyKeys _ -> "a mapping";
      case ListOf _ -> "a list";
      case AnyOf either -> either.expectedAny();
    };
  }

  /** The key is dropped without a warning, because the user has nothing to do about it. */
  record Dropped() implements Rule {}
}
