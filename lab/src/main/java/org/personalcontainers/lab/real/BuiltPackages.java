package org.personalcontainers.lab.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The project's Debian packages, as built in the checkout: MODULE/target/*.deb. */
public record BuiltPackages(List<Path> files) {
  public BuiltPackages {
    files = List.copyOf(files);
  }

  /** PC_LAB_PACKAGES can name another directory with packages, such as that of a release. */
  public static BuiltPackages fromCheckout() {
    String directory = System.getenv("PC_LAB_PACKAGES");
    if (directory != null) {
      BuiltPackages packages = in(Stream.of(Path.of(directory)));
      if (packages.files().isEmpty()) {
        throw new LabException.InvalidRequestException(
            "PC_LAB_PACKAGES: " + directory + " has no .deb files; specify an absolute path");
      }
      return packages;
    }
    return in(
        Checkout.findRoot().stream()
            .flatMap(root -> HostFiles.list(root).stream())
            .filter(module -> Files.isRegularFile(module.resolve("pom.xml")))
            .map(module -> module.resolve("target")));
  }

  private static BuiltPackages in(Stream<Path> directories) {
    return new BuiltPackages(
        directories
            .flatMap(directory -> HostFiles.list(directory).stream())
            .filter(file -> file.toString().endsWith(".deb"))
            .toList());
  }

  String hash() {
    return NodeImageRecipe.hashOfFiles(files);
  }

  /**
   * Copies the packages to a directory on a running node, creating it if needed. Does not install
   * them.
   */
  public void copyTo(RealNode node, String directory) {
    node.output("mkdir", "-p", directory);
    String target = node.hostPath(directory).toString();
    files.forEach(file -> HostCommand.of("cp", file.toString(), target).runChecked());
  }

  @Override
  public String toString() {
    return files.stream()
        .map(file -> file.getFileName().toString())
        .collect(Collectors.joining(", "));
  }
}
