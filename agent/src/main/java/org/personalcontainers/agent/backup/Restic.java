package org.personalcontainers.agent.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.backup.RepositoryQuery;

/** Runs restic. The credentials are only in its environment and in private files. */
public final class Restic {
  private static final int INCOMPLETE = 3;
  private static final int NO_REPOSITORY = 10;
  private static final int LOCKED = 11;
  private static final int WRONG_PASSWORD = 12;
  private static final int ERROR_LINES = 3;
  private static final long SMALL_MEMORY_KIB = 2L << 20;

  /** A running service can delete a file after restic has listed it. */
  public static final Pattern VANISHED =
      Pattern.compile("(?i)no such file or directory|stale (NFS )?file handle");

  /** restic would retry this error of S3 for 15 minutes. Its init command creates the bucket. */
  private static final String NO_BUCKET = "specified bucket does not exist";

  /** What restic, ssh and rclone need to reach a server. None of it is secret. */
  public static final List<Path> SYSTEM_FILES =
      Stream.of(
              "/etc/passwd",
              "/etc/group",
              "/etc/hosts",
              "/etc/resolv.conf",
              "/etc/nsswitch.conf",
              "/etc/ssl/certs",
              "/etc/ca-certificates",
              "/etc/ssh/ssh_config",
              "/etc/ssh/ssh_config.d",
              "/etc/ssh/ssh_known_hosts",
              "/run/avahi-daemon",
              "/run/systemd/resolve")
          .map(Path::of)
          .toList();

  private static final String SSH_DIRECTORY = "/root/.ssh";
  private static final int ATTEMPTS = 3;
  private static final String DAMAGED_SNAPSHOT = "Error loading snapshot";
  private static final int MAX_SKIPPED = 10_000;

  private final RepositoryAccess access;
  private final Path secrets;

  /** The files that the last command has listed, but did not find when it read them. */
  private final Set<String> skipped = ConcurrentHashMap.newKeySet();

  private final List<String> command;
  private final Map<String, String> environment;
  private final Optional<Duration> timeout;

  /** Reads restic's standard output. */
  public interface OutputReader {
    void read(InputStream output) throws IOException;
  }

  /** An exit code other than 0. */
  public static final class ResticException extends IOException {
    private static final long serialVersionUID = 1L;
    private final int exitCode;

    ResticException(int exitCode, String message) {
      super(message);
      this.exitCode = exitCode;
    }
  }

  /**
   * Writes the credentials that restic reads from files.
   *
   * @param secrets a directory in memory, which the caller deletes
   * @param temporary a directory on disk
   * @param prefix a command that starts restic
   */
  public Restic(
      RepositoryAccess access,
      Path secrets,
      Path temporary,
      List<String> prefix,
      Optional<Duration> timeout)
      throws IOException {
    this.access = access;
    this.timeout = timeout;
    this.secrets = secrets;
    createPrivateDirectory(secrets);
    environment = new TreeMap<>(access.environment());
    for (String name : RepositoryAccess.FILES) {
      if (environment.containsKey(name)) {
        Path file = Files.writeString(secrets.resolve(name), environment.get(name) + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        environment.put(name, file.toString());
      }
    }
    long memory = memoryKib();
    environment.put("RESTIC_REPOSITORY", access.repository().value());
    environment.put("RESTIC_PASSWORD", access.password());
    environment.put("RESTIC_PROGRESS_FPS", "0.3");
    environment.put("TMPDIR", temporary.toString());
    environment.put("GOMEMLIMIT", memory / 4 + "KiB");
    if (memory < SMALL_MEMORY_KIB) {
      environment.put("GOMAXPROCS", "1");
    }
    environment.putIfAbsent(
        "RESTIC_CACHE_DIR",
        System.getenv().getOrDefault("RESTIC_CACHE_DIR", "/var/cache/personal-containers/restic"));
    Files.createDirectories(Path.of(Objects.requireNonNull(environment.get("RESTIC_CACHE_DIR"))));
    if (access.repository().value().startsWith("sftp:")
        && Files.notExists(Path.of(SSH_DIRECTORY))) {
      createPrivateDirectory(Path.of(SSH_DIRECTORY));
    }
    String key =
        Optional.ofNullable(environment.get(RepositoryAccess.SSH_KEY))
            .map(" -i "::concat)
            .orElse("");
    String ssh =
        "sftp.args=-oBatchMode=yes -oStrictHostKeyChecking=accept-new -oServerAliveInterval=30";
    command = Stream.concat(prefix.stream(), Stream.of("restic", "--option", ssh + key)).toList();
  }

  private Restic(Restic base, List<String> prefix) {
    this.access = base.access;
    this.secrets = base.secrets;
    this.environment = base.environment;
    this.timeout = base.timeout;
    this.command = Stream.concat(prefix.stream(), base.command.stream()).toList();
  }

  public Restic withPrefix(List<String> prefix) {
    return new Restic(this, prefix);
  }

  /** Returns the directories that restic, ssh and rclone write to. */
  public List<Path> writablePaths() {
    String repository = access.repository().value();
    List<String> paths = new ArrayList<>(List.of(secrets.toString()));
    Stream.of("TMPDIR", "RESTIC_CACHE_DIR").map(environment::get).forEach(paths::add);
    if (access.repository().isDirectory()) {
      paths.add(repository);
    } else if (repository.startsWith("sftp:")) {
      paths.add(SSH_DIRECTORY);
    } else if (repository.startsWith("rclone:")) {
      paths.addAll(List.of(SSH_DIRECTORY, "/root/.config/rclone"));
    }
    return paths.stream().map(Path::of).toList();
  }

  public static Path createPrivateDirectory(Path directory) throws IOException {
    Files.createDirectories(directory);
    return Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
  }

  private static long memoryKib() throws IOException {
    return Long.parseLong(
        Files.readAllLines(Path.of("/proc/meminfo")).getFirst().replaceAll("\\D", ""));
  }

  /** Returns a pattern that matches only this path. */
  public static String literal(String path) {
    return path.replaceAll("[*?\\[\\\\]", "\\\\$0");
  }

  public RepositoryQuery.Found check() throws IOException {
    if (text(List.of("version")).matches("(?s)restic 0\\.([0-9]|1[0-6])\\..*")) {
      throw new IOException(
          "restic is older than 0.17; for the commands that install a newer one, run: pcctl cluster doctor");
    }
    try {
      String id =
          DockerApiClient.JSON
              .readTree(text(List.of("cat", "config", "--no-lock")))
              .path("id")
              .asText();
      return new RepositoryQuery.Found(RepositoryQuery.State.READY, id);
    } catch (ResticException e) {
      return switch (e.exitCode) {
        case NO_REPOSITORY -> new RepositoryQuery.Found(RepositoryQuery.State.NO_REPOSITORY, "");
        case WRONG_PASSWORD -> new RepositoryQuery.Found(RepositoryQuery.State.WRONG_PASSWORD, "");
        default -> throw e;
      };
    }
  }

  /**
   * Returns the snapshots of all clusters. Without a cache, restic reads each one from the server.
   */
  public List<ResticSnapshot> snapshots() throws IOException {
    List<ResticSnapshot> all = new ArrayList<>();
    json(
        Path.of("/"),
        List.of(
            "snapshots",
            "--no-lock",
            "--tag",
            ResticSnapshot.TAG,
            "-o",
            "rest.connections=20",
            "-o",
            "s3.connections=20",
            "-o",
            "sftp.connections=20"),
        it -> all.add(ResticSnapshot.of(it)));

    return all;
  }

  /** Adds a password, which this one then works beside. */
  public void addPassword(String password) throws IOException {
    Path file = Files.writeString(secrets.resolve("new-password"), password);
    try {
      text(List.of("key", "add", "--new-password-file=" + file));
    } finally {
      Files.delete(file);
    }
  }

  /** Returns the ID of the key that the password opens. */
  public String keyId() throws IOException {
    List<String> ids = new ArrayList<>();
    json(
        Path.of("/"),
        List.of("key", "list", "--no-lock"),
        key -> {
          if (key.path("current").asBoolean()) {
            ids.add(key.path("id").asText());
          }
        });
    return ids.stream().findFirst().orElseThrow(() -> new IOException("restic lists no key"));
  }

  /** Returns the IDs of all snapshots, without reading them. */
  public List<String> snapshotIds() throws IOException {
    List<String> ids = new ArrayList<>();
    run(
        Path.of("/"),
        List.of("list", "snapshots", "--no-lock"),
        output ->
            ids.addAll(new String(output.readAllBytes(), StandardCharsets.UTF_8).lines().toList()));
    return ids;
  }

  /**
   * Makes a snapshot, and returns restic's summary. It lacks no file that still exists, because a
   * restore would delete that file.
   *
   * @param status receives restic's progress
   */
  public JsonNode backup(
      Path directory, List<String> tags, List<String> arguments, Consumer<JsonNode> status)
      throws IOException {
    List<String> all =
        new ArrayList<>(
            List.of(
                "backup", "--retry-lock=1m", "--host", access.host(), "--tag", ResticSnapshot.TAG));
    tags.forEach(tag -> all.addAll(List.of("--tag", tag)));
    all.addAll(arguments);
    for (int attempt = 1; ; attempt++) {
      skipped.clear();
      List<JsonNode> summaries = new ArrayList<>();
      try {
        json(
            directory,
            all,
            message -> {
              if (message.has("snapshot_id")) {
                summaries.add(message);
              } else if (message.has("percent_done")) {
                status.accept(message);
              }
            });
      } catch (ResticException e) {
        // Without a parent, restic reads all files again, but no other snapshot.
        if (!String.valueOf(e.getMessage()).contains(DAMAGED_SNAPSHOT) || all.contains("--force")) {
          throw e;
        }
        all.add(1, "--force");
        continue;
      }
      Optional<String> missing =
          skipped.stream()
              .filter(path -> !Files.notExists(directory.resolve(path), LinkOption.NOFOLLOW_LINKS))
              .findAny();
      if (missing.isEmpty()) {
        return summaries.stream()
            .findFirst()
            .orElseThrow(() -> new IOException("restic has saved no snapshot"));
      }
      if (attempt >= ATTEMPTS) {
        throw new IOException(
            "restic could not read "
                + missing.get()
                + " in "
                + attempt
                + " attempts; if the app keeps replacing it, exclude it");
      }
    }
  }

  /** Passes each JSON object that restic prints to the consumer. */
  public void json(Path directory, List<String> arguments, Consumer<JsonNode> consumer)
      throws IOException {
    List<String> all = new ArrayList<>(arguments);
    all.add(1, "--json");
    run(
        directory,
        all,
        output -> {
          try (var values =
              DockerApiClient.JSON.readerFor(JsonNode.class).<JsonNode>readValues(output)) {
            while (values.hasNextValue()) {
              consumer.accept(values.nextValue());
            }
          }
        });
  }

  public String text(List<String> arguments) throws IOException {
    StringBuilder text = new StringBuilder();
    run(
        Path.of("/"),
        arguments,
        output -> {
          text.append(new String(output.readNBytes(1 << 20), StandardCharsets.UTF_8));
          output.transferTo(OutputStream.nullOutputStream());
        });
    return text.toString();
  }

  /**
   * Throws unless restic succeeds. If the repository is locked, removes the locks of processes that
   * are gone or have not renewed them for 30 minutes, and tries again.
   */
  public void run(Path directory, List<String> arguments, OutputReader reader) throws IOException {
    try {
      runOnce(directory, arguments, reader);
    } catch (ResticException e) {
      if (e.exitCode != LOCKED) {
        throw e;
      }
      runOnce(directory, List.of("unlock"), InputStream::readAllBytes);
      runOnce(directory, arguments, reader);
    }
  }

  private void runOnce(Path directory, List<String> arguments, OutputReader reader)
      throws IOException {
    var builder = new ProcessBuilder(Stream.concat(command.stream(), arguments.stream()).toList());
    builder.directory(directory.toFile()).environment().putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    Deque<String> errors = new ConcurrentLinkedDeque<>();
    Thread errorReader = Thread.startVirtualThread(() -> readErrors(process, errors));
    timeout.ifPresent(limit -> Thread.startVirtualThread(() -> killAfter(process, limit, errors)));
    try {
      reader.read(process.getInputStream());
      int code = process.waitFor();
      boolean allRead = errorReader.join(Duration.ofSeconds(10));
      if (code != 0 && !(code == INCOMPLETE && allRead && errors.isEmpty())) {
        throw new ResticException(
            errors.stream().anyMatch(error -> error.contains(NO_BUCKET)) ? NO_REPOSITORY : code,
            "restic: "
                + redact(errors.isEmpty() ? "exit code " + code : String.join("; ", errors)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("restic was interrupted", e);
    } finally {
      process.destroy();
    }
  }

  /** restic retries a backend that does not respond for 15 minutes. */
  private static void killAfter(Process process, Duration limit, Deque<String> errors) {
    try {
      if (!process.waitFor(limit)) {
        errors.addFirst("no response within " + limit.toSeconds() + " s");
        process.descendants().forEach(ProcessHandle::destroy);
        process.toHandle().destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Keeps the last errors. */
  private void readErrors(Process process, Deque<String> errors) {
    try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line; (line = lines.readLine()) != null; ) {
        JsonNode json =
            line.startsWith("{")
                ? DockerApiClient.JSON.readTree(line)
                : DockerApiClient.JSON.nullNode();
        String text = json.at("/error/message").asText(json.path("message").asText(line)).strip();
        boolean vanished =
            json.path("during").asText().equals("archival")
                && json.hasNonNull("item")
                && VANISHED.matcher(text).find()
                && skipped.size() < MAX_SKIPPED;
        if (vanished) {
          skipped.add(json.path("item").asText());
        }
        boolean harmless =
            vanished
                || json.path("during").asText().equals("scan")
                || text.contains("at least one source file could not be read");
        if (!harmless
            && !text.isEmpty()
            && !errors.contains(text)
            && errors.add(text)
            && errors.size() > ERROR_LINES) {
          errors.removeFirst();
        }
        if (text.contains(NO_BUCKET)) {
          process.toHandle().destroyForcibly();
        }
      }
    } catch (IOException e) {
      errors.add("cannot read the errors");
    }
  }

  private String redact(String message) {
    String text = message.replace(access.password(), "***").replace('\n', ' ');
    for (Map.Entry<String, String> variable : access.environment().entrySet()) {
      if (variable.getKey().matches(".*(KEY|PASS|SECRET|TOKEN|SAS).*")
          && !variable.getValue().isEmpty()) {
        text = text.replace(variable.getValue(), "***");
      }
    }
    return text;
  }

  public void requireSnapshots(Stream<String> ids) throws IOException {
    List<String> found = snapshotIds();
    Optional<String> missing = ids.filter(snapshot -> !found.contains(snapshot)).findFirst();
    if (missing.isPresent()) {
      throw new IOException("snapshot " + missing.get() + " is not in the repository");
    }
  }
}
