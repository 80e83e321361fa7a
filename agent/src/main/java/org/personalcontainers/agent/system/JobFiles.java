package org.personalcontainers.agent.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.value.HostPath;

/**
 * The files through which the agent and a background job communicate. Only the result survives a
 * reboot.
 */
public final class JobFiles {
  private static final String SCRATCH = "/var/lib/personal-containers/agent/scratch";
  private static final String ACCESS = "+access";
  private static final String INPUTS = "/run/personal-containers/job-inputs/";
  private static final String PROGRESS = "/run/personal-containers/jobs/";
  private static final String RESULTS = "/var/lib/personal-containers/agent/jobs/";
  private static final Pattern NAME = Pattern.compile("([0-9]+)-(.+)");

  private final NodeFileSystem files;

  public JobFiles(Path root) {
    this(new NodeFileSystem(root));
  }

  JobFiles(NodeFileSystem files) {
    this.files = files;
  }

  /** Parses the text form of a job ID. Returns empty for other names, such as temporary files. */
  public static Optional<JobId> parse(String name) {
    Matcher matcher = NAME.matcher(name);
    return matcher.matches()
        ? Optional.of(new JobId(new OperationId(matcher.group(1)), matcher.group(2)))
        : Optional.empty();
  }

  List<JobId> list() throws IOException {
    return Stream.concat(files.list(PROGRESS).stream(), files.list(RESULTS).stream())
        .sorted()
        .distinct()
        .flatMap(name -> parse(name).stream())
        .toList();
  }

  void writeInput(JobId id, BackgroundJob job) throws IOException {
    write(INPUTS + id, BackgroundJob.class, job);
  }

  void writeAccess(JobId id, RepositoryAccess access) throws IOException {
    write(INPUTS + id + ACCESS, RepositoryAccess.class, access);
  }

  public RepositoryAccess access(JobId id) throws IOException {
    return read(INPUTS + id + ACCESS, RepositoryAccess.class)
        .orElseThrow(() -> new IOException("the job has no credentials for the backup repository"));
  }

  /** Returns a directory on disk that is deleted when the job's unit stops. */
  public static String scratch(JobId id, BackgroundJob.Backup job) {
    return job.scratch().map(HostPath::value).orElse(SCRATCH) + "/" + id;
  }

  /** Returns a directory in memory that is deleted when the job's unit stops. */
  public static String secrets(JobId id) {
    return INPUTS + id + "+secrets";
  }

  /** Returns the name of the job's unit, and of a container that is removed when the unit stops. */
  public static String name(JobId id) {
    return "personal-containers-job-" + id;
  }

  public BackgroundJob input(JobId id) throws IOException {
    return read(INPUTS + id, BackgroundJob.class)
        .orElseThrow(() -> new NoSuchFileException(INPUTS + id));
  }

  /** Returns false once the job has stopped. */
  boolean isDisruptive(JobId id) throws IOException {
    return read(INPUTS + id, BackgroundJob.class)
        .filter(job -> Impact.of(job) == Impact.DISRUPTIVE)
        .isPresent();
  }

  Optional<JobStatus> progress(JobId id) throws IOException {
    return read(PROGRESS + id, JobStatus.class);
  }

  public void writeProgress(JobId id, JobStatus.Running progress) throws IOException {
    write(PROGRESS + id, JobStatus.class, progress);
  }

  Optional<JobStatus> result(JobId id) throws IOException {
    return read(RESULTS + id, JobStatus.class);
  }

  public void writeResult(JobId id, JobStatus result) throws IOException {
    write(RESULTS + id, JobStatus.class, result);
  }

  /** Records that the job is not running. Without a result, it will be started again. */
  public void markStopped(JobId id) throws IOException {
    files.remove(INPUTS + id);
    files.remove(INPUTS + id + ACCESS);
    files.remove(PROGRESS + id);
  }

  void remove(JobId id) throws IOException {
    markStopped(id);
    files.remove(RESULTS + id);
  }

  private <T> void write(String path, Class<T> type, T value) throws IOException {
    files.writePrivate(path, new String(JsonCodec.stored(type).write(value), ISO_8859_1));
  }

  private <T> Optional<T> read(String path, Class<T> type) throws IOException {
    try {
      return files.read(path).map(text -> JsonCodec.stored(type).read(text.getBytes(ISO_8859_1)));
    } catch (DecodeException e) {
      throw new IOException(path + " is damaged: " + e.getMessage(), e);
    }
  }
}
