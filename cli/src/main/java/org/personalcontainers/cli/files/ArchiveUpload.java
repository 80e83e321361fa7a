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
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.WorkloadApi;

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
      UploadSender sender =
          new UploadSender(
              target,
              target.cli().send(target.call(WorkloadApi.BEGIN_FILE_UPLOAD).withBody(request)),
              new CopyProgress(target.cli(), space.bytes()));
      long size = sender.send(tar.output());
      tar.await();
      sender.finish(size);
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
}
