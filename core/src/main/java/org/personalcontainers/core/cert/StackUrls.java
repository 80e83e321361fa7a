package org.personalcontainers.core.cert;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.ComposeFile;

/** Derives the HTTPS URLs of a stack from its Traefik labels. */
public final class StackUrls {
  private static final Pattern PATH = Pattern.compile("PathPrefix\\(`([^`]*)`\\)");

  private StackUrls() {}

  public static List<String> of(ComposeFile file, int internalPort) {
    return file.services().values().stream()
        .flatMap(service -> of(service.metadata().deployLabels(), internalPort).stream())
        .toList();
  }

  /** Returns the published ports, such as 8080/tcp. */
  public static List<String> ports(ComposeFile file) {
    return file.services().values().stream()
        .flatMap(service -> service.resources().ports().stream())
        .flatMap(port ->
            port
                .published()
                .map(range -> range + "/" + port.protocol().name().toLowerCase(Locale.ROOT))
                .stream())
        .distinct()
        .toList();
  }

  public static List<String> of(SortedMap<String, String> labels, int internalPort) {
    Set<CertificateDomain> internal = TraefikHostNames.internalNames(labels);
    return TraefikHostNames.of(labels).stream()
        .filter(name -> !name.isWildcard())
        .map(name -> name.value() + (internal.contains(name) ? ":" + internalPort : ""))
        .map(name -> "https://" + name + path(labels))
        .toList();
  }

  /** Returns the path prefix if there is exactly one. */
  private static String path(SortedMap<String, String> labels) {
    List<String> paths =
        labels.values().stream()
            .flatMap(label -> PATH.matcher(label).results())
            .map(path -> path.group(1))
            .toList();
    return paths.size() == 1 ? paths.getFirst() : "";
  }
}
