package org.personalcontainers.cli.stack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.BindMapping;
import org.personalcontainers.core.api.UploadPiece;
import org.personalcontainers.core.api.UploadPiece.UploadEntry;
import org.personalcontainers.core.api.UploadResult;
import org.personalcontainers.core.api.UploadResult.UploadState;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.spec.HostPath;

/** Uploads one local file or directory to the cluster volume, in pieces. */
final class BindSourceUploader {
  private static final int PIECE_BYTES = 256 * 1024;
  private static final int MAX_FILES = 20_000;

  private final BindSourcePath source;
  private final HostPath target;
  private final List<LocalEntry> entries = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private final String id = UUID.randomUUID().toString().replace("-", "");
  private final List<UploadEntry> piece = new ArrayList<>();
  private long totalBytes;
  private long sentBytes;
  private int pieceBytes;
  private boolean first = true;

  private record LocalEntry(Path file, String path, int mode, boolean directory) {}

  private BindSourceUploader(BindMapping mount) {
    this.source = mount.source();
    this.target = mount.path().orElseThrow();
  }

  /** Lists the content, and fails if it is unreadable or too large. Sends nothing. */
  static BindSourceUploader scan(BindMapping mount, LocalBindSources sources) {
    BindSourceUploader uploader = new BindSourceUploader(mount);
    try {
      uploader.scan(sources.resolve(mount.source()).orElseThrow().toRealPath(), "");
    } catch (IOException e) {
      throw LocalBindSources.unreadable(mount.source(), e);
    }
    if (!uploader.skipped.isEmpty()) {
      sources
          .console()
          .warn(
              "symbolic links and special files in %s are not uploaded: %s%s"
                  .formatted(
                      mount.source(),
                      uploader.skipped.getFirst(),
                      uploader.skipped.size() > 1
                          ? " and " + (uploader.skipped.size() - 1) + " more"
                          : ""));
    }
    return uploader;
  }

  private void scan(Path file, String path) throws IOException {
    PosixFileAttributes attributes =
        Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!attributes.isDirectory() && !attributes.isRegularFile()) {
      skipped.add(path);
      return;
    }
    if (!Files.isReadable(file)) {
      throw new AccessDeniedException(file.toString());
    }
    int mode = attributes.permissions().stream().mapToInt(BindSourceUploader::bit).sum();
    entries.add(new LocalEntry(file, path, mode, attributes.isDirectory()));
    totalBytes += attributes.isDirectory() ? 0 : attributes.size();
    if (entries.size() > MAX_FILES || totalBytes > UploadPiece.MAX_TOTAL_BYTES) {
      throw CliException.invalidInput(
          "%s is too large to upload: the limits are 1 GiB and %d files\nCopy it to %s on a node, for example with rsync, and deploy again."
              .formatted(source, MAX_FILES, target));
    }
    if (attributes.isDirectory()) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(file)) {
        for (Path child : children) {
          // Unlike the path, the URI has the correct non-ASCII name in the C locale.
          String name = child.toUri().getPath().replaceFirst("(?s).*/(?=.)", "").replace("/", "");
          scan(child, path.isEmpty() ? name : path + "/" + name);
        }
      }
    }
  }

  private static int bit(PosixFilePermission permission) {
    return switch (permission) {
      case OWNER_READ -> 0400;
      case OWNER_WRITE -> 0200;
      case OWNER_EXECUTE -> 0100;
      case GROUP_READ -> 040;
      case GROUP_WRITE -> 020;
      case GROUP_EXECUTE -> 010;
      case OTHERS_READ -> 04;
      case OTHERS_WRITE -> 02;
      case OTHERS_EXECUTE -> 01;
    };
  }

  /** Stops if the path exists, for example because its parent was just uploaded. */
  void upload(Function<UploadPiece, UploadResult> sender, ProgressDisplay progress) {
    try {
      for (LocalEntry entry : entries) {
        if (!add(entry, sender, progress)) {
          showSkipped(progress);
          return;
        }
      }
    } catch (IOException e) {
      throw LocalBindSources.unreadable(source, e);
    }
    if (send(sender, true) == UploadState.EXISTS) {
      showSkipped(progress);
      return;
    }
    long files = entries.stream().filter(entry -> !entry.directory()).count();
    progress.show(
        List.of("Uploaded %s (%d %s)".formatted(source, files, files == 1 ? "file" : "files")));
  }

  private void showSkipped(ProgressDisplay progress) {
    progress.show(List.of("Skipped " + source + ": " + target + " now exists"));
  }

  /** Sends the pieces that become full. Returns false if the path exists. */
  private boolean add(
      LocalEntry entry, Function<UploadPiece, UploadResult> sender, ProgressDisplay progress)
      throws IOException {
    try (InputStream in =
        entry.directory() ? InputStream.nullInputStream() : Files.newInputStream(entry.file())) {
      long offset = 0;
      do {
        if (pieceBytes == PIECE_BYTES || piece.size() == UploadPiece.MAX_ENTRIES) {
          if (send(sender, false) == UploadState.EXISTS) {
            return false;
          }
          long percent = Math.min(9, 10 * sentBytes / Math.max(1, totalBytes)) * 10;
          progress.show(List.of("Uploading " + source + ": " + percent + "%"));
        }
        byte[] content = in.readNBytes(PIECE_BYTES - pieceBytes);
        piece.add(
            new UploadEntry(
                entry.path(),
                entry.mode(),
                offset,
                entry.directory()
                    ? Optional.empty()
                    : Optional.of(Base64.getEncoder().encodeToString(content))));
        offset += content.length;
        pieceBytes += content.length;
      } while (pieceBytes == PIECE_BYTES);
    }
    return true;
  }

  private UploadState send(Function<UploadPiece, UploadResult> sender, boolean last) {
    UploadResult result = sender.apply(new UploadPiece(source, id, first, last, piece));
    first = false;
    sentBytes += pieceBytes;
    pieceBytes = 0;
    piece.clear();
    return result.state();
  }
}
