package org.personalcontainers.lab.image;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.HostPrerequisites;

/** Builds images in a scratch directory of their own. */
record LocalImageBuilder(Path home, CpuArchitecture architecture) implements ImageBuilder {
  @Override
  public void build(ImageRecipe recipe, Path archive) {
    Path scratch = home.resolve("build-" + recipe.name().fileName());
    HostFiles.deleteTree(scratch);
    RootFileSystem tree = RootFileSystem.create(scratch.resolve("tree"));
    DebianFiles debian = fromDebian(recipe.packages(), scratch);
    recipe.parts().forEach(part -> install(part, debian, scratch, tree));
    tree.normalizePermissions();
    for (ImagePart part : recipe.parts()) {
      if (part instanceof ImagePart.WritableDirectory(String path)) {
        tree.createWritableDirectory(path);
      }
    }
    new ImageArchive(recipe, architecture).write(tree, scratch, archive);
    HostFiles.deleteTree(scratch);
  }

  private DebianFiles fromDebian(List<String> packages, Path scratch) {
    return packages.isEmpty()
        ? new DebianFiles(RootFileSystem.create(scratch.resolve("debian")))
        : DebianDownloader.stable(home, architecture).unpack(packages, scratch);
  }

  private void install(ImagePart part, DebianFiles debian, Path scratch, RootFileSystem tree) {
    switch (part) {
      case ImagePart.GoModule module -> GoToolchain.onHost().install(module, scratch, tree);
      case ImagePart.GoMain main ->
          GoToolchain.onHost()
              .install(main.module(), Map.of(main.file(), main.source()), scratch, tree);
      case ImagePart.WritableDirectory _ -> {} // Created after the permissions are normalized.
      case ImagePart.Wheel wheel -> new WheelExtractor(architecture).install(wheel, scratch, tree);
      case ImagePart.DebianPackage programs -> debian.install(programs, tree);
      case ImagePart.NextDebianPackage(ImagePart.DebianPackage programs) ->
          DebianDownloader.next(home, architecture)
              .unpack(programs.packages(), scratch.resolve(programs.name()))
              .install(programs, tree);
      case ImagePart.CaCertificates _ -> debian.installCaCertificates(tree);
      case ImagePart.Busybox _ -> debian.installBusybox(tree);
      case ImagePart.NpmPackages packages -> install(packages, tree);
      case ImagePart.CondaPackage conda -> install(conda, scratch, tree);
      case ImagePart.TextFile text -> install(text, tree);
    }
  }

  private static void install(ImagePart.NpmPackages packages, RootFileSystem tree) {
    HostPrerequisites.ensureInstalled("npm", "npm");
    ObjectNode manifest = JsonNodeFactory.instance.objectNode();
    packages.versions().forEach(manifest.putObject("dependencies")::put);
    packages.overrides().forEach(manifest.putObject("overrides")::put);
    tree.write("/usr/local/lib/package.json", manifest.toString());
    String prefix = "--prefix=" + tree.resolve("/usr/local/lib");
    HostCommand.of("npm", "install", "--ignore-scripts", "--no-audit", "--no-package-lock", prefix)
        .withTimeout(Duration.ofMinutes(15))
        .runChecked();
    HostFiles.createDirectory(tree.resolve("/usr/local/bin"));
    for (String name : packages.versions().keySet()) {
      tree.link("/usr/local/bin/" + name, "../lib/node_modules/.bin/" + name);
    }
  }

  private static void install(ImagePart.CondaPackage conda, Path scratch, RootFileSystem tree) {
    Path prefix = scratch.resolve("conda-" + conda.name());
    HostCommand.of(
            "micromamba",
            "create",
            "--yes",
            "--no-deps",
            "--channel=conda-forge",
            "--prefix=" + prefix,
            conda.name() + "==" + conda.version())
        .withTimeout(Duration.ofMinutes(10))
        .runChecked();
    tree.copy(prefix.resolve(conda.file().from()), conda.file().to());
  }

  private static void install(ImagePart.TextFile text, RootFileSystem tree) {
    tree.write(text.path(), text.content());
    if (text.isScript()) {
      tree.makeExecutable(text.path());
    }
  }
}
