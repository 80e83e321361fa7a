package org.personalcontainers.manager.workload.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.SourceList;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.GitUrl;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.manager.workload.stack.SourceRecord;
import org.personalcontainers.transport.disk.FileTrees;

/**
 * A bare copy of one branch. It is only a cache. Nothing is checked out, so the repository's links
 * and attributes have no effect on this machine. Not thread-safe.
 */
final class GitClone {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(5);
  private static final int MAX_LISTING_BYTES = 256 * 1024;
  private static final int MAX_PACK_BYTES = 256 << 20;
  private static final int MAX_ERROR_LENGTH = 300;
  private static final String REF = "refs/heads/followed";
  private static final Pattern ENTRY =
      Pattern.compile("(?s)([0-7]{6}) \\w+ (\\w+) +([0-9]+|-)\t(.+)");

  /** A repository must not fill the manager's disk or memory. */
  private static final List<String> LIMITS =
      List.of("prlimit", "--fsize=" + MAX_PACK_BYTES, "--data=" + (384 << 20), "--core=0");

  private static final List<String> FETCH_SETTINGS =
      List.of(
          "fetch.unpackLimit=1",
          "pack.threads=1",
          "core.deltaBaseCacheLimit=16m",
          "core.bigFileThreshold=8m",
          "gc.autoDetach=false",
          "gc.pruneExpire=now",
          "maintenance.autoDetach=false",
          "http.lowSpeedLimit=1",
          "http.lowSpeedTime=30");

  /** A file or a directory in a commit. */
  record Entry(String mode, String id, long size) {
    static Entry root(String commit) {
      return new Entry("040000", commit, 0);
    }

    boolean isDirectory() {
      return mode.equals("040000");
    }

    /** Returns false for symbolic links and submodules too. */
    boolean isFile() {
      return mode.startsWith("100");
    }

    boolean isExecutable() {
      return mode.equals("100755");
    }
  }

  record Fetched(String commit, String knownHosts) {}

  private final CommandRunner runner;
  private final Path directory;
  private String loadedCommit = "";

  GitClone(CommandRunner runner, Path directory) {
    this.runner = runner;
    this.directory = directory;
  }

  /** Returns whether this process has loaded the commit's stacks, and survived. */
  boolean hasLoaded(String commit) {
    return loadedCommit.equals(commit);
  }

  void markLoaded(String commit) {
    loadedCommit = commit;
  }

  /**
   * The credentials are in files while git runs, because all users can read a command line.
   *
   * @param isFresh whether to download everything again
   */
  Fetched fetch(SourceList.Settings settings, SourceRecord.Access access, boolean isFresh)
      throws IOException {
    if (isFresh || removeLeftovers() > 2L * MAX_PACK_BYTES) {
      delete();
    }
    Path secrets = Files.createTempDirectory("git-access");
    try {
      if (Files.notExists(directory.resolve("HEAD"))) {
        run("git", "init", "--quiet", "--bare", "--template=");
      }
      Path knownHosts = Files.writeString(secrets.resolve("known_hosts"), access.knownHosts());
      List<String> command = new ArrayList<>(List.of("git"));
      Stream.concat(
              FETCH_SETTINGS.stream(), accessSettings(settings.url(), access, secrets).stream())
          .forEach(setting -> command.addAll(List.of("-c", setting)));
      command.addAll(
          List.of(
              "fetch",
              "--quiet",
              "--no-tags",
              "--no-write-fetch-head",
              "--no-recurse-submodules",
              "--",
              settings.url().value(),
              "+"
                  + settings.branch().map(branch -> "refs/heads/" + branch).orElse("HEAD")
                  + ":"
                  + REF));
      try {
        run(FETCH_TIMEOUT, command);
      } catch (IOException e) {
        removeLeftovers();
        throw e;
      }
      return new Fetched(
          run("git", "rev-parse", "--verify", REF).strip(), Files.readString(knownHosts));
    } finally {
      FileTrees.delete(secrets);
    }
  }

  /** Deletes the lock files and incomplete packs of a killed git. Returns the size of the rest. */
  private long removeLeftovers() throws IOException {
    if (Files.notExists(directory)) {
      return 0;
    }
    long bytes = 0;
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (file.getFileName().toString().matches("tmp_.*|.*\\.(lock|keep)")) {
          Files.delete(file);
        } else {
          bytes += Files.size(file);
        }
      }
    }
    return bytes;
  }

  private static List<String> accessSettings(GitUrl url, SourceRecord.Access access, Path secrets)
      throws IOException {
    List<String> settings = new ArrayList<>();
    if (access.ca().isPresent()) {
      settings.add("http.sslCAInfo=" + Files.writeString(secrets.resolve("ca"), access.ca().get()));
    }
    if (access.login().isPresent()) {
      SourceList.Login login = access.login().get();
      String line =
          "https://%s:%s@%s\n"
              .formatted(
                  encode(login.user()), encode(login.password()), url.value().split("/", 4)[2]);
      settings.add(
          "credential.helper=store --file=" + Files.writeString(secrets.resolve("login"), line));
    }
    if (access.key().isPresent()) {
      Path key =
          Files.writeString(
              Files.createTempFile(secrets, "key", ""), access.key().get().privateKey());
      settings.add(
          "core.sshCommand=ssh -F none -i %s -o UserKnownHostsFile=%s/known_hosts -o StrictHostKeyChecking=%s"
                  .formatted(key, secrets, access.knownHosts().isEmpty() ? "accept-new" : "yes")
              + " -o IdentitiesOnly=yes -o BatchMode=yes -o UpdateHostKeys=no -o LogLevel=ERROR -o ConnectTimeout=15 -o ServerAliveInterval=10");
    }
    return settings;
  }

  private static String encode(String text) {
    return HexFormat.of().withPrefix("%").formatHex(text.getBytes(StandardCharsets.UTF_8));
  }

  static SourceRecord.DeployKey generateKey(CommandRunner runner, String comment)
      throws IOException {
    Path directory = Files.createTempDirectory("git-key");
    try {
      output(
          runner.run(
              TIMEOUT,
              List.of(
                  "ssh-keygen",
                  "-q",
                  "-t",
                  "ed25519",
                  "-N",
                  "",
                  "-C",
                  comment,
                  "-f",
                  directory + "/key")));
      return new SourceRecord.DeployKey(
          Files.readString(directory.resolve("key")),
          Files.readString(directory.resolve("key.pub")).strip());
    } finally {
      FileTrees.delete(directory);
    }
  }

  /** Returns whether a commit is in the history of the branch. */
  boolean contains(String commit) throws IOException {
    return !run("sh", "-c", "! git merge-base --is-ancestor \"$0\" \"$1\" || echo yes", commit, REF)
        .isEmpty();
  }

  SortedMap<String, Entry> list(Entry parent) throws IOException {
    return list(parent, "");
  }

  /**
   * Returns the first of the names that each subdirectory has. It lists no subdirectory, so their
   * sizes do not matter.
   */
  SortedMap<String, String> findInSubdirectories(Entry parent, List<String> names)
      throws IOException {
    List<Map.Entry<String, Entry>> directories =
        list(parent, "-d").entrySet().stream().filter(it -> it.getValue().isDirectory()).toList();
    StringBuilder questions = new StringBuilder();
    for (int i = 0; i < directories.size(); i++) {
      for (String name : names) {
        questions.append("%s:%s %d %2$s\n".formatted(directories.get(i).getValue().id(), name, i));
      }
    }
    String answers =
        run(
            TIMEOUT,
            List.of(
                "bash",
                "-o",
                "pipefail",
                "-c",
                "git cat-file --batch-check='%(rest)' | sed '/ missing$/d'"),
            questions.toString());
    SortedMap<String, String> found = new TreeMap<>();
    answers
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(fields -> names.contains(fields[1]))
        .forEach(fields ->
            found.putIfAbsent(directories.get(Integer.parseInt(fields[0])).getKey(), fields[1]));
    return found;
  }

  private SortedMap<String, Entry> list(Entry parent, String options) throws IOException {
    // Status 141 means that head has closed the pipe.
    String listing =
        pipe(
            "{ git ls-tree -z --long %s \"$0\" || [ $? = 141 ]; } | head -c %d"
                .formatted(options, MAX_LISTING_BYTES),
            parent);
    if (listing.getBytes(StandardCharsets.UTF_8).length >= MAX_LISTING_BYTES) {
      throw new InvalidValueException(
          "a directory has too many entries: its listing exceeds "
              + MAX_LISTING_BYTES / 1024
              + " KiB, or about 3,000 names",
          "move other files into a subdirectory that no stack mounts");
    }
    SortedMap<String, Entry> entries = new TreeMap<>();
    Stream.of(listing.split("\0", -1))
        .map(ENTRY::matcher)
        .filter(Matcher::matches)
        .forEach(it ->
            entries.put(
                it.group(4),
                new Entry(
                    it.group(1),
                    it.group(2),
                    it.group(3).equals("-") ? 0 : Long.parseLong(it.group(3)))));
    return entries;
  }

  byte[] read(Entry file) throws IOException {
    return Base64.getDecoder().decode(pipe("git cat-file blob \"$0\" | base64 -w0", file));
  }

  void delete() throws IOException {
    if (Files.exists(directory)) {
      FileTrees.delete(directory);
    }
  }

  private String pipe(String script, Entry object) throws IOException {
    return run("bash", "-o", "pipefail", "-c", script, object.id());
  }

  private String run(String... command) throws IOException {
    return run(TIMEOUT, List.of(command));
  }

  private String run(Duration timeout, List<String> command) throws IOException {
    return run(timeout, command, "");
  }

  private String run(Duration timeout, List<String> command, String input) throws IOException {
    List<String> environment =
        List.of(
            "env",
            "-i",
            "PATH=/usr/local/bin:/usr/bin:/bin",
            "GIT_DIR=" + directory,
            "GIT_CONFIG_NOSYSTEM=1",
            "GIT_TERMINAL_PROMPT=0",
            "GIT_ALLOW_PROTOCOL=https:ssh");
    return output(
        runner.run(
            timeout,
            Stream.of(LIMITS, environment, command).flatMap(List::stream).toList(),
            input));
  }

  private static String output(CommandRunner.Result result) throws IOException {
    return switch (result) {
      case CommandRunner.Exited(int status, String out, _) when status == 0 -> out;
      case CommandRunner.Exited(int status, _, String error) ->
          throw new IOException(
              error.isBlank() ? "git exited with status " + status : summarize(error));
      case CommandRunner.Aborted _ -> throw new IOException("git did not finish in time");
      case CommandRunner.NotStarted(String reason) -> throw new IOException(reason);
    };
  }

  /**
   * Drops git's general advice, and the duration of a failed connection, which would make each poll
   * a change.
   */
  private static String summarize(String error) {
    String text =
        error
            .strip()
            .split("\n\n", 2)[0]
            .replaceAll("fatal: | after [0-9]+ \\w+|@{3,}", "")
            .replaceAll("[\\s\\p{C}]+", " ")
            .replaceFirst("\\.$", "");
    return text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
  }
}
