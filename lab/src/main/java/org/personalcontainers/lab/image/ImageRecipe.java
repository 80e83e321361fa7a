package org.personalcontainers.lab.image;

import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.DebianMirror;

/** Describes how to build an image. Equal recipes have the same hash. */
record ImageRecipe(ImageName name, List<ImagePart> parts, ContainerDefaults start) {
  /** Increase this when an unchanged recipe produces a different image. */
  private static final String BUILDER_VERSION = "1";

  ImageRecipe {
    parts = List.copyOf(parts);
  }

  /** The hash also covers the architecture and the Debian release. */
  String hash(CpuArchitecture architecture) {
    // A record's toString covers all components. If a newer Java formats it differently, the
    // images are rebuilt.
    String all =
        String.join("\n", BUILDER_VERSION, DebianMirror.SUITE, architecture.toString(), toString());
    return Sha256.of(all).hex().substring(0, 12);
  }

  /** Returns the Debian packages that the parts need. */
  List<String> packages() {
    return parts.stream().flatMap(part -> part.packages().stream()).distinct().sorted().toList();
  }

  String describeSources() {
    return parts.stream()
        .filter(part ->
            !(part instanceof ImagePart.TextFile || part instanceof ImagePart.WritableDirectory))
        .map(ImagePart::describe)
        .collect(Collectors.joining(", "));
  }
}
