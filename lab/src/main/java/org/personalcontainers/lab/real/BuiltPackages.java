package org.personalcontainers.lab.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The project's Debian packages, as built in the checkout: MODULE/target/*.deb. */
public record BuiltPackages(List<Path> files) {
  /**
   * Each package builds an AOT cache, which takes seconds on an idle machine and minutes on a busy
   * or emulated one.
   */
  private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(30);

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

  /** Installs the packages on a mounted system disk without starting their services. */
  void installInto(Path tree) {
    Path target = tree.resolve("root/packages");
    HostFiles.createDirectory(target);
    files.forEach(file -> HostCommand.of("cp", file.toString(), target.toString()).runChecked());
    Path policy = tree.resolve("usr/sbin/policy-rc.d");
    HostFiles.write(policy, "#!/bin/sh\nexit 101");
    HostCommand.of("chmod", "755", policy.toString()).runChecked();
    CommandResult output =
        HostCommand.of("chroot", tree.toString(), "sh", "-c", "dpkg -i /root/packages/*.deb")
            .withTimeout(INSTALL_TIMEOUT)
            .run();
    HostFiles.deleteTree(target);
    HostFiles.delete(policy);
    if (!output.ok()) {
      throw new LabException("cannot install " + this + " on a node: " + output.errorSummary());
    }
  }

  @Override
  public String toString() {
    return files.stream()
        .map(file -> file.getFileName().toString())
        .collect(Collectors.joining(", "));
  }
}
