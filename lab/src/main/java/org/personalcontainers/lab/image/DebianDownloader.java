package org.personalcontainers.lab.image;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.DebianMirror;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabLock;

/**
 * Downloads Debian packages with the host's apt and mirror. It uses separate package lists, because
 * the host may run another release, and installs nothing on the host.
 */
record DebianDownloader(Path home, CpuArchitecture architecture, List<String> suites) {
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(10);
  private static final Path KEYRING = Path.of("/usr/share/keyrings/debian-archive-keyring.gpg");

  /** For packages that Debian has since removed, such as Netdata. */
  private static final String PREVIOUS_SUITE = "bookworm";

  static final String NEXT_SUITE = "forky";

  static DebianDownloader stable(Path home, CpuArchitecture architecture) {
    return new DebianDownloader(
        home.resolve("debian"), architecture, List.of(DebianMirror.SUITE, PREVIOUS_SUITE));
  }

  /** Has its own package lists, so that other images do not get the newer libraries. */
  static DebianDownloader next(Path home, CpuArchitecture architecture) {
    return new DebianDownloader(
        home.resolve("debian-" + NEXT_SUITE), architecture, List.of(NEXT_SUITE));
  }

  /**
   * Downloads and unpacks the packages and their dependencies without running maintainer scripts.
   */
  DebianFiles unpack(List<String> packages, Path scratch) {
    Path archives = scratch.resolve("archives");
    try (LabLock _ = LabLock.packageLists(home)) {
      fetch(packages, archives);
    }
    RootFileSystem tree = RootFileSystem.create(scratch.resolve("debian"));
    HostFiles.list(archives).stream()
        .filter(file -> file.toString().endsWith(".deb"))
        .forEach(file ->
            HostCommand.of("dpkg-deb", "-x", file.toString(), tree.root().toString())
                .withTimeout(DOWNLOAD_TIMEOUT)
                .runChecked());
    return new DebianFiles(tree);
  }

  /** Updates the package lists and retries once, because they may be outdated or missing. */
  private void fetch(List<String> packages, Path archives) {
    HostFiles.createDirectory(archives.resolve("partial"));
    if (!download(packages, archives).ok()) {
      update();
      CommandResult second = download(packages, archives);
      if (!second.ok()) {
        throw new LabException(
            "apt-get cannot download "
                + String.join(", ", packages)
                + " from Debian "
                + suites.getFirst()
                + ": "
                + second.errorSummary()
                + "; if the mirror has a newer version, update the recipe");
      }
    }
  }

  private CommandResult download(List<String> packages, Path archives) {
    List<String> arguments = new ArrayList<>(List.of("install", "-y", "--download-only"));
    arguments.addAll(List.of("-o", "Dir::Cache::archives=" + archives));
    arguments.addAll(packages);
    return apt(arguments);
  }

  private void update() {
    HostFiles.createDirectory(home.resolve("state/lists/partial"));
    HostFiles.createDirectory(home.resolve("cache"));
    String source = "deb [signed-by=%s] %s ".formatted(KEYRING, DebianMirror.ofHost());
    HostFiles.write(
        home.resolve("sources.list"),
        suites.stream().map(suite -> source + suite + " main").collect(Collectors.joining("\n")));
    CommandResult result = apt(List.of("update"));
    if (!result.ok()) {
      throw new LabException(
          "apt-get cannot update the package lists of Debian "
              + suites.getFirst()
              + ": "
              + result.errorSummary());
    }
  }

  /**
   * Uses the host's proxy and CA settings, but not its sources, preferences or installed packages.
   */
  private CommandResult apt(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("apt-get", "-q"));
    for (String setting :
        List.of(
            "Dir::State=" + home.resolve("state"),
            "Dir::State::status=/dev/null",
            "Dir::Cache=" + home.resolve("cache"),
            "Dir::Cache::pkgcache=pkgcache.bin",
            "Dir::Cache::srcpkgcache=srcpkgcache.bin",
            "Dir::Etc::sourcelist=" + home.resolve("sources.list"),
            "Dir::Etc::sourceparts=/dev/null",
            "Dir::Etc::preferences=/dev/null",
            "Dir::Etc::preferencesparts=/dev/null",
            "APT::Architecture=" + architecture,
            "APT::Architectures=" + architecture,
            "APT::Install-Recommends=false",
            "APT::Sandbox::User=root")) {
      command.addAll(List.of("-o", setting));
    }
    command.addAll(arguments);
    return HostCommand.of(command).withTimeout(DOWNLOAD_TIMEOUT).run();
  }
}
