package org.personalcontainers.core.login;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;

/** A path that needs no login, with everything below it. */
public record ExemptPath(String value) {
  private static final Pattern VALID = Pattern.compile("(/[\\w~.-]+)+");

  /** An app can take these for another path, such as /hook/..;/admin or /hook/%252e%252e/admin. */
  private static final Pattern AMBIGUOUS = Pattern.compile("\\.\\.|//|[\\\\;%?#\\p{C}\\x{FFFD}]");

  public ExemptPath {
    value = value.length() > 1 ? value.replaceFirst("/$", "") : value;
    if (value.length() > 200 || !VALID.matcher(value).matches() || value.contains("..")) {
      throw new InvalidValueException(
          "invalid exempt path " + InvalidValueException.quoted(value),
          "use a path such as /api/webhook; it includes everything below it");
    }
  }

  /** Takes the path as the client has encoded it, without the query. */
  public boolean covers(String rawPath) {
    if (!(rawPath + "/").startsWith(value + "/")) {
      return false;
    }
    try {
      String decoded = URLDecoder.decode(rawPath, StandardCharsets.UTF_8);
      return !AMBIGUOUS.matcher(Normalizer.normalize(decoded, Normalizer.Form.NFKC)).find();
    } catch (IllegalArgumentException invalidEscape) {
      return false;
    }
  }
}
