package org.personalcontainers.core.compose;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/**
 * A variable that a compose file describes, so that the CLI can prompt for it.
 *
 * @param question the prompt; empty if the name is enough or there is no prompt
 * @param defaultText the default value; empty if a value is required
 * @param when the prompt is skipped if this other variable is empty or false
 */
public record StackSetting(
    VariableName name,
    Kind kind,
    String question,
    Optional<String> defaultText,
    Optional<VariableName> when) {
  /** The bcrypt algorithm ignores any further bytes. */
  public static final int MAX_PASSWORD_BYTES = 71;

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
  private static final Set<String> YES = Set.of("yes", "y", "true");
  private static final Set<String> NO = Set.of("no", "n", "false");

  /** The type of the value. */
  public enum Kind {
    TEXT("text"),
    NUMBER("a whole number"),
    /** Normalized to true or false. */
    FLAG("yes or no"),
    /** A domain name, or empty. */
    DOMAIN("a domain, such as home.example.org"),
    /** Never displayed. */
    SECRET("a secret"),
    /** A secret that the manager generates unless the user sets one. */
    PASSWORD("at most " + MAX_PASSWORD_BYTES + " bytes without control characters"),
    /** Comma-separated htpasswd lines, or empty. */
    LOGIN("an htpasswd line (USER:HASH)");

    private final String expected;

    Kind(String expected) {
      this.expected = expected;
    }

    public String expected() {
      return expected;
    }
  }

  /** Returns false for a password, and for a setting that has a default and no question. */
  public boolean isPrompted() {
    return !isPassword() && (defaultText.isEmpty() || !question.isEmpty());
  }

  /** Returns whether the setting applies, given the values that are known so far. */
  public boolean isApplicable(VariableValues known) {
    return when.isEmpty()
        || known
            .find(when.get())
            .map(VariableValue::reveal)
            .filter(text -> !text.isEmpty() && !text.equals("false"))
            .isPresent();
  }

  /** Returns a host name below the cluster's domain, if this is the required one of a stack. */
  public Optional<DomainName> proposal(StackName stack, Optional<DomainName> clusterDomain) {
    return clusterDomain
        .filter(
            _ -> kind == Kind.DOMAIN && defaultText.isEmpty() && name.value().endsWith("_DOMAIN"))
        .flatMap(
            domain -> InvalidValueException.ifValid(() -> new DomainName(stack + "." + domain)));
  }

  public StackSetting withDefault(String text) {
    return new StackSetting(name, kind, question, Optional.of(text), when);
  }

  public boolean isSecret() {
    return kind == Kind.SECRET || isPassword();
  }

  public boolean isPassword() {
    return kind == Kind.PASSWORD;
  }

  /** Returns the variable that holds the bcrypt hash of a password. */
  public VariableName hashName() {
    return new VariableName(name + "_BCRYPT");
  }

  /** Validates and normalizes user input. */
  public VariableValue parse(String text) {
    return switch (kind) {
      case TEXT -> new VariableValue.Plain(text);
      case SECRET -> new VariableValue.Secret(text);
      case PASSWORD -> new VariableValue.Secret(parsePassword(text));
      case NUMBER -> new VariableValue.Plain(parseNumber(text));
      case FLAG -> new VariableValue.Plain(parseFlag(text));
      case LOGIN -> new VariableValue.Plain(parseLogins(text));
      case DOMAIN -> new VariableValue.Plain(text.isEmpty() ? "" : new DomainName(text).value());
    };
  }

  private String parsePassword(String text) {
    if (text.getBytes(StandardCharsets.UTF_8).length > MAX_PASSWORD_BYTES
        || text.chars().anyMatch(Character::isISOControl)) {
      throw new InvalidValueException("invalid password", "use " + kind.expected());
    }
    return text;
  }

  private String parseNumber(String text) {
    if (!NUMBER.matcher(text).matches()) {
      throw invalid(text);
    }
    return text;
  }

  private String parseFlag(String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT);
    if (!YES.contains(lowerCase) && !NO.contains(lowerCase)) {
      throw invalid(text);
    }
    return String.valueOf(YES.contains(lowerCase));
  }

  /** Errors do not include the input, which could be a password. */
  private static String parseLogins(String text) {
    if (!text.isEmpty()) {
      Arrays.stream(text.split(",")).forEach(BasicAuthLogin::parse);
    }
    return text;
  }

  private InvalidValueException invalid(String text) {
    return new InvalidValueException(
        "invalid value " + quoted(text) + ", expected " + kind.expected(),
        "use " + kind.expected());
  }

  /**
   * Returns a valid value that replaces a secret one, so that a client can validate the file. A
   * flag and a domain are kept, because they select services and routes.
   */
  public String mask(String text) {
    return switch (kind) {
      case TEXT, SECRET, PASSWORD -> "***";
      case NUMBER -> "1";
      case LOGIN -> "hidden:$2y$08$" + ".".repeat(53);
      case FLAG, DOMAIN -> text;
    };
  }

  public Optional<VariableValue> defaultValue() {
    return defaultText.map(this::parse);
  }
}
