package org.personalcontainers.lab.image;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.personalcontainers.lab.real.HostFiles;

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
        : new DebianDownloader(home.resolve("debian"), architecture).unpack(packages, scratch);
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
      case ImagePart.CaCertificates _ -> debian.installCaCertificates(tree);
      case ImagePart.Busybox _ -> debian.installBusybox(tree);
      case ImagePart.TextFile text -> install(text, tree);
    }
  }

  private static void install(ImagePart.TextFile text, RootFileSystem tree) {
    tree.write(text.path(), text.content());
    if (text.isScript()) {
      tree.makeExecutable(text.path());
    }
  }
}
