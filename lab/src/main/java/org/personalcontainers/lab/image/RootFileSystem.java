package org.personalcontainers.lab.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.LabException;

/** The root file system of an image being built, in a directory on the host. */
record RootFileSystem(Path root) {
  private static final List<String> MERGED = List.of("bin", "sbin", "lib", "lib64");

  /** Creates an empty tree with Debian's merged /usr layout. */
  static RootFileSystem create(Path root) {
    RootFileSystem tree = new RootFileSystem(root);
    for (String name : MERGED) {
      HostFiles.createDirectory(root.resolve("usr").resolve(name));
      tree.link("/" + name, "usr/" + name);
    }
    return tree;
  }

  /** Maps an image path to the host path. */
  Path resolve(String path) {
    return root.resolve(path.substring(1));
  }

  /** Copies a file or a whole directory, following symbolic links. */
  void copy(Path from, String to) {
    HostFiles.createDirectory(parent(to));
    HostCommand.of("cp", "-rLT", "--remove-destination", from.toString(), resolve(to).toString())
        .runChecked();
  }

  void write(String path, String content) {
    try {
      Files.createDirectories(parent(path));
      Files.writeString(resolve(path), content);
    } catch (IOException e) {
      throw new LabException("cannot write " + resolve(path) + ": " + e, e);
    }
  }

  void link(String path, String target) {
    try {
      Files.createSymbolicLink(resolve(path), Path.of(target));
    } catch (IOException e) {
      throw new LabException("cannot create " + resolve(path) + ": " + e, e);
    }
  }

  void makeExecutable(String path) {
    HostCommand.of("chmod", "755", resolve(path).toString()).runChecked();
  }

  /** Makes the permissions independent of the host's umask. */
  void normalizePermissions() {
    HostCommand.of("chmod", "-R", "u+w,go-w,a+rX", root.toString()).runChecked();
    createWritableDirectory("/tmp");
  }

  void createWritableDirectory(String path) {
    HostFiles.createDirectory(resolve(path));
    HostCommand.of("chmod", "1777", resolve(path).toString()).runChecked();
  }

  private Path parent(String path) {
    return resolve(path).resolve("..").normalize();
  }
}
