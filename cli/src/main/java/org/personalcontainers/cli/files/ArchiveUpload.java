package org.personalcontainers.cli.files;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.FileTransfers;

/** Sends a local file or directory to a mount, as a tar archive in chunks. */
record ArchiveUpload(RemotePath target) {
  /** Returns the size of the files. */
  long from(String text) throws IOException {
    boolean onlyContent = text.equals(".") || text.endsWith("/.");
    Path source = Path.of(text).toAbsolutePath().normalize();
    if (Files.notExists(source, LinkOption.NOFOLLOW_LINKS)) {
      throw CliException.invalidInput("no such file or directory: " + text);
    }
    source = onlyContent ? source.toRealPath() : source;
    Path parent = onlyContent || source.getParent() == null ? source : source.getParent();
    String entry = parent.equals(source) ? "." : String.valueOf(source.getFileName());
    FileTransfers.Space space = measure(source);
    try (RemotePath.Use _ = target.prepare(space);
        LocalTar tar =
            new LocalTar(
                target.cli().console(), "-c", "-f", "-", "-C", parent.toString(), "./" + entry)) {
      var request = new FileTransfers.UploadRequest(Optional.of(entry), space.bytes());
      send(
          target.cli().send(target.call(ApiEndpoints.BEGIN_FILE_UPLOAD).withBody(request)),
          tar,
          new CopyProgress(target.cli(), space.bytes()));
    }
    return space.bytes();
  }

  static FileTransfers.Space measure(Path source) throws IOException {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    Files.walkFileTree(
        source,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return visitFile(directory, attributes);
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            sizes.accept(attributes.isRegularFile() ? attributes.size() : 0);
            return FileVisitResult.CONTINUE;
          }
        });
    return new FileTransfers.Space(sizes.getSum(), sizes.getCount());
  }

  private void send(FileTransfers.Upload upload, LocalTar tar, CopyProgress progress)
      throws IOException {
    long sent = 0;
    for (byte[] chunk; (chunk = tar.output().readNBytes(FileTransfers.CHUNK_BYTES)).length > 0; ) {
      var call =
          at(ApiEndpoints.WRITE_FILE_UPLOAD.with(ApiParameters.STACK, target.stack()), upload, sent)
              .withBody(chunk);
      long end = sent + chunk.length;
      // The node waits for some seconds before it declines a chunk.
      while (sent < end) {
        sent = target.cli().send(call).received();
        progress.show(sent);
      }
    }
    tar.await();
    var finish = at(target.call(ApiEndpoints.FINISH_FILE_UPLOAD), upload, sent);
    do {
      progress.show("Writing the files to the disk");
    } while (!target.cli().send(finish).done());
    progress.clear();
  }

  private static <Q, R> ApiCall<Q, R> at(
      ApiCall<Q, R> call, FileTransfers.Upload upload, long offset) {
    return call.with(ApiParameters.NODE, upload.node())
        .with(ApiParameters.UPLOAD, upload.id())
        .with(ApiParameters.OFFSET, offset);
  }
}
