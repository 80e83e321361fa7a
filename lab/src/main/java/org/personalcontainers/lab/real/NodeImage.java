package org.personalcontainers.lab.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Builds the system disk that every node starts from, once per recipe: a complete Debian on ext4.
 * Also builds a minimal container image that switches its root to such a disk.
 */
final class NodeImage {
  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(45);

  private final LabHome home;
  private final CpuArchitecture architecture;
  private final LabDockerEngine engine;
  private final DiskPool pool;
  private final SystemDiskCache disks;
  private final NodeImageRecipe recipe = NodeImageRecipe.current();

  NodeImage(LabHome home, CpuArchitecture architecture) {
    this.home = home;
    this.architecture = architecture;
    this.engine = new LabDockerEngine(home);
    this.pool = new DiskPool(home);
    this.disks =
        new SystemDiskCache(
            isNative() ? pool.baseImages() : pool.baseImages().resolve(architecture.toString()));
  }

  /** Returns the name of the container image that boots a system disk. */
  static String bootImage() {
    return "personal-containers-lab:" + NodeImageRecipe.current().bootImageHash();
  }

  private boolean isNative() {
    return architecture == CpuArchitecture.ofHost();
  }

  /** Returns the system disk without the project's packages. */
  Path plain() {
    return disks.directory().resolve(recipe.hash() + ".img");
  }

  void ensureBuilt(ProgressReporter progress) {
    if (!Files.exists(plain())) {
      build(progress);
    }
    disks.markUsed(plain(), Instant.now());
  }

  void ensureBootImage(ProgressReporter progress) {
    if (!engine.docker("image", "inspect", bootImage()).run().ok()) {
      try (LabLock _ = LabLock.home(home, progress)) {
        ensureBuilt(progress);
        importBootImage();
      }
    }
  }

  /** Returns a system disk with the given Docker version and packages, for a container or a VM. */
  Path withPackages(
      LabDockerVersion docker, boolean vm, BuiltPackages packages, ProgressReporter progress) {
    Path base =
        switch (docker) {
          case V26 -> plain();
          case V28 -> withDocker28(progress);
          case V29 ->
              derive(
                  withDocker28(progress),
                  recipe.docker29Hash(),
                  "Docker 29",
                  this::installDocker29,
                  progress);
        };
    if (vm) {
      base = derive(base, recipe.vmHash(), "the kernel", this::installKernel, progress);
    }
    return packages.files().isEmpty()
        ? base
        : derive(
            base,
            packages.hash(),
            packages.toString(),
            tree -> installPackages(packages, tree),
            progress);
  }

  /** Returns a cached copy of the base disk, on whose mounted tree the installer has run. */
  private Path derive(
      Path base,
      String hash,
      String software,
      Consumer<Path> installer,
      ProgressReporter progress) {
    Path disk =
        base.resolveSibling(base.getFileName().toString().replace(".img", "-" + hash + ".img"));
    if (!Files.exists(disk)) {
      progress.report("Installing " + software + " on the nodes' system disk.");
      install(base, installer, disk);
      disks.evictOldest(plain(), Instant.now());
    }
    return disks.markUsed(disk, Instant.now());
  }

  private Path withDocker28(ProgressReporter progress) {
    return derive(plain(), recipe.docker28Hash(), "Docker 28", this::installDocker28, progress);
  }

  private void installDocker29(Path tree) {
    HostPrerequisites.ensureInstalled("go", "golang-go");
    runScript(recipe.docker29Script(), tree.toString());
  }

  private void installDocker28(Path tree) {
    if (!isNative()) {
      throw new LabException.InvalidRequestException(
          "Docker 28 and 29 are available only for the host's architecture; use --docker 26");
    }
    runScript(recipe.docker28Script(), tree.toString(), DebianMirror.ofHost());
  }

  private void installPackages(BuiltPackages packages, Path tree) {
    Stream<Path> directories = Stream.of(tree, disks.directory().resolve("heal-fix"));
    runScript(
        NodeImageRecipe.resource("install-packages.sh"),
        Stream.concat(directories, packages.files().stream())
            .map(Path::toString)
            .toArray(String[]::new));
  }

  private void installKernel(Path tree) {
    runScript(
        recipe.vmScript(),
        tree.toString(),
        DebianMirror.ofHost(),
        recipe.suite(),
        architecture.toString());
  }

  private void runScript(String text, String... arguments) {
    Path script = home.build().resolve("script.sh");
    HostFiles.write(script, text);
    List<String> command = new ArrayList<>(List.of("sh", script.toString()));
    command.addAll(List.of(arguments));
    HostCommand.of(command).withTimeout(BUILD_TIMEOUT).runChecked();
  }

  private void build(ProgressReporter progress) {
    pool.requireFreeSpace();
    progress.report(
        "Building the node image (once per recipe; "
            + (isNative()
                ? "two to four minutes)."
                : "about 15 minutes, because it is emulated)."));
    clearBuild();
    HostFiles.createDirectory(tree());
    installDebian(progress);
    progress.report("  node packages");
    runScript(recipe.buildScript(), tree().toString());
    progress.report("  system disk");
    createDisk();
    clearBuild();
  }

  private void installDebian(ProgressReporter progress) {
    String image = "debian:" + recipe.suite();
    if (isNative()
        && engine.docker("pull", "-q", image).withTimeout(Duration.ofMinutes(3)).run().ok()) {
      progress.report("  Debian " + recipe.suite() + " from the image " + image);
      exportInto(image);
    } else {
      progress.report("  Debian " + recipe.suite() + " with debootstrap");
      debootstrap();
    }
  }

  private void exportInto(String image) {
    Path tar = home.build().resolve("debian.tar");
    String container = engine.docker("create", image, "true").output();
    engine
        .docker("export", "-o", tar.toString(), container)
        .withTimeout(BUILD_TIMEOUT)
        .runChecked();
    engine.docker("rm", container).runChecked();
    HostCommand.of("tar", "-xf", tar.toString(), "-C", tree().toString())
        .withTimeout(BUILD_TIMEOUT)
        .runChecked();
    HostFiles.delete(tar);
  }

  private void debootstrap() {
    HostCommand.of(
            "debootstrap",
            "--variant=minbase",
            "--arch=" + architecture,
            recipe.suite(),
            tree().toString(),
            DebianMirror.ofHost())
        .withTimeout(BUILD_TIMEOUT)
        .runChecked();
  }

  private void createDisk() {
    HostFiles.createDirectory(disks.directory());
    Path temporary = disks.directory().resolve(".fresh.img");
    HostFiles.delete(temporary);
    HostCommand.of(
            "mkfs.ext4",
            "-q",
            "-F",
            "-E",
            "lazy_itable_init=0,lazy_journal_init=0",
            "-d",
            tree().toString(),
            temporary.toString(),
            NodeDisks.SYSTEM_SIZE)
        .withTimeout(BUILD_TIMEOUT)
        .runChecked();
    HostCommand.of("cp", tree().resolve("usr/bin/busybox").toString(), busybox().toString())
        .runChecked();
    HostFiles.move(temporary, plain());
  }

  private void importBootImage() {
    clearBuild();
    Path root = home.build().resolve("starter");
    List.of("bin", "newroot", "proc", "sys", "dev", "run", "tmp")
        .forEach(name -> HostFiles.createDirectory(root.resolve(name)));
    HostFiles.write(root.resolve("lab-init"), recipe.initScript());
    HostCommand.of("chmod", "755", root.resolve("lab-init").toString()).runChecked();
    HostCommand.of("cp", busybox().toString(), root.resolve("bin/busybox").toString()).runChecked();
    List.of("sh", "mount", "umount", "hostname", "pivot_root")
        .forEach(name ->
            HostCommand.of("ln", "-s", "busybox", root.resolve("bin/" + name).toString())
                .runChecked());
    Path tar = home.build().resolve("starter.tar");
    HostCommand.of("tar", "-cf", tar.toString(), "-C", root.toString(), ".").runChecked();
    engine.docker("import", tar.toString(), bootImage()).runChecked();
    clearBuild();
  }

  private void install(Path base, Consumer<Path> installer, Path disk) {
    clearBuild();
    Path temporary = disks.directory().resolve(".fresh.img");
    DiskPool.copy(base, temporary);
    HostFiles.createDirectory(tree());
    HostCommand.of("mount", "-o", "loop", temporary.toString(), tree().toString()).runChecked();
    try {
      HostCommand.of("mount", "-t", "proc", "proc", tree().resolve("proc").toString()).runChecked();
      installer.accept(tree());
    } finally {
      clearBuild();
    }
    HostFiles.move(temporary, disk);
  }

  /** Unmounts what an interrupted build left mounted, then deletes the build directory. */
  private void clearBuild() {
    for (Path mountPoint : List.of(tree().resolve("proc"), tree())) {
      if (HostCommand.of("mountpoint", "-q", mountPoint.toString()).run().ok()) {
        HostCommand.of("umount", mountPoint.toString()).runChecked();
      }
    }
    HostFiles.deleteTree(home.build());
  }

  private Path tree() {
    return home.build().resolve("tree");
  }

  private Path busybox() {
    return disks.directory().resolve(recipe.hash() + ".busybox");
  }
}
