package org.personalcontainers.cli.install;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;

/** Where a new node gets the packages. */
sealed interface PackageSource {
  String PACKAGES = "--packages";
  String REPOSITORY = "--repository";
  String REPOSITORY_KEY = "--repository-key";

  /** An apt repository. Without a key, the node downloads the key from the repository. */
  record Repository(String url, Optional<String> key) implements PackageSource {
    public Repository {
      // The URL becomes part of a shell script and of an apt source.
      if (!url.matches("https?://[\\w.:/@%~+-]+")) {
        throw CliException.invalidInput(
            "invalid repository URL \"" + url + "\"\nUse a URL such as https://apt.example.org");
      }
      if (key.isEmpty() && !url.startsWith("https:")) {
        throw CliException.invalidInput(
            "the key of "
                + url
                + " cannot be downloaded securely\nUse an https URL, or pass the key with "
                + REPOSITORY_KEY);
      }
      url = url.replaceFirst("/+$", "");
    }

    @Override
    public String toString() {
      return url;
    }
  }

  /** Packages that are uploaded to the node. */
  record LocalFiles(List<Path> files) implements PackageSource {
    @Override
    public String toString() {
      return String.join(", ", files.stream().map(file -> file.toFile().getName()).toList());
    }
  }

  /** The launcher of a release sets PCCTL_REPOSITORY, and that of a checkout PCCTL_CHECKOUT. */
  static PackageSource of(Invocation cli, CliEnvironment environment) {
    if (cli.isSet(PACKAGES)) {
      Path directory = Path.of(cli.option(PACKAGES, ""));
      return findFiles(List.of(directory), directory, "Put the three .deb files there.");
    }
    return repository(cli, environment)
        .<PackageSource>map(repository -> repository)
        .or(() -> environment.variable("PCCTL_CHECKOUT").map(Path::of).map(PackageSource::built))
        .orElseThrow(() ->
            CliException.invalidInput(
                "no packages to install: this build of pcctl has no default repository\n"
                    + "Pass a directory with the .deb files (--packages DIR), or an apt"
                    + " repository (--repository URL)."));
  }

  static Optional<Repository> repository(Invocation cli, CliEnvironment environment) {
    Optional<String> key = cli.option(REPOSITORY_KEY).map(PackageSource::readKey);
    return cli.option(REPOSITORY)
        .or(() -> environment.variable("PCCTL_REPOSITORY"))
        .map(url -> new Repository(url, key));
  }

  private static String readKey(String file) {
    try {
      String key = Files.readString(Path.of(file));
      if (key.startsWith("-----BEGIN PGP PUBLIC KEY BLOCK-----")) {
        return key;
      }
    } catch (IOException e) {
      // A missing file and a binary key have the same remedy.
    }
    throw CliException.invalidInput(
        "cannot read an ASCII-armored public key from "
            + file
            + "\nUse the file personal-containers.asc of the repository.");
  }

  private static LocalFiles built(Path checkout) {
    return findFiles(
        Stream.of("agent", "manager", "cli").map(name -> checkout.resolve(name, "target")).toList(),
        checkout,
        "To build the packages, run there: mvn -pl agent,manager,cli -am package"
            + " -Dmaven.test.skip=true");
  }

  private static LocalFiles findFiles(List<Path> directories, Path location, String hint) {
    return new LocalFiles(
        Stream.of("personal-containers-agent", "personal-containers-manager", "pcctl")
            .map(name ->
                newest(name, directories)
                    .orElseThrow(() ->
                        CliException.invalidInput(
                            "no " + name + "_*.deb in " + location + "\n" + hint)))
            .toList());
  }

  private static Optional<Path> newest(String name, List<Path> directories) {
    return directories.stream()
        .map(directory -> directory.toFile().listFiles())
        .filter(Objects::nonNull)
        .flatMap(Stream::of)
        .filter(file -> file.getName().matches(name + "_.*\\.deb"))
        .max(Comparator.comparingLong(File::lastModified))
        .map(File::toPath);
  }
}
