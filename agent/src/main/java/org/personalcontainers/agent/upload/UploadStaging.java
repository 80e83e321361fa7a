package org.personalcontainers.agent.upload;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.UploadPiece;
import org.personalcontainers.core.api.workload.UploadPiece.UploadEntry;
import org.personalcontainers.core.api.workload.UploadResult.Difference;
import org.personalcontainers.core.api.workload.UploadResult.UploadState;

/**
 * Assembles an upload in the volume's private directory, and then renames it to its path.
 *
 * <p>Deployers cannot mount the private directory, so it contains only what this class creates.
 * Containers can replace any part of the stack's directory with a symbolic link at any time. It is
 * therefore accessed only through directory handles, without following links.
 *
 * @param volume the mount point
 * @param target the path to create, relative to the mount point
 */
record UploadStaging(Path volume, Path target) {
  /** An upload that has received no piece for this long was interrupted, and is deleted. */
  static final Duration MAX_IDLE = Duration.ofHours(1);

  /** Exists while an upload is complete so far. It has the time of the last piece. */
  private static final String MARKER = "active";

  private static final int SETGID = 02000;

  UploadState state() throws IOException {
    return atFirstMissing((_, _) -> UploadState.PENDING);
  }

  UploadState write(UploadPiece piece, Instant now) throws IOException {
    Path uploads = volume.resolve("private/.uploads");
    Path staging = uploads.resolve(piece.id());
    boolean overwrites = piece.mode() == UploadPiece.Mode.OVERWRITE;
    if (!overwrites && state() == UploadState.EXISTS) {
      delete(staging);
      return UploadState.EXISTS;
    }
    if (piece.first()) {
      createDirectory(uploads, 0700);
      deleteInterrupted(uploads, now);
      start(staging);
    } else if (!Files.exists(staging.resolve(MARKER))) {
      throw new IOException("the earlier pieces of the upload are missing");
    }
    Files.setLastModifiedTime(staging.resolve(MARKER), FileTime.from(now));
    for (UploadEntry entry : piece.entries()) {
      Path path = resolve(staging.resolve(target), entry.path());
      if (overwrites) {
        Files.createDirectories(path.resolve("..").normalize());
      }
      write(path, entry);
    }
    if (overwrites && piece.last()) {
      try (DirectoryStream<Path> root = Files.newDirectoryStream(volume)) {
        merge(staging.resolve(target.getName(0)), (SecureDirectoryStream<Path>) root);
      }
      delete(staging);
      return UploadState.UPLOADED;
    }
    return piece.last() ? finish(staging) : UploadState.PENDING;
  }

  /**
   * Keeps the directories, which containers have mounted, and the owner and mode of a replaced
   * file. A new one gets the owner of its directory.
   */
  private static void merge(Path staged, SecureDirectoryStream<Path> parent) throws IOException {
    Path name = staged.getName(staged.getNameCount() - 1);
    Optional<PosixFileAttributes> old = attributes(parent, name);
    if (Files.isDirectory(staged) && old.filter(PosixFileAttributes::isDirectory).isPresent()) {
      try (Stream<Path> children = Files.list(staged);
          SecureDirectoryStream<Path> directory = parent.newDirectoryStream(name, NOFOLLOW_LINKS)) {
        for (Path child : children.toList()) {
          merge(child, directory);
        }
      }
      return;
    }
    PosixFileAttributes model =
        old.orElse(parent.getFileAttributeView(PosixFileAttributeView.class).readAttributes());
    try (Stream<Path> all = Files.walk(staged)) {
      for (Path path : all.toList()) {
        Files.setOwner(path, model.owner());
        Files.setAttribute(path, "posix:group", model.group());
      }
    }
    if (model.isRegularFile()) {
      Files.setPosixFilePermissions(staged, model.permissions());
    }
    parent.move(staged, parent, name);
  }

  private static Optional<PosixFileAttributes> attributes(
      SecureDirectoryStream<Path> parent, Path name) throws IOException {
    try {
      return Optional.of(
          parent
              .getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS)
              .readAttributes());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  List<Difference> compare(List<UploadEntry> entries) throws IOException {
    List<Difference> found = new ArrayList<>();
    try (DirectoryStream<Path> root = Files.newDirectoryStream(volume)) {
      for (UploadEntry entry : entries) {
        found.add(
            compare(
                (SecureDirectoryStream<Path>) root,
                volume.relativize(resolve(volume.resolve(target), entry.path())),
                entry));
      }
    }
    return found;
  }

  private static Difference compare(
      SecureDirectoryStream<Path> parent, Path path, UploadEntry entry) throws IOException {
    Path name = path.getName(0);
    PosixFileAttributes old = attributes(parent, name).orElse(null);
    if (old == null) {
      return Difference.NEW;
    }
    if (old.isDirectory() != (path.getNameCount() > 1 || entry.content().isEmpty())) {
      throw new IOException(name + " is a directory on only one side; delete or rename it");
    }
    if (path.getNameCount() > 1) {
      try (SecureDirectoryStream<Path> child = parent.newDirectoryStream(name, NOFOLLOW_LINKS)) {
        return compare(child, path.subpath(1, path.getNameCount()), entry);
      }
    }
    if (!old.isRegularFile() || old.size() != entry.offset()) {
      return old.isDirectory() ? Difference.NONE : Difference.CHANGED;
    }
    // With WRITE, the call does not block if a container has just replaced the file with a FIFO.
    try (var file =
        parent.newByteChannel(name, Set.of(StandardOpenOption.READ, WRITE, NOFOLLOW_LINKS))) {
      return entry
              .content()
              .orElseThrow()
              .equals(UploadPiece.hash(file, Math.min(file.size(), old.size())))
          ? Difference.NONE
          : Difference.CHANGED;
    }
  }

  /** Also stages the parent directories, in case they are missing. */
  private void start(Path staging) throws IOException {
    createDirectory(staging, 0700);
    for (int depth = 1; depth < target.getNameCount(); depth++) {
      createDirectory(staging.resolve(target.subpath(0, depth)), 0775);
    }
    Files.write(staging.resolve(MARKER), new byte[0]);
  }

  private UploadState finish(Path staging) throws IOException {
    UploadState state =
        atFirstMissing((parent, depth) -> {
          parent.move(staging.resolve(target.subpath(0, depth + 1)), parent, target.getName(depth));
          return UploadState.UPLOADED;
        });
    try (FileChannel directory = FileChannel.open(staging)) {
      directory.force(true);
    }
    delete(staging);
    return state;
  }

  /** Goes through a URI, because the JVM rejects non-ASCII paths in the C locale. */
  private static Path resolve(Path root, String relative) {
    String encoded =
        URLEncoder.encode(relative, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
    return Path.of(URI.create(root.toUri().toString().replaceFirst("/?$", "/") + encoded));
  }

  private static void write(Path path, UploadEntry entry) throws IOException {
    if (entry.content().isEmpty()) {
      createDirectory(path, entry.mode() | 0700);
      return;
    }
    ByteBuffer content = ByteBuffer.wrap(Base64.getDecoder().decode(entry.content().get()));
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.CREATE, WRITE, NOFOLLOW_LINKS)) {
      while (content.hasRemaining()) {
        file.write(content, entry.offset() + content.position());
      }
      Files.setAttribute(path, "unix:mode", entry.mode() | 0600);
      file.force(true);
    }
  }

  /** Like all directories of the volume, it passes the docker group on to new files. */
  private static void createDirectory(Path path, int mode) throws IOException {
    if (!Files.isDirectory(path, NOFOLLOW_LINKS)) {
      Files.createDirectory(path);
    }
    Files.setAttribute(path, "unix:mode", SETGID | mode);
  }

  private interface MissingPathAction {
    UploadState run(SecureDirectoryStream<Path> parent, int depth) throws IOException;
  }

  /**
   * Runs the action in the deepest existing parent of the target. A file or link in place of a
   * parent counts as existing data.
   */
  private UploadState atFirstMissing(MissingPathAction action) throws IOException {
    try (DirectoryStream<Path> root = Files.newDirectoryStream(volume)) {
      return descend((SecureDirectoryStream<Path>) root, 0, action);
    }
  }

  private UploadState descend(
      SecureDirectoryStream<Path> parent, int depth, MissingPathAction action) throws IOException {
    Path name = target.getName(depth);
    PosixFileAttributes found = attributes(parent, name).orElse(null);
    if (found == null) {
      return action.run(parent, depth);
    }
    if (!found.isDirectory() || depth == target.getNameCount() - 1) {
      return UploadState.EXISTS;
    }
    try (SecureDirectoryStream<Path> child = parent.newDirectoryStream(name, NOFOLLOW_LINKS)) {
      return descend(child, depth + 1, action);
    }
  }

  private static void deleteInterrupted(Path uploads, Instant now) throws IOException {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(uploads)) {
      for (Path staging : all) {
        Path marker = staging.resolve(MARKER);
        FileTime used = Files.getLastModifiedTime(Files.exists(marker) ? marker : staging);
        if (used.toInstant().plus(MAX_IDLE).isBefore(now)) {
          delete(staging);
        }
      }
    }
  }

  private static void delete(Path staging) throws IOException {
    Files.deleteIfExists(staging.resolve(MARKER));
    deleteTree(staging);
  }

  static void deleteTree(Path path) throws IOException {
    if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
        for (Path child : children) {
          deleteTree(child);
        }
      }
    }
    Files.deleteIfExists(path);
  }
}
