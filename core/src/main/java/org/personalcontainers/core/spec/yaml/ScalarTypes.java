package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlScalars;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SpellingSuggester;

/** The types of scalars. They follow YAML 1.2: the expected type decides how a value is read. */
final class ScalarTypes {
  private static final Set<String> BOOLEANS =
      Set.of("true", "True", "TRUE", "false", "False", "FALSE");

  /** Values that YAML 1.1 treats as booleans. */
  private static final Set<String> YES = Set.of("true", "yes", "on", "y", "1");

  private static final Set<String> NO = Set.of("false", "no", "off", "n", "0");

  private static final Pattern COUNT = Pattern.compile("[1-9][0-9]{0,3}|0");

  /** Values that some YAML parsers treat as numbers. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "[-+]?(0[xob])?[0-9a-fA-F][0-9a-fA-F_]*|[-+]?[0-9_]*\\.?[0-9_]*([eE][-+]?[0-9]+)?"
              + "|[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");

  /** Longer text is not treated as a number, and the pattern would be slow on it. */
  private static final int MAX_NUMBER_LENGTH = 60;

  /** Numbers that every YAML parser writes back unchanged. */
  private static final Pattern CANONICAL_NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]{0,14})(\\.[0-9]{0,10}[1-9])?");

  private static final Pattern STARTS_LIKE_NUMBER = Pattern.compile("[-+.0-9].*");

  private ScalarTypes() {}

  /**
   * Returns a type for strings. Values that other parsers could read as another type must be
   * quoted.
   */
  static ScalarType<String> text(String example) {
    return new ScalarType<>(example, ScalarTypes::text);
  }

  /** Returns a type that creates a name from a string. */
  static <T> ScalarType<T> name(String example, Function<String, T> constructor) {
    return new ScalarType<>(example, scalar -> constructor.apply(text(scalar)));
  }

  /** Returns a type with its own notation, regardless of quoting. */
  static <T> ScalarType<T> custom(String example, Function<String, T> parser) {
    return new ScalarType<>(example, scalar -> parser.apply(scalar.text()));
  }

  static String text(YamlNode.Scalar scalar) {
    if (scalar.style() == YamlNode.Style.PLAIN) {
      rejectOtherTypes(scalar.text());
    }
    if (scalar.text().codePoints().anyMatch(ScalarTypes::isUnprintable)) {
      throw new InvalidValueException(
          quoted(scalar.text()) + " contains a control character", "remove it");
    }
    return scalar.text();
  }

  private static void rejectOtherTypes(String text) {
    if (BOOLEANS.contains(text)) {
      throw new InvalidValueException(
          "expected a string, found boolean " + text, "use " + quoted(text));
    }
    boolean number =
        text.length() <= MAX_NUMBER_LENGTH
            && STARTS_LIKE_NUMBER.matcher(text).matches()
            && NUMBER.matcher(text).matches();
    if (number && !CANONICAL_NUMBER.matcher(text).matches()) {
      throw new InvalidValueException(
          text + " must be quoted, because YAML parsers can read it as a different number",
          "use " + quoted(text));
    }
  }

  private static boolean isUnprintable(int codePoint) {
    boolean control = Character.isISOControl(codePoint) && codePoint != '\n' && codePoint != '\t';
    return control || Character.getType(codePoint) == Character.SURROGATE;
  }

  static ScalarType<Boolean> bool() {
    return new ScalarType<>("true", ScalarTypes::bool, String::valueOf);
  }

  private static boolean bool(YamlNode.Scalar scalar) {
    if (scalar.style() == YamlNode.Style.PLAIN && Set.of("true", "false").contains(scalar.text())) {
      return scalar.text().equals("true");
    }
    throw new InvalidValueException(
        "expected a boolean, found " + describe(scalar), "use " + suggestBoolean(scalar.text()));
  }

  private static String suggestBoolean(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (YES.contains(lower)) {
      return "true";
    }
    return NO.contains(lower) ? "false" : "true or false";
  }

  static ScalarType<Integer> count(String example) {
    return new ScalarType<>(example, scalar -> count(scalar, example), String::valueOf);
  }

  private static int count(YamlNode.Scalar scalar, String example) {
    boolean number = COUNT.matcher(scalar.text()).matches();
    if (number && scalar.style() == YamlNode.Style.PLAIN) {
      return Integer.parseInt(scalar.text());
    }
    throw new InvalidValueException(
        "expected an integer from 0 to 9999, found " + describe(scalar),
        "use " + (number ? scalar.text() + " without quotes" : "a number such as " + example));
  }

  /** Returns a type for a fixed set of values. */
  static <T> ScalarType<T> oneOf(Map<String, T> choices) {
    List<String> names = List.copyOf(choices.keySet());
    return new ScalarType<>(
        names.getFirst(),
        scalar -> oneOf(scalar, choices, names),
        value ->
            names.stream()
                .filter(name -> Objects.equals(choices.get(name), value))
                .findFirst()
                .orElseThrow());
  }

  /** Returns a type for an enum whose keywords are the lowercase names of its constants. */
  static <E extends Enum<E>> ScalarType<E> oneOf(E[] constants) {
    return oneOf(YamlKeywords.of(constants));
  }

  /** Returns a type for an enum that is written as true or false. */
  static <T> ScalarType<T> bool(T ifTrue, T ifFalse) {
    return new ScalarType<>(
        "true",
        scalar -> bool(scalar) ? ifTrue : ifFalse,
        value -> String.valueOf(ifTrue.equals(value)));
  }

  static String formatList(Collection<?> names) {
    return names.stream()
        .map(name -> YamlScalars.format(name.toString()))
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static <T> T oneOf(YamlNode.Scalar scalar, Map<String, T> choices, List<String> names) {
    T value = choices.get(scalar.text());
    if (value == null) {
      throw new InvalidValueException(
          "unsupported value " + quoted(scalar.text()),
          SpellingSuggester.suggest(scalar.text(), names)
              .map(SpellingSuggester::didYouMean)
              .orElse("use " + alternatives(names)));
    }
    return value;
  }

  static String alternatives(List<String> choices) {
    int last = choices.size() - 1;
    return last == 0
        ? choices.getFirst()
        : String.join(", ", choices.subList(0, last)) + " or " + choices.get(last);
  }

  private static String describe(YamlNode.Scalar scalar) {
    return scalar.style() == YamlNode.Style.PLAIN
        ? quoted(scalar.text())
        : "quoted string " + quoted(scalar.text());
  }
}
