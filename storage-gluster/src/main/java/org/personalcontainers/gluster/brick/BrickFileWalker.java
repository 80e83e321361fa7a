package org.personalcontainers.gluster.brick;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/** Visits the users' files in a brick or a local directory, which can change during the walk. */
public final class BrickFileWalker {
  private BrickFileWalker() {}

  /** Receives each file, directory and link, by its path below the root. */
  public interface Visitor {
    /** Returns false to end the walk. */
    boolean visit(Path relative, BasicFileAttributes attributes) throws IOException;
  }

  /** Visits a directory before its content, and follows no links. */
  public static void walk(Path root, Visitor visitor) throws IOException {
    if (!Files.isDirectory(root)) {
      throw new IOException(root + " is not a directory");
    }
    Walk walk = new Walk(root.toRealPath(), visitor);
    Files.walkFileTree(walk.root, walk);
  }

  private static final class Walk extends SimpleFileVisitor<Path> {
    private final Path root;
    private final Visitor visitor;

    Walk(Path root, Visitor visitor) {
      this.root = root;
      this.visitor = visitor;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
        throws IOException {
      if (directory.equals(root)) {
        return FileVisitResult.CONTINUE;
      }
      return isGlusterMetadata(root.relativize(directory).toString())
          ? FileVisitResult.SKIP_SUBTREE
          : visitFile(directory, attributes);
    }

    private static boolean isGlusterMetadata(String path) {
      return path.equals(".glusterfs")
          || path.equals(".trashcan")
          || path.startsWith(".glusterfs-anonymous-inode");
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      try {
        return visitor.visit(root.relativize(file), attributes)
            ? FileVisitResult.CONTINUE
            : FileVisitResult.TERMINATE;
      } catch (NoSuchFileException e) {
        return visitFileFailed(file, e);
      }
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
      if (!(failure instanceof NoSuchFileException)) {
        throw failure;
      }
      return FileVisitResult.CONTINUE;
    }
  }
}
