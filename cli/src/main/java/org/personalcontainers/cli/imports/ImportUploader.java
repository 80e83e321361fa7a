package org.personalcontainers.cli.imports;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.files.CopyProgress;
import org.personalcontainers.cli.files.RemotePath;
import org.personalcontainers.cli.files.UploadSender;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.core.api.workload.StackFileApi;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.database.DatabaseScripts;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.disk.IoErrorText;

/**
 * Uploads the data of an import: a program on the Compose host writes it, and the cluster stores
 * it.
 */
record ImportUploader(
    Invocation cli, SourceProject project, StackName stack, PendingImport attempt) {
  RemotePath target(MountCopy copy) {
    return new RemotePath(cli, stack, copy.mount());
  }

  /**
   * Copies what differs, and returns the number of bytes that were sent.
   *
   * @param verifies compares the content of all files; the source must be stopped
   * @param expectedBytes 0 if the mount already has a part of the data
   */
  long synchronize(MountCopy copy, boolean verifies, long expectedBytes) {
    FileTransfers.Upload upload =
        begin(
            copy,
            new ImportMessages.Copy(copy.isFile(), verifies, expectedBytes, Optional.empty()));
    Process rsync =
        project.host().start("send", List.of(copy.path(), verifies ? "verified" : "draft"));
    CompletableFuture<Void> replies =
        CompletableFuture.runAsync(
            () -> passReplies(upload, rsync), task -> Thread.ofPlatform().daemon().start(task));
    return send(
        copy,
        rsync,
        new UploadSender(target(copy), upload, new CopyProgress(cli, expectedBytes)),
        replies);
  }

  /** A client sends one request at a time, so the replies need their own. */
  private void passReplies(FileTransfers.Upload upload, Process rsync) {
    var read =
        StackFileApi.READ_IMPORT_UPLOAD
            .with(ApiParameters.STACK, stack)
            .with(ApiParameters.NODE, upload.node())
            .with(ApiParameters.UPLOAD, upload.id());
    try (OutputStream input = rsync.getOutputStream();
        ApiClient client = new EndpointResolver(cli.console()).manager(cli.args())) {
      for (ImportMessages.Output output;
          rsync.isAlive() && !(output = client.send(read)).ended(); ) {
        input.write(Base64.getDecoder().decode(output.content()));
        input.flush();
      }
    } catch (IOException closedPipe) {
      // rsync has exited, and reports the cause.
    }
  }

  /** Dumps the stopped database, and loads it into the mount. */
  long dump(MountCopy copy, ImageReference image) {
    SourceContainer container = copy.container();
    DatabaseEngine engine = copy.database().orElseThrow();
    var load =
        new ImportMessages.Dump(
            engine,
            image,
            container.user(),
            copy.target(),
            copy.content().owner(),
            environment(container),
            container.command());
    FileTransfers.Upload upload =
        begin(copy, new ImportMessages.Copy(false, true, 0, Optional.of(load)));
    List<String> arguments =
        new ArrayList<>(List.of(project.name(), container.id(), "--user=" + container.user()));
    arguments.addAll(
        DatabaseScripts.isolatedRun(engine, "dump", container.imageId(), container.command()));
    return send(
        copy,
        project.host().start("dump", arguments),
        new UploadSender(target(copy), upload, new CopyProgress(cli, 0)),
        CompletableFuture.completedFuture(null));
  }

  /** The official images take each of their settings also without a file. */
  private List<String> environment(SourceContainer container) {
    List<String> variables = new ArrayList<>();
    container
        .environment()
        .forEach((name, value) ->
            variables.add(
                name.matches("(POSTGRES|MARIADB|MYSQL|MONGO)_\\w+_FILE") && value.startsWith("/")
                    ? name.replaceFirst("_FILE$", "=")
                        + project
                            .host()
                            .run("read " + value, "read_in_container", container.id(), value)
                            .stripTrailing()
                    : name + "=" + value));
    variables.removeIf(variable -> variable.contains("\n"));
    return variables;
  }

  private FileTransfers.Upload begin(MountCopy copy, ImportMessages.Copy request) {
    return cli.send(
        target(copy)
            .call(StackFileApi.BEGIN_IMPORT_UPLOAD)
            .withBody(request)
            .with(ApiParameters.IMPORT_SOURCE, attempt.source())
            .with(ApiParameters.IMPORT_ATTEMPT, attempt.attempt()));
  }

  /**
   * The upload is finished only if the program has succeeded, because a part of a dump can load.
   */
  private long send(
      MountCopy copy, Process program, UploadSender sender, CompletableFuture<Void> replies) {
    try {
      long size = sender.send(program.getInputStream());
      if (replies.isCompletedExceptionally()
          && replies.exceptionNow() instanceof CliException cause) {
        throw cause;
      }
      project.host().await(program, "copy " + copy.source());
      sender.finish(size);
      return size;
    } catch (IOException e) {
      throw CliException.failed("cannot copy " + copy.source() + ": " + IoErrorText.of(e));
    } finally {
      program.destroy();
    }
  }
}
