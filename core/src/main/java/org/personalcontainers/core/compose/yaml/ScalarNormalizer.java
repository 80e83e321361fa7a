package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ValueSchema;
import org.personalcontainers.core.compose.document.ValueSchema.ScalarType;
import org.personalcontainers.core.compose.interpolation.Interpolator;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Style;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SpellingSuggester;

/**
 * Interpolates and type-checks scalar values. The expected type determines how unquoted text is
 * interpreted.
 */
record ScalarNormalizer(Interpolator interpolator, ComposeDiagnostics diagnostics) {
  private static final int MAX_NUMBER_LENGTH = 20;
  private static final Pattern COUNT = Pattern.compile("-?(0|[1-9][0-9]*)");
  private static final Pattern OCTAL_MODE = Pattern.compile("0o?([0-7]{1,4})");
  private static final Pattern DECIMAL_MODE = Pattern.compile("0|[1-9][0-9]{0,3}");
  private static final int MAX_MODE = 07777;

  /** Common octal modes without their leading zero. */
  private static final Pattern MODE_WITHOUT_ZERO = Pattern.compile("[4-7][04-7][04-7]");

  private static final Pattern SIZE =
      Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,9})?) ?([kKmMgGtTpP]?)[iI]?[bB]?");
  private static final Pattern RATIO = Pattern.compile("-?[0-9]*\\.?[0-9]+");
  private static final Pattern DURATION =
      Pattern.compile("0|([0-9]{1,9}(\\.[0-9]{1,9})?(ns|us|µs|ms|s|m|h)){1,6}");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
  private static final Set<String> YES = Set.of("true", "yes", "on", "y");
  private static final Set<String> NO = Set.of("false", "no", "off", "n");

  Optional<YamlNode> normalize(KeyPath path, ScalarType type, YamlNode.Scalar scalar) {
    if (YamlValueDescriptions.isNull(scalar)) {
      return missingValue(path, type, scalar);
    }
    return interpolate(path, scalar).flatMap(text -> convert(path, type, text));
  }

  Optional<YamlNode> normalize(KeyPath path, ValueSchema.OneOf oneOf, YamlNode.Scalar scalar) {
    return interpolate(path, scalar)
        .flatMap(interpolated ->
            diagnostics.parse(path, interpolated, text -> requireChoice(text, oneOf)))
        .map(text -> text(scalar, text));
  }

  private static String requireChoice(String text, ValueSchema.OneOf oneOf) {
    if (!oneOf.choices().contains(text)) {
      throw new InvalidValueException(
          "unknown value " + quoted(text),
          SpellingSuggester.suggest(text, oneOf.choices())
              .map(SpellingSuggester::didYouMean)
              .orElse("use " + oneOf.expected()));
    }
    return text;
  }

  private Optional<YamlNode> missingValue(KeyPath path, ScalarType type, YamlNode.Scalar scalar) {
    if (type == ScalarType.LABEL) {
      return Optional.of(text(scalar, ""));
    }
    diagnostics.reject(
        path, scalar, "the value is missing", "specify " + type.expected() + ", or remove the key");
    return Optional.empty();
  }

  private Optional<YamlNode.Scalar> interpolate(KeyPath path, YamlNode.Scalar scalar) {
    Optional<VariableValue> value =
        interpolator.interpolate(path, scalar.position(), scalar.text());
    if (value.isPresent() && value.get() instanceof VariableValue.Secret) {
      diagnostics.markSecret(scalar.position());
    }
    return value.map(interpolated ->
        new YamlNode.Scalar(scalar.position(), interpolated.reveal(), scalar.style()));
  }

  private Optional<YamlNode> convert(KeyPath path, ScalarType type, YamlNode.Scalar scalar) {
    return switch (type) {
      case TEXT, LABEL, ENV_VALUE -> Optional.of(text(scalar, scalar.text()));
      case ENV_ENTRY -> assignment(path, scalar);
      case COUNT ->
          diagnostics
              .parse(path, scalar, ScalarNormalizer::count)
              .map(count -> plain(scalar, count));
      case RATIO ->
          diagnostics
              .parse(path, scalar, ScalarNormalizer::ratio)
              .map(ratio -> plain(scalar, ratio));
      case FLAG ->
          diagnostics.parse(path, scalar, ScalarNormalizer::flag).map(flag -> plain(scalar, flag));
      case OPTIONAL_FLAG ->
          diagnostics
              .parse(path, scalar, ScalarNormalizer::optionalFlag)
              .map(flag -> plain(scalar, flag));
      case MODE -> mode(path, scalar);
      case BYTES ->
          diagnostics
              .parse(path, scalar, ScalarNormalizer::bytes)
              .map(bytes -> plain(scalar, bytes));
      case SIZE ->
          diagnostics.parse(path, scalar, ScalarNormalizer::size).map(size -> text(scalar, size));
      case CPUS ->
          diagnostics.parse(path, scalar, ScalarNormalizer::ratio).map(cpus -> text(scalar, cpus));
      case DURATION ->
          diagnostics
              .parse(path, scalar, ScalarNormalizer::duration)
              .map(duration -> text(scalar, duration));
    };
  }

  private Optional<YamlNode> assignment(KeyPath path, YamlNode.Scalar scalar) {
    if (scalar.text().contains("=")) {
      return Optional.of(text(scalar, scalar.text()));
    }
    return diagnostics
        .parse(path, scalar, VariableName::new)
        .flatMap(name -> lookUp(path, name, scalar))
        .map(value -> text(scalar, scalar.text() + "=" + value.reveal()));
  }

  /** Returns the value of the variable that has the same name as the key. */
  Optional<YamlNode> inherited(KeyPath path, Entry entry) {
    YamlNode.Scalar key = new YamlNode.Scalar(entry.position(), entry.key(), Style.QUOTED);
    return diagnostics
        .parse(path, key, VariableName::new)
        .flatMap(name -> lookUp(path, name, key))
        .map(value -> text(key, value.reveal()));
  }

  private Optional<VariableValue> lookUp(KeyPath path, VariableName name, YamlNode.Scalar scalar) {
    Optional<VariableValue> value = interpolator.value(path, scalar.position(), name);
    if (value.isEmpty()) {
      diagnostics.warn(
          path,
          scalar.position(),
          name + " has no value and is not passed to the container",
          "add a value, or set the variable " + name);
    }
    if (value.isPresent() && value.get() instanceof VariableValue.Secret) {
      diagnostics.markSecret(scalar.position());
    }
    return value;
  }

  private static String count(String text) {
    if (text.length() > MAX_NUMBER_LENGTH || !COUNT.matcher(text).matches()) {
      throw new InvalidValueException(
          quoted(text) + " is not a whole number", "use only digits, without a leading zero");
    }
    return text;
  }

  /** Like Docker, reads a mode without a leading zero as a decimal number. */
  private Optional<YamlNode> mode(KeyPath path, YamlNode.Scalar scalar) {
    Optional<String> mode = diagnostics.parse(path, scalar, ScalarNormalizer::octalMode);
    if (MODE_WITHOUT_ZERO.matcher(scalar.text()).matches()
        && !diagnostics.isSecret(scalar.position())) {
      diagnostics.warn(
          new ComposeNode(path, scalar),
          scalar.text() + " is a decimal number and sets the mode " + mode.orElseThrow(),
          "if you mean the octal mode, write 0" + scalar.text());
    }
    return mode.map(octal -> plain(scalar, octal));
  }

  private static String octalMode(String text) {
    Matcher octal = OCTAL_MODE.matcher(text);
    if (octal.matches()) {
      return "0%03o".formatted(Integer.parseInt(octal.group(1), 8));
    }
    if (!DECIMAL_MODE.matcher(text).matches() || Integer.parseInt(text) > MAX_MODE) {
      throw new InvalidValueException(
          "invalid file mode " + quoted(text), "use an octal mode such as 0440");
    }
    return "0%03o".formatted(Integer.parseInt(text));
  }

  private static String bytes(String text) {
    MatchResult size = SIZE.matcher(size(text)).results().findFirst().orElseThrow();
    String unit = size.group(2).toLowerCase(Locale.ROOT);
    int exponent = unit.isEmpty() ? 0 : "kmgtp".indexOf(unit) + 1;
    return String.valueOf((long) (Double.parseDouble(size.group(1)) * Math.pow(1024, exponent)));
  }

  private static String size(String text) {
    if (!SIZE.matcher(text).matches()) {
      throw new InvalidValueException(
          "invalid size " + quoted(text), "use a size such as 64M or 1G");
    }
    return text;
  }

  private static String ratio(String text) {
    if (text.length() > MAX_NUMBER_LENGTH || !RATIO.matcher(text).matches()) {
      throw new InvalidValueException(
          quoted(text) + " is not a number", "use a number such as 0.5");
    }
    return text;
  }

  private static String flag(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (!YES.contains(lower) && !NO.contains(lower)) {
      throw new InvalidValueException(quoted(text) + " is not a boolean", "use true or false");
    }
    return String.valueOf(YES.contains(lower));
  }

  private static String optionalFlag(String text) {
    return text.isEmpty() ? "false" : flag(text);
  }

  private static String duration(String text) {
    if (!DURATION.matcher(text).matches()) {
      throw new InvalidValueException(
          "invalid duration " + quoted(text),
          "use "
              + (NUMBER.matcher(text).matches() ? text + "s" : "a duration such as 30s or 1m30s"));
    }
    return text;
  }

  private static YamlNode text(YamlNode.Scalar scalar, String text) {
    return new YamlNode.Scalar(scalar.position(), text, Style.QUOTED);
  }

  private static YamlNode plain(YamlNode.Scalar scalar, String text) {
    return new YamlNode.Scalar(scalar.position(), text, Style.PLAIN);
  }
}
