package org.personalcontainers.lab.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.LabException;

/** The pcctl package of this checkout, unpacked and configured in a temporary directory. */
record UnpackedPackage(Path root) implements AutoCloseable {
  static UnpackedPackage fromCheckout() {
    Path file = findPackage();
    try {
      UnpackedPackage unpacked = new UnpackedPackage(Files.createTempDirectory("pcctl-bench"));
      unpacked.unpack(file);
      return unpacked;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  TimedCommand command(String... args) {
    return new TimedCommand(
        "pcctl " + String.join(" ", args),
        commandLine(List.of(root + "/usr/bin/pcctl"), args),
        Map.of("PCCTL_ROOT", root.toString()));
  }

  /** Runs the same jars on the same JVM without flags or an AOT cache. */
  TimedCommand onPlainJava(String... args) {
    String jars = root + "/usr/share/personal-containers/pcctl/*";
    String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
    return TimedCommand.of(
        "plain java, " + String.join(" ", args),
        commandLine(List.of(java, "-cp", jars, "org.personalcontainers.cli.Main"), args));
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void unpack(Path file) {
    run(Map.of(), "dpkg-deb", "--extract", file.toString(), root.toString());
    run(Map.of(), "dpkg-deb", "--control", file.toString(), root + "/DEBIAN");
    run(Map.of("DPKG_ROOT", root.toString()), root + "/DEBIAN/postinst", "configure");
  }

  private static void run(Map<String, String> environment, String... command) {
    new TimedCommand(command[0], List.of(command), environment).milliseconds();
  }

  private static List<String> commandLine(List<String> launcher, String... args) {
    return Stream.concat(launcher.stream(), Stream.of(args)).toList();
  }

  /** {@code ./pcctl lab} builds the package before it starts the lab. */
  private static Path findPackage() {
    Path target = Checkout.file("cli/target");
    try (Stream<Path> files = Files.list(target)) {
      return files
          .filter(file -> file.toString().endsWith(".deb"))
          .findFirst()
          .orElseThrow(() ->
              new LabException("no package in " + target + "; to build it, run: mvn package"));
    } catch (IOException e) {
      throw new LabException("cannot list " + target + ": " + e.getMessage(), e);
    }
  }
}
