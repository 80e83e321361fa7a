package org.personalcontainers.agent.background;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.agent.backup.Restic;
import org.personalcontainers.agent.backup.ResticSnapshot;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.agent.system.SystemdJobs;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.json.BackupResults;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;

/** Runs a job that uses the backup repository, and writes and deletes manifests. */
final class BackupJobs {

  private static final Path MANAGER_SOCKET = Path.of("/run/personal-containers/manager.sock");
  private static final Duration MANAGER_TIMEOUT = Duration.ofMinutes(2);
  private static final int FORGET_BATCH = 500;

  private final JobContext context;
  private final JobId id;
  private final RepositoryAccess access;
  private final Path scratch;
  private final Restic restic;

  /** Deletes the scratch space that a power cut has left, also that of this job. */
  BackupJobs(JobContext context, JobId id, RepositoryAccess access, Path directory)
      throws IOException {
    this.context = context;
    this.id = id;
    this.access = access;
    Path parent = Restic.createPrivateDirectory(Objects.requireNonNull(directory.getParent()));
    for (File left : Objects.requireNonNull(parent.toFile().listFiles())) {
      if (JobFiles.parse(left.getName())
          .filter(other -> !other.equals(id) && Files.exists(Path.of(SystemdJobs.unitFile(other))))
          .isEmpty()) {
        context.run(
            "sh", "-c", "rm -rf --one-file-system \"$0\" 2>/dev/null; true", left.toString());
      }
    }
    this.scratch = Restic.createPrivateDirectory(directory).toRealPath();
    this.restic =
        new Restic(
            access,
            Path.of(JobFiles.secrets(id)),
            Files.createDirectories(scratch.resolve("tmp")),
            List.of(),
            Optional.empty());
  }

  BackupResult run(BackupJob job) throws IOException, InterruptedException {
    DatabaseContainer database = new DatabaseContainer(context, restic, id, scratch, access);
    PartRestorer restorer = new PartRestorer(context, id, restic, new DataJobs(context), database);
    return switch (job) {
      case BackupJob.SavePart save ->
          new BackupResult.Saved(new PartSaver(context, restic, database, scratch, save).save());
      case BackupJob.SaveManifest save -> new BackupResult.Completed(saveManifest(save));
      case BackupJob.CheckRestore(var parts, boolean isNew) -> restorer.check(parts, isNew);
      case BackupJob.RestorePart restore -> restorer.restore(restore);
      case BackupJob.RestorePath restore -> new BackupResult.Placed(restorer.restorePath(restore));
      case BackupJob.TestPart(SavedPart saved, long round) ->
          new BackupResult.Tested(
              !new PartTester(context, restic, restorer, scratch).test(saved, round));
      case BackupJob.Forget policy -> new BackupResult.Pruned(forget(policy));
    };
  }

  /** Succeeds only if the repository then lists the manifest and every part. */
  private BackupId saveManifest(BackupJob.SaveManifest job)
      throws IOException, InterruptedException {
    List<SavedPart> parts = BackupResults.savedParts(job);
    BackupManifest.Export export = export(job);
    Path directory = Files.createDirectories(Path.of(JobFiles.secrets(id), "manifest"));
    var manifest = new BackupManifest(job.stack(), job.revision(), job.images(), parts, export);
    byte[] file =
        access
            .requireKey()
            .encrypt(
                JsonCodec.stored(BackupManifest.class).write(manifest),
                new SecureRandom().nextLong());
    Files.write(Path.of(directory + BackupManifest.FILE), file);
    List<String> tags =
        ResticSnapshot.tags(
            job, ContentHash.of(file), Instant.now(), access.host(), access.requireKey());
    String snapshot =
        restic
            .backup(directory, tags, List.of("--force", "."), _ -> {})
            .path("snapshot_id")
            .asText();
    restic.requireSnapshots(
        Stream.concat(
            parts.stream().flatMap(part -> part.snapshots().stream()), Stream.of(snapshot)));
    return new BackupId(job.run().substring(0, 8));
  }

  /** Waits for a manager that is restarting. */
  private static BackupManifest.Export export(BackupJob.SaveManifest job)
      throws IOException, InterruptedException {
    var call =
        AgentEndpoints.EXPORT_DOCUMENTS
            .call()
            .withOptional(ApiParameters.STACK, job.stack())
            .withOptional(ApiParameters.STACK_REVISION, job.revision().map(Long::valueOf));
    long deadline = System.nanoTime() + MANAGER_TIMEOUT.toNanos();
    while (true) {
      try (BoundedHttpClient manager = BoundedHttpClient.unix(MANAGER_SOCKET, 16 << 20)) {
        return manager.send(call, MANAGER_TIMEOUT);
      } catch (IOException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(1_000);
      }
    }
  }

  /** restic exits with 0 although an append-only repository has refused to delete a snapshot. */
  private int forget(BackupJob.Forget policy) throws IOException {
    List<String> expired =
        ResticSnapshot.expired(
            restic.snapshots(), access.host(), access.requireKey(), policy, Instant.now());
    for (int i = 0; i < expired.size(); i += FORGET_BATCH) {
      restic.text(
          Stream.concat(Stream.of("forget"), expired.stream().skip(i).limit(FORGET_BATCH))
              .toList());
    }
    if (!expired.isEmpty()) {
      if (restic.snapshots().stream().anyMatch(snapshot -> expired.contains(snapshot.id()))) {
        throw new IOException(
            "the repository does not allow it; if it is append-only, set backup.prune to false in cluster.yml");
      }
      if (!policy.keepsData()) {
        restic.text(List.of("prune"));
      }
    }
    return expired.size();
  }
}
