package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.EmailAddress;
import org.personalcontainers.core.spec.tree.YamlScalars;

/** Adds the ACME email address to cluster.yml, and leaves all other lines unchanged. */
public final class IngressEmailEditor {
  /** The first line of the block determines the indentation. */
  private static final Pattern BLOCK_MAPPING =
      Pattern.compile("(?m)^ingress: *(?:#.*)?\\r?\\n( +)");

  private static final Pattern FLOW_MAPPING = Pattern.compile("(?m)^ingress: *\\{");

  private IngressEmailEditor() {}

  /** Returns empty if the layout of the file does not allow the edit. */
  public static Optional<String> withEmail(EmailAddress email, String yaml) {
    String entry = "email: " + YamlScalars.format(email.value());
    String line = Matcher.quoteReplacement(entry);
    return Stream.of(
            BLOCK_MAPPING.matcher(yaml).replaceFirst("$0" + line + "\n$1"),
            FLOW_MAPPING.matcher(yaml).replaceFirst("$0" + line + ", "),
            yaml + "\ningress: {" + entry + "}\n")
        .filter(text -> email(text).equals(Optional.of(email)))
        .findFirst();
  }

  private static Optional<EmailAddress> email(String yaml) {
    return ClusterYaml.parse("cluster.yml", yaml)
            instanceof ClusterSpecResult.Valid(var spec, var _)
        ? spec.ingress().email()
        : Optional.empty();
  }
}
