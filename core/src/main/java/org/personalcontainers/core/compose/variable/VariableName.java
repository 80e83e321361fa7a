package org.personalcontainers.core.compose.variable;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StringValue;

/** The name in <code>${...}</code>. It follows the rules for shell variable names. */
public record VariableName(String value) implements StringValue<VariableName> {
  /** A regular expression for the parts of a name that suggest a secret value. */
  public static final String SECRET_WORDS = "PASS|SECRET|TOKEN|KEY|CREDENTIAL|AUTH";

  private static final int MAX_LENGTH = 255;
  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  private static final Pattern SECRET = Pattern.compile(SECRET_WORDS, Pattern.CASE_INSENSITIVE);

  /** The comma-separated profiles to enable. */
  public static final VariableName PROFILES = new VariableName("COMPOSE_PROFILES");

  /** The comma-separated values of {@code --domain}. */
  public static final VariableName DOMAINS = new VariableName("PCCTL_DOMAINS");

  /** The comma-separated values of {@code --storage}. */
  public static final VariableName STORAGE = new VariableName("PCCTL_STORAGE");

  /** The comma-separated values of {@code --network}. */
  public static final VariableName NETWORKS = new VariableName("PCCTL_NETWORKS");

  /** The values of {@code --auth}, {@code --auth-exempt} and {@code --auth-header}. */
  public static final VariableName LOGIN = new VariableName("PCCTL_LOGIN");

  public static final VariableName LOGIN_EXEMPT = new VariableName("PCCTL_LOGIN_EXEMPT");
  public static final VariableName LOGIN_HEADER = new VariableName("PCCTL_LOGIN_HEADER");

  /** The variables that a deployment takes from the previous one, unless it sets them. */
  public static final List<VariableName> KEPT =
      List.of(DOMAINS, STORAGE, NETWORKS, LOGIN, LOGIN_EXEMPT, LOGIN_HEADER);

  public VariableName {
    if (value.length() > MAX_LENGTH) {
      throw new InvalidValueException(
          "variable name " + quoted(value) + " is too long",
          "use at most " + MAX_LENGTH + " characters");
    }
    if (!NAME.matcher(value).matches()) {
      throw new InvalidValueException(
          "invalid variable name " + quoted(value),
          "use letters, digits and underscores, and do not start with a digit");
    }
  }

  /** Returns whether the name suggests a value that must not be logged. */
  public boolean isLikelySecret() {
    return looksSecret(value);
  }

  /** Like {@link #isLikelySecret}, for any name, such as that of a label. */
  public static boolean looksSecret(String name) {
    return SECRET.matcher(name).find();
  }

  /** Wraps the text as a secret or plain value, depending on this name. */
  public VariableValue toValue(String text) {
    return isLikelySecret() ? new VariableValue.Secret(text) : new VariableValue.Plain(text);
  }

  @Override
  public String toString() {
    return value;
  }
}
