package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.tree.YamlScalars;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.IpAddress;

/** Sets one key of the ingress section of cluster.yml, and leaves all other lines unchanged. */
public final class IngressEditor {
  /** The first line of the block determines the indentation. */
  private static final Pattern BLOCK_MAPPING =
      Pattern.compile("(?m)^ingress: *(?:#.*)?\\r?\\n( +)");

  private static final Pattern FLOW_MAPPING = Pattern.compile("(?m)^ingress: *\\{");

  private IngressEditor() {}

  /** Returns empty if the layout of the file does not allow the edit. */
  public static Optional<String> withEmail(EmailAddress email, String yaml) {
    return withEntry("email: " + YamlScalars.format(email.value()), yaml)
        .filter(text -> ingress(text).flatMap(IngressSpec::email).equals(Optional.of(email)))
        .findFirst();
  }

  /** Returns the text unchanged if its layout does not allow the edit. */
  public static String withVip(Optional<IpAddress> vip, String yaml) {
    String without = yaml.replaceFirst("(?m)^ +vip:.*\\n|^ingress: \\{vip: [0-9.]+}\\n", "");
    return Stream.concat(
            Stream.of(yaml, without), vip.stream().flatMap(it -> withEntry("vip: " + it, without)))
        .filter(text -> ingress(text).filter(it -> it.vip().equals(vip)).isPresent())
        .findFirst()
        .orElse(yaml);
  }

  private static Stream<String> withEntry(String entry, String yaml) {
    String line = Matcher.quoteReplacement(entry);
    return Stream.of(
        BLOCK_MAPPING.matcher(yaml).replaceFirst("$0" + line + "\n$1"),
        FLOW_MAPPING.matcher(yaml).replaceFirst("$0" + line + ", "),
        yaml + "\ningress: {" + entry + "}\n");
  }

  private static Optional<IngressSpec> ingress(String yaml) {
    return ClusterYaml.parse("cluster.yml", yaml)
            instanceof ClusterSpecResult.Valid(var spec, var _)
        ? Optional.of(spec.ingress())
        : Optional.empty();
  }
}
