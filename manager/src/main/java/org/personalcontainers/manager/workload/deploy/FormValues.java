package org.personalcontainers.manager.workload.deploy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackPasswords;

/** Validates the fields of a request. An error starts with the name of the field. */
public final class FormValues {
  /** Limits the time for hashing. */
  private static final int MAX_LOGINS = 16;

  private FormValues() {}

  public static <T> T field(String name, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (InvalidValueException invalid) {
      throw ApiException.unprocessable(name + ": " + invalid.problem(), invalid.remedy());
    }
  }

  /**
   * Parses the values for a compose file. A value that was stored as a secret stays one.
   *
   * @param stored the deployed values
   */
  static VariableValues parse(
      Map<String, String> texts, List<StackSetting> settings, VariableValues stored) {
    SortedMap<VariableName, VariableValue> values = new TreeMap<>();
    texts.forEach((key, text) -> {
      VariableName name = field("values", () -> new VariableName(key));
      Optional<VariableValue> old = stored.find(name);
      values.put(
          name,
          settings.stream()
              .filter(setting -> setting.name().equals(name))
              .findFirst()
              .map(setting -> field("values." + name, () -> parse(setting, text, old)))
              .orElseGet(() ->
                  old.filter(VariableValue.Secret.class::isInstance).isPresent()
                      ? new VariableValue.Secret(text)
                      : name.toValue(text)));
    });
    return new VariableValues(values);
  }

  private static VariableValue parse(
      StackSetting setting, String text, Optional<VariableValue> old) {
    if (setting.kind() != StackSetting.Kind.LOGIN) {
      return setting.parse(text);
    }
    if (text.lines().count() > MAX_LOGINS) {
      throw new InvalidValueException(
          "more than " + MAX_LOGINS + " logins",
          "use one line of comma-separated USER:HASH entries");
    }
    List<String> before = List.of(old.map(VariableValue::reveal).orElse("").split(","));
    return setting.parse(
        text.lines()
            .filter(line -> !line.isBlank())
            .map(line -> htpasswd(line, before))
            .collect(Collectors.joining(",")));
  }

  /** Hashes the passwords in the logins of an app. */
  public static List<String> hashLogins(List<String> lines) {
    if (lines.stream()
            .filter(line -> !BasicAuthLogin.isHash(line.substring(line.indexOf(':') + 1)))
            .count()
        > MAX_LOGINS) {
      throw ApiException.unprocessable(
          "logins: more than " + MAX_LOGINS + " passwords", "send hashes");
    }
    return field("logins", () -> lines.stream().map(line -> htpasswd(line, List.of())).toList());
  }

  /** Errors do not include the input, which contains a password. */
  private static String htpasswd(String line, List<String> before) {
    int start = line.indexOf(':') + 1;
    String user = line.substring(0, start);
    String password = line.substring(start);
    if (BasicAuthLogin.isHash(password.replaceFirst(",.*", ""))) {
      return line;
    }
    int bytes = password.getBytes(StandardCharsets.UTF_8).length;
    if (start == 0 || bytes == 0 || bytes > StackSetting.MAX_PASSWORD_BYTES) {
      throw new InvalidValueException(
          "invalid login",
          "use USER:PASSWORD, with a password of 1 to "
              + StackSetting.MAX_PASSWORD_BYTES
              + " bytes");
    }
    Optional<String> previous =
        before.stream()
            .filter(old -> old.startsWith(user))
            .map(old -> old.substring(start))
            .findFirst();
    return user + StackPasswords.hash(password, previous);
  }
}
