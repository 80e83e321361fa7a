package org.personalcontainers.cli.imports;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.files.RemotePath;
import org.personalcontainers.cli.image.ImageUploader;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.stack.StackProgressWatcher;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.api.workload.StackFileApi;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.StackName;

/**
 * Runs one attempt of an import. Two facts keep the source and its copy from running at once, and
 * survive any interruption: the stack cannot start while its import is pending, and the source has
 * a marker for as long as an import keeps it stopped.
 */
public final class ImportFlow {
  private static final Duration PULL_TIMEOUT = Duration.ofHours(1);

  /** After a longer copy, a second one leaves less for the downtime. */
  private static final Duration SHORT_COPY = Duration.ofMinutes(1);

  private final Invocation cli;
  private final SourceProject project;
  private final StackName stack;
  private final PendingImport attempt;
  private final ImportUploader copier;
  private final ProgressDisplay progress;
  private final String markerPrefix;

  /**
   * The result of an import.
   *
   * @param downtimeSeconds until the stack passed its health check; absent after an interruption
   */
  public record Result(StackName stack, String source, Optional<Long> downtimeSeconds) {}

  ImportFlow(Invocation cli, SourceProject project, StackName stack) {
    this.cli = cli;
    this.project = project;
    this.stack = stack;
    this.attempt = newAttempt();
    this.copier = new ImportUploader(cli, project, stack, attempt);
    this.progress = new ProgressDisplay(cli.console(), cli.format());
    this.markerPrefix = cli.client().cluster() + "." + stack + ".";
  }

  private PendingImport newAttempt() {
    return new PendingImport(project.location(), UUID.randomUUID().toString().substring(0, 13));
  }

  private <Q, R> ApiCall<Q, R> call(ApiEndpoint<Q, R> endpoint, PendingImport as) {
    return endpoint
        .with(ApiParameters.STACK, stack)
        .with(ApiParameters.IMPORT_SOURCE, as.source())
        .with(ApiParameters.IMPORT_ATTEMPT, as.attempt());
  }

  private ImportMessages.Status status() {
    return cli.send(StackFileApi.GET_IMPORT.with(ApiParameters.STACK, stack));
  }

  private void report(String step) {
    cli.err().println(TerminalSanitizer.sanitize(step));
  }

  ExitCode run() {
    ImportMessages.Status status = status();
    boolean isPending = status.source().equals(Optional.of(project.location()));
    Optional<Path> marker = project.markers().stream().findFirst();
    boolean isOwnMarker = marker.filter(it -> name(it).startsWith(markerPrefix)).isPresent();
    if (marker.isPresent()
        && marker.map(ImportFlow::name).equals(status.finishedAttempt().map(this::markerName))) {
      return completeEarlierAttempt(marker.orElseThrow());
    }
    if (marker.isPresent() && !(isOwnMarker && isPending)) {
      throw CliException.failed(
              "an earlier import has stopped "
                  + project.location()
                  + ", and its copy may have newer data")
          .withHint(
              "to use the old data, make sure that the copy is stopped, and run on the host: "
                  + project.host().asRoot(marker.get().toString()));
    }
    if (status.exists() && !isPending) {
      throw CliException.invalidInput("stack \"" + stack + "\" already exists")
          .withHint("choose another name with --name");
    }
    if (isPending && !cli.isDryRun()) {
      cli.send(call(StackFileApi.RESUME_IMPORT, attempt));
      marker.ifPresent(it -> restartSource(name(it)));
    }
    ImportPlan plan = ImportPlan.of(project, stack, cli);
    preview(plan, isPending);
    if (cli.isDryRun()) {
      return ExitCode.SUCCESS;
    }
    String question =
        "Move %s to cluster %s, and stop it on %s?"
            .formatted(project.name(), cli.client().cluster(), project.host().label());
    return cli.confirm(question) ? move(plan, isPending) : ExitCode.FAILURE;
  }

  private String markerName(String ofAttempt) {
    return markerPrefix + ofAttempt + ".sh";
  }

  private static String name(Path marker) {
    return String.valueOf(marker.getFileName());
  }

  private void preview(ImportPlan plan, boolean isResumed) {
    DeployStackResult preview =
        cli.send(
            call(StackFileApi.BEGIN_IMPORT, attempt)
                .withBody(plan.request(plan.images().planned(), cli.console()))
                .dryRun());
    plan.requireStorage(preview);
    Stream.concat(plan.warnings().stream(), preview.notices().stream()).forEach(cli::warn);
    if (cli.isDryRun() || cli.printsTables()) {
      cli.print(preview, plan.tables(preview));
    }
    if (!isResumed) {
      plan.requireSpace(preview, cli.send(StorageApi.GET_VOLUME_STATUS));
    }
  }

  private ExitCode move(ImportPlan plan, boolean isResumed) {
    Map<String, ImageReference> images = createStack(plan);
    List<RemotePath.Use> attached = new ArrayList<>();
    try (InterruptNotice _ =
        new InterruptNotice(
            progress, "The app may be stopped on both sides. To continue, repeat the command.")) {
      try {
        plan.mounts()
            .copies()
            .forEach(copy -> attached.add(copier.target(copy).prepare(copy.space())));
        copyWhileRunning(plan, isResumed);
      } catch (CliException e) {
        throw e.withHint(
            "The source was not stopped. Repeat the command to continue, or give up with: pcctl stack rm "
                + stack
                + " --volumes");
      }
      long stoppedAt = System.nanoTime();
      Path marker = switchOver(plan, images);
      ExitCode code = start(marker, Optional.of(stoppedAt));
      images.keySet().stream()
          .filter(service ->
              !plan.images().variables().containsKey(service)
                  && PushedImage.isPushed(String.valueOf(images.get(service))))
          .forEach(service ->
              cli.hint(
                  "Before you deploy the file again, set the image of service %s to %s"
                      .formatted(service, images.get(service))));
      return code;
    } finally {
      attached.forEach(RemotePath.Use::close);
    }
  }

  /**
   * Returns the image of each service when the nodes have it, so that no pull adds to the downtime.
   */
  private Map<String, ImageReference> createStack(ImportPlan plan) {
    ImageUploader uploader = new ImageUploader(cli.client(), cli.console());
    Map<SourceImages.Image, ImageReference> pushed = new HashMap<>();
    Set<String> unavailable = new HashSet<>();
    while (true) {
      Map<String, ImageReference> images = plan.images().push(uploader, unavailable, pushed);
      cli.send(
          call(StackFileApi.BEGIN_IMPORT, attempt).withBody(plan.request(images, cli.console())));
      SortedMap<String, String> errors = awaitPulls();
      if (errors.isEmpty()) {
        return images;
      }
      errors.forEach((image, error) -> cli.warn("no node can pull " + image + ": " + error));
      if (!unavailable.addAll(errors.keySet())
          || !cli.send(WorkloadApi.LIST_IMAGES).architectures().contains(project.architecture())) {
        throw CliException.failed("the nodes cannot get all images; the source was not stopped")
            .withHint("for a private image, run pcctl registry login; then repeat the command");
      }
      report("Pushing these images from " + project.host().label() + " instead");
    }
  }

  private void copyWhileRunning(ImportPlan plan, boolean isResumed) {
    List<MountCopy> copies =
        plan.mounts().copies().stream().filter(copy -> copy.database().isEmpty()).toList();
    long start = System.nanoTime();
    for (MountCopy copy : copies) {
      report("Copying " + copy.source() + " while the app runs");
      reportSent(copier.synchronize(copy, false, isResumed ? 0 : copy.content().bytes()));
    }
    if (System.nanoTime() - start > SHORT_COPY.toNanos()) {
      report("Copying what has changed meanwhile");
      reportSent(copies.stream().mapToLong(copy -> copier.synchronize(copy, false, 0)).sum());
    }
  }

  private void reportSent(long bytes) {
    report("  sent " + ByteSizes.format(bytes));
  }

  /** Returns the cause for each image that no node can pull. */
  private SortedMap<String, String> awaitPulls() {
    long deadline = System.nanoTime() + PULL_TIMEOUT.toNanos();
    ImportMessages.Status status;
    while (!(status = status()).pulling().isEmpty()) {
      String images = "the nodes to pull " + status.pulling().getFirst().withoutDigest();
      if (System.nanoTime() - deadline > 0) {
        throw CliException.failed("timed out waiting for " + images);
      }
      progress.show(List.of("Waiting for " + images));
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
    return status.pullErrors();
  }

  /** Returns the marker when the cluster has all data and may start the stack. */
  private Path switchOver(ImportPlan plan, Map<String, ImageReference> images) {
    String marker = markerName(attempt.attempt());
    Path path;
    try {
      report("Stopping " + project.name() + " on " + project.host().label());
      project.stop(marker);
      Map<String, String> starts = project.requireStopped();
      for (MountCopy copy : plan.mounts().copies()) {
        boolean dumps = copy.database().isPresent();
        report(
            dumps
                ? "Loading a dump of " + copy.source()
                : "Copying the difference of " + copy.source() + ", and verifying all files");
        reportSent(
            dumps
                ? copier.dump(copy, Objects.requireNonNull(images.get(copy.container().service())))
                : copier.synchronize(copy, true, 0));
      }
      if (!starts.equals(project.requireStopped())) {
        throw CliException.failed(
                "a container has run on " + project.host().label() + " during the last copy")
            .withHint(
                "turn off whatever starts it, such as a systemd unit, a cron job or Watchtower");
      }
      path =
          project.markers().stream()
              .filter(it -> name(it).equals(marker))
              .findFirst()
              .orElseThrow(
                  () -> CliException.failed("another command has started the project again"));
    } catch (CliException e) {
      throw undo(e, marker, false);
    }
    try {
      cli.send(call(StackFileApi.FINISH_IMPORT, attempt));
      return path;
    } catch (CliException e) {
      throw undo(e, marker, true);
    }
  }

  /**
   * Starts the source again, if the stack certainly cannot start.
   *
   * @param mayBeFinished whether a request to finish the import was sent, and may still arrive
   */
  private CliException undo(CliException cause, String marker, boolean mayBeFinished) {
    try {
      if (mayBeFinished) {
        cli.send(call(StackFileApi.RESUME_IMPORT, newAttempt()));
      }
      restartSource(marker);
      return cause.withHint("The app runs on the source again. To continue, repeat the command.");
    } catch (CliException e) {
      cli.console().error(e);
      return cause.withHint("The app is stopped on both sides. To start it, repeat the command.");
    }
  }

  private void restartSource(String marker) {
    report("Starting " + project.name() + " on " + project.host().label() + " again");
    project.restart(marker);
  }

  private ExitCode completeEarlierAttempt(Path marker) {
    project.requireStopped();
    return cli.isDryRun()
        ? cli.printMessage(
            "stack",
            stack.value(),
            "The data has been imported. Would start stack " + stack + " unless it runs.")
        : start(marker, Optional.empty());
  }

  private ExitCode start(Path marker, Optional<Long> stoppedAt) {
    String goBack =
        "%s stays stopped on %s, with its data. To go back to that data, run pcctl stack stop %s, and then on the host: %s"
            .formatted(
                project.name(),
                project.host().label(),
                stack,
                project.host().asRoot(marker.toString()));
    ExitCode code = ExitCode.SUCCESS;
    try {
      DeployStackResult started =
          cli.send(WorkloadApi.START_STACK.with(ApiParameters.STACK, stack));
      if (!cli.isSet(CliOptions.NO_WAIT)) {
        code =
            new StackProgressWatcher(cli.client(), cli.console(), cli.format(), stack)
                .awaitRunning(started.content());
      }
    } catch (CliException e) {
      throw e.withHint("To try again, repeat the command.\n" + goBack);
    }
    if (code == ExitCode.SUCCESS) {
      Optional<Long> downtime =
          stoppedAt
              .filter(_ -> !cli.isSet(CliOptions.NO_WAIT))
              .map(at -> Duration.ofNanos(System.nanoTime() - at).toSeconds());
      cli.print(
          new Result(stack, project.location(), downtime),
          TextTable.ofRow(
              "Imported "
                  + stack
                  + "."
                  + downtime.map(" The app was down for at most %d s."::formatted).orElse("")));
    }
    report(goBack);
    return code;
  }
}
