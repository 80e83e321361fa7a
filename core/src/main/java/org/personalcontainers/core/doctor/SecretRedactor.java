package org.personalcontainers.core.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;

/** Removes known secret values, and text that looks like a credential. */
public final class SecretRedactor {
  public static final String REDACTED = "[redacted]";

  /** Shorter values occur in too many unrelated words. */
  private static final int MIN_LENGTH = 4;

  /** Each pattern keeps its first group and replaces the rest. */
  private static final List<Pattern> PATTERNS =
      Stream.of(
              "(?s)()-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|\\z)",
              "()\\bSWM(?:TKN|KEY)-[\\w+/-]+",
              "()\\bpcctl_[\\w-]{16,}",
              "(?i)()\\bpc(?:-?[0-9a-z]{4}){7}\\b",
              "()\\$(?:2[abxy]|apr1)\\$[\\w$./]+",
              "(\\b(?:Bearer|Basic) )[\\w.+/=~-]{8,}",
              // Swarm quotes an environment value that is not a valid template, and parts of it.
              "(expanding env \\\\*\"[^=\\n]*=).*",
              "(://)[^\\s/\"]+(?=@)",
              // The path of a webhook or of an ntfy topic is a credential.
              "(\\bhttps?://[^\\s/\"]+/)[^\\s\"\\\\]+",
              "(?i)((?:password|passwd|secret|token|[_-]key|apikey|credentials?)(?:=|\\\\?\": ?)\\\\?\")[^\"\\\\\\n]+",
              "(?i)((?:password|passwd|secret|token|[_-]key|apikey|credentials?)=)[^\\s\"\\\\]+",
              "(?i)((?:password|passwd): )[^\\s\"\\\\]+",
              // Base64, such as a line of a key. Docker's hexadecimal IDs have no capital letter.
              "()(?<![A-Za-z0-9+/])(?=[a-z0-9+/]*+[A-Z])[A-Za-z0-9+/]{60,}")
          .map(Pattern::compile)
          .toList();

  private final List<String> values;

  /** Creates a redactor that also finds each line and the JSON and Base64 forms of the values. */
  public SecretRedactor(Collection<String> secrets) {
    this.values =
        secrets.stream()
            .filter(secret -> secret.length() >= MIN_LENGTH)
            .flatMap(SecretRedactor::forms)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  private static Stream<String> forms(String secret) {
    Stream<String> lines =
        secret
            .lines()
            .map(String::strip)
            .filter(line -> line.length() >= MIN_LENGTH)
            .flatMap(line -> {
              String json = JsonText.compact(new JsonValue.Text(line));
              return Stream.of(line, json.substring(1, json.length() - 1));
            });
    return Stream.concat(
        lines,
        Stream.of(Base64.getEncoder().withoutPadding().encodeToString(secret.getBytes(UTF_8))));
  }

  public String redact(String text) {
    String result = text;
    for (String value : values) {
      result = result.replace(value, REDACTED);
    }
    for (Pattern pattern : PATTERNS) {
      result = pattern.matcher(result).replaceAll("$1" + REDACTED);
    }
    return result;
  }

  public SupportFiles redact(Map<String, String> files) {
    SortedMap<String, String> redacted = new TreeMap<>();
    files.forEach((name, text) -> redacted.put(name, redact(text)));
    return new SupportFiles(redacted);
  }
}
