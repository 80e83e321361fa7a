package org.personalcontainers.lab.image;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostFiles;

/**
 * Writes a single-layer image in the format of {@code docker save}. The same files always give a
 * byte-identical archive.
 */
record ImageArchive(ImageRecipe recipe, CpuArchitecture architecture) {
  private static final Duration PACK_TIMEOUT = Duration.ofMinutes(5);

  void write(RootFileSystem tree, Path scratch, Path archive) {
    Path layout = scratch.resolve("archive");
    HostFiles.createDirectory(layout);
    pack(tree.root(), List.of("."), layout.resolve("layer.tar"));
    ImageConfiguration configuration =
        new ImageConfiguration(recipe, architecture, Sha256.of(layout.resolve("layer.tar")));
    new RootFileSystem(layout).write("/" + configuration.file(), configuration.json());
    new RootFileSystem(layout).write("/manifest.json", configuration.manifest("layer.tar"));
    Path temporary = archive.resolveSibling("." + archive.getFileName());
    pack(layout, List.of("manifest.json", configuration.file(), "layer.tar"), temporary);
    HostFiles.move(temporary, archive);
  }

  private static void pack(Path directory, List<String> names, Path tar) {
    List<String> arguments = new ArrayList<>(List.of("tar", "-c", "-f", tar.toString()));
    arguments.addAll(List.of("--format=gnu", "--sort=name", "--mtime=@0"));
    arguments.addAll(List.of("--owner=0", "--group=0", "--numeric-owner"));
    arguments.addAll(List.of("-C", directory.toString()));
    arguments.addAll(names);
    HostCommand.of(arguments).withTimeout(PACK_TIMEOUT).runChecked();
  }
}
