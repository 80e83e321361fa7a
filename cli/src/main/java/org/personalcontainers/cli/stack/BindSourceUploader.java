package org.personalcontainers.cli.stack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.workload.BindMapping;
import org.personalcontainers.core.api.workload.UploadPiece;
import org.personalcontainers.core.api.workload.UploadPiece.UploadEntry;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.api.workload.UploadResult.UploadState;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.value.HostPath;

/** Uploads one local file or directory to the cluster volume, in pieces. */
final class BindSourceUploader {
  private static final int PIECE_BYTES = 256 * 1024;
  private static final int MAX_FILES = 20_000;

  /** The agent renames this many files within one request. */
  private static final int OVERWRITE_BATCH = 100;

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
  private UploadPiece.Mode mode = UploadPiece.Mode.CREATE;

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

  /**
   * Limits the upload to what differs on the cluster, and returns the difference of each such path.
   */
  Map<String, UploadResult.Difference> compare(Function<UploadPiece, UploadResult> sender) {
    Map<String, UploadResult.Difference> differences = new TreeMap<>();
    List<List<LocalEntry>> batches =
        entries.stream().gather(Gatherers.windowFixed(UploadPiece.MAX_ENTRIES)).toList();
    entries.clear();
    for (List<LocalEntry> batch : batches) {
      List<UploadResult.Difference> found =
          sender
              .apply(
                  new UploadPiece(
                      source,
                      id,
                      false,
                      false,
                      batch.stream().map(this::describe).toList(),
                      UploadPiece.Mode.COMPARE))
              .differences();
      if (found.size() != batch.size()) {
        throw CliException.failed("the cluster cannot compare files").withHint("upgrade all nodes");
      }
      for (int i = 0; i < batch.size(); i++) {
        if (found.get(i) != UploadResult.Difference.NONE) {
          entries.add(batch.get(i));
          differences.put(
              (target + "/" + batch.get(i).path()).replaceFirst("/$", ""), found.get(i));
        }
      }
    }
    mode = UploadPiece.Mode.OVERWRITE;
    return differences;
  }

  private UploadEntry describe(LocalEntry entry) {
    if (entry.directory()) {
      return new UploadEntry(entry.path(), entry.mode(), 0, Optional.empty());
    }
    try (FileChannel file = FileChannel.open(entry.file())) {
      return new UploadEntry(
          entry.path(),
          entry.mode(),
          file.size(),
          Optional.of(UploadPiece.hash(file, file.size())));
    } catch (IOException e) {
      throw LocalBindSources.unreadable(source, e);
    }
  }

  /** A container keeps the file or directory that it has mounted. */
  boolean replacesMount() {
    return entries.getFirst().path().isEmpty();
  }

  /** Stops if the path exists, for example because its parent was just uploaded. */
  void upload(Function<UploadPiece, UploadResult> sender, ProgressDisplay progress) {
    try {
      for (int i = 0; i < entries.size(); i++) {
        if (mode == UploadPiece.Mode.OVERWRITE && i > 0 && i % OVERWRITE_BATCH == 0) {
          send(sender, true);
        }
        if (!add(entries.get(i), sender, progress)) {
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
    UploadResult result = sender.apply(new UploadPiece(source, id, first, last, piece, mode));
    first = last;
    sentBytes += pieceBytes;
    pieceBytes = 0;
    piece.clear();
    return result.state();
  }
}
