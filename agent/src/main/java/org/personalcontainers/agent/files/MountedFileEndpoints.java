package org.personalcontainers.agent.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.personalcontainers.agent.background.DataDirectories;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.FileListing;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.agent.MountedPath;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Serves the files in the mounts of stacks. Only programs in a sandbox touch them. */
public final class MountedFileEndpoints {
  /** Shorter than the manager waits. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** An upload takes up to three chunks of the heap. */
  private static final int MAX_REQUESTS = 6;

  /** A stack whose files block its requests leaves room for the others. */
  private static final int MAX_REQUESTS_PER_STACK = 3;

  /** An upload that has ended is kept for a minute, so that its client can ask again. */
  private static final int MAX_UPLOADS_PER_STACK = 500;

  private static final String LIST =
      """
      require "$path"
      exec find "$path" -ignore_readdir_race -maxdepth 1 -printf '%d %y %s %Ts %f\\0'
      """;

  /** The exit code of tar is 1 if the app has changed a file meanwhile. */
  private static final String READ_ARCHIVE =
      """
      path=$0${path#.}
      tar --create --numeric-owner --no-unquote --file=- --directory="${path%/*}" "./${path##*/}" || [ $? = 1 ]
      """;

  private static final String READ_FILE =
      """
      [ -f "$path" ] || exit 44
      exec dd if="$path" iflag=nonblock,nofollow bs=128K status=none
      """;

  private static final String DELETE =
      """
      require "$path"
      rm -rf --one-file-system "$path"
      sync "${path%/*}"
      """;

  private final DataDirectories directories;
  private final List<StackName> requests = new ArrayList<>();
  private final Map<UUID, FileUpload> uploads = new ConcurrentHashMap<>();

  public MountedFileEndpoints(CommandRunner runner, Path dockerSocket) {
    Duration timeout = Duration.ofSeconds(5);
    directories = new DataDirectories(runner, new DockerApiClient(dockerSocket, timeout), timeout);
  }

  public AgentRoute[] routes() {
    return new AgentRoute[] {
      AgentRoute.of(AgentEndpoints.LIST_FILES, (_, target) -> list(target)),
      new AgentRoute(
          AgentEndpoints.READ_FILE,
          request ->
              read(
                  request.body(AgentEndpoints.READ_FILE),
                  request.query(ApiParameters.ARCHIVE).orElse(false))),
      AgentRoute.of(AgentEndpoints.DELETE_FILE, (_, target) -> delete(target)),
      AgentRoute.of(
          AgentEndpoints.BEGIN_FILE_UPLOAD, (request, upload) -> begin(id(request), upload)),
      AgentRoute.of(
          AgentEndpoints.BEGIN_IMPORT_UPLOAD,
          (request, upload) -> beginImport(id(request), upload)),
      AgentRoute.of(
          AgentEndpoints.READ_IMPORT_UPLOAD,
          request -> upload(request, request.require(ApiParameters.STACK)).read()),
      AgentRoute.of(
          AgentEndpoints.WRITE_FILE_UPLOAD,
          request ->
              upload(request, request.require(ApiParameters.STACK))
                  .write(request.require(ApiParameters.OFFSET), request.body())),
      AgentRoute.of(AgentEndpoints.FINISH_FILE_UPLOAD, (request, target) -> finish(request, target))
    };
  }

  private interface Slot extends AutoCloseable {
    @Override
    void close();
  }

  private Slot acquire(StackName stack) throws AgentErrorException {
    synchronized (requests) {
      if (requests.size() >= MAX_REQUESTS
          || Collections.frequency(requests, stack) >= MAX_REQUESTS_PER_STACK) {
        throw new AgentErrorException(
            ErrorCode.RATE_LIMITED,
            "too many copies are running; an interrupted one ends after a minute");
      }
      requests.add(stack);
    }
    return () -> {
      synchronized (requests) {
        requests.remove(stack);
      }
    };
  }

  private FileScript.Place place(MountedPath target) throws IOException {
    Path mount = directories.of(target.location());
    return FileScript.Place.of(
        mount,
        target.path(),
        () -> target.location() instanceof DataLocation.Block && Files.notExists(mount));
  }

  private FileListing list(MountedPath target) throws IOException, InterruptedException {
    try (Slot _ = acquire(target.stack());
        FileScript find = place(target).reading(LIST, FileScript.after(TIMEOUT));
        Scanner records = new Scanner(find.output(), StandardCharsets.UTF_8).useDelimiter("\0")) {
      List<FileListing.Entry> entries = new ArrayList<>();
      while (records.hasNext()) {
        if (entries.size() == FileListing.MAX_ENTRIES) {
          return new FileListing(entries, true);
        }
        entry(records.next().split(" ", 5)).ifPresent(entries::add);
      }
      find.await();
      return new FileListing(entries, false);
    }
  }

  /**
   * The fields are the depth, type, size, time and name. The path is relative to the listed one.
   */
  private static Optional<FileListing.Entry> entry(String[] fields) {
    if (fields.length < 5 || (fields[0].equals("0") && fields[1].equals("d"))) {
      return Optional.empty();
    }
    FileListing.Type type =
        switch (fields[1]) {
          case "f" -> FileListing.Type.FILE;
          case "d" -> FileListing.Type.DIRECTORY;
          default -> FileListing.Type.OTHER;
        };
    return Optional.of(
        new FileListing.Entry(
            fields[0].equals("0") ? "" : "/" + fields[4],
            type,
            Optional.of(Long.parseLong(fields[2])).filter(_ -> type == FileListing.Type.FILE),
            Optional.of(fields[3])
                .filter(seconds -> seconds.matches("[0-9]{1,11}"))
                .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)))));
  }

  /** If the program fails, the response breaks off, so that no client takes it for the whole. */
  private ServerResponse read(MountedPath target, boolean archive) throws IOException {
    FileScript.Place place = place(target);

    return ServerResponse.stream(
        "application/octet-stream",
        Duration.ofMinutes(2),
        out -> {
          try (Slot _ = acquire(target.stack());
              FileScript reader = place.reading(archive ? READ_ARCHIVE : READ_FILE, () -> false)) {
            reader.output().transferTo(out);
            reader.await();
          }
        });
  }

  private NoBody delete(MountedPath target) throws IOException, InterruptedException {
    if (target.path().isEmpty()) {
      throw new AgentErrorException(ErrorCode.CONFLICT, "the mount itself cannot be deleted");
    }
    try (Slot _ = acquire(target.stack());
        FileScript rm = place(target).writing(DELETE, "", FileScript.after(TIMEOUT))) {
      rm.await();
    }
    return NoBody.INSTANCE;
  }

  private NoBody begin(UUID id, MountedPath.Upload request) throws IOException {
    MountedPath target = request.target();
    FileScript.Place place = place(target);
    requireSpace(target, place, request.request().bytes());
    return start(
        id, target, new StagingReceiver(id, place, isShared(target), request.request().entry()));
  }

  /** An interrupted attempt must not write after this one. */
  private NoBody beginImport(UUID id, MountedPath.Import request)
      throws IOException, InterruptedException {
    MountedPath target = request.target();
    ImportMessages.Copy copy = request.request();
    for (FileUpload earlier : uploads.values()) {
      if (earlier.target().equals(target)) {
        earlier.cancel();
      }
    }
    directories.create(target.location(), copy.isFile());
    FileScript.Place place = place(target);
    requireSpace(target, place, copy.bytes());
    return start(
        id,
        target,
        copy.dump()
            .<UploadReceiver>map(dump -> new DumpReceiver(place, isShared(target), dump))
            .orElseGet(() -> new RsyncReceiver(place, isShared(target), copy.verifies())));
  }

  private static boolean isShared(MountedPath target) {
    return target.location() instanceof DataLocation.Shared;
  }

  private static void requireSpace(MountedPath target, FileScript.Place place, long bytes)
      throws IOException {
    long reserve = target.location() instanceof DataLocation.Block ? 0 : DataUsage.RESERVE_BYTES;
    long free = Math.max(0, Files.getFileStore(place.root()).getUsableSpace() - reserve);
    if (bytes > free) {
      throw new AgentErrorException(
          ErrorCode.CONFLICT,
          "the files need %s, but %s are free"
              .formatted(ByteSizes.format(bytes), ByteSizes.format(free)));
    }
  }

  private NoBody start(UUID id, MountedPath target, UploadReceiver receiver) throws IOException {
    uploads.values().removeIf(FileUpload::isExpired);
    StackName stack = target.stack();
    if (uploads.values().stream().filter(it -> it.target().stack().equals(stack)).count()
        >= MAX_UPLOADS_PER_STACK) {
      throw new AgentErrorException(ErrorCode.RATE_LIMITED, "too many uploads in the last minute");
    }
    FileUpload upload = new FileUpload(target, receiver);
    Slot slot = acquire(stack);
    uploads.put(id, upload);
    Thread.ofPlatform()
        .name("file-upload")
        .daemon()
        .start(() -> {
          try (slot) {
            upload.run();
          }
        });
    return NoBody.INSTANCE;
  }

  private FileTransfers.UploadStatus finish(ServerRequest request, MountedPath target)
      throws IOException, InterruptedException {
    FileUpload upload = upload(request, target.stack());
    if (!upload.target().equals(target)) {
      throw new AgentErrorException(ErrorCode.CONFLICT, "the mount has changed during the upload");
    }
    return upload.finish(request.require(ApiParameters.OFFSET));
  }

  private static UUID id(ServerRequest request) {
    return UUID.fromString(request.require(ApiParameters.UPLOAD));
  }

  private FileUpload upload(ServerRequest request, StackName stack) throws AgentErrorException {
    FileUpload upload = uploads.get(id(request));
    if (upload == null || !upload.target().stack().equals(stack)) {
      throw new AgentErrorException(
          ErrorCode.CONFLICT, "the upload has expired, or the agent has restarted");
    }
    return upload;
  }
}
