package org.personalcontainers.agent.background;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.agent.backup.Restic;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.database.DatabaseScripts;
import org.personalcontainers.core.compose.yaml.DatabaseDefaults;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.SavedPart;

/** Loads a dump with a temporary container that is like the service's, and has no network. */
record DatabaseContainer(
    JobContext context, Restic restic, JobId id, Path scratch, RepositoryAccess access) {
  /**
   * The name of the {@link Template} in the overlay of a dump. It is encrypted, because it has
   * secrets.
   */
  static final String TEMPLATE_FILE = "container.json.enc";

  private static final JsonCodec<Template> CODEC = JsonCodec.stored(Template.class);
  private static final int MAX_TEMPLATE_BYTES = 8 << 20;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
  private static final String LIST_FILES =
      "for f in \"$@\" /etc/mysql/conf.d/*.cnf; do [ ! -f \"$f\" ] || echo \"$f\"; done";

  /**
   * How the service's container was started.
   *
   * @param files the secrets and configuration files that its environment and its command name
   */
  public record Template(
      String image,
      String user,
      long memoryBytes,
      List<String> environment,
      List<String> command,
      SortedMap<String, String> files) {}

  /** Returns the command that runs an action of database.sh in a container. */
  static List<String> command(String container, DatabaseEngine engine, String action) {
    return Stream.concat(
            Stream.of("docker", "exec", "-i", container),
            DatabaseScripts.action(engine, action).stream())
        .toList();
  }

  /** The command of a custom entrypoint is dropped with it, and so is MongoDB's replica set. */
  byte[] describe(String container, DatabaseEngine engine) throws IOException {
    JsonNode json = inspect("container", container);
    JsonNode config = json.path("Config");
    boolean isPlain =
        engine != DatabaseEngine.MONGODB
            && config
                .path("Entrypoint")
                .equals(inspect("image", json.path("Image").asText()).at("/Config/Entrypoint"));
    List<String> command =
        config.path("Cmd").valueStream().map(JsonNode::asText).filter(_ -> isPlain).toList();
    List<String> environment =
        config
            .path("Env")
            .valueStream()
            .map(JsonNode::asText)
            // The dump creates the databases.
            .filter(
                variable -> !variable.contains("\n") && !variable.matches("POSTGRES_DB(_FILE)?=.*"))
            .toList();
    List<String> list = new ArrayList<>(List.of("sh", "-c", LIST_FILES, "sh"));
    Stream.concat(environment.stream().filter(it -> it.matches("\\w+_FILE=/.*")), command.stream())
        .map(text -> text.substring(text.indexOf('=') + 1))
        .filter(path -> path.matches("/[\\w./-]+") && !path.matches(".*/bin/.*"))
        .forEach(list::add);
    List<String> mounts =
        exec(container, "cat", "/proc/self/mountinfo")
            .lines()
            .map(line -> line.split(" ", -1)[4])
            .filter(point -> !point.equals("/"))
            .toList();
    SortedMap<String, String> files = new TreeMap<>();
    for (String path : exec(container, list.toArray(String[]::new)).lines().toList()) {
      // An entrypoint can create or edit a file of the image, and must be able to do that again.
      if (mounts.stream().anyMatch(Path.of(path)::startsWith)) {
        files.put(path, exec(container, "cat", path));
      }
    }
    if (engine == DatabaseEngine.POSTGRESQL) {
      environment = Stream.concat(environment.stream(), Stream.of("POSTGRES_DB=postgres")).toList();
    }
    return access
        .requireKey()
        .encrypt(
            CODEC.write(
                new Template(
                    config.path("Image").asText(),
                    config.path("User").asText(),
                    json.at("/HostConfig/Memory").asLong(),
                    environment,
                    command,
                    files)),
            new SecureRandom().nextLong());
  }

  /** Returns the database's directory relative to its mount, unless it is the whole mount. */
  Optional<String> directoryBelow(String container, DatabaseEngine engine, String target)
      throws IOException {
    List<String> environment =
        inspect("container", container)
            .at("/Config/Env")
            .valueStream()
            .map(JsonNode::asText)
            .toList();
    return configuredDirectory(engine, environment)
        .filter(path -> path.startsWith(target + "/"))
        .map(path -> path.substring(target.length() + 1));
  }

  private static Optional<String> configuredDirectory(
      DatabaseEngine engine, List<String> environment) {
    Map<String, String> variables = new HashMap<>();
    environment.stream()
        .map(variable -> variable.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> variables.put(parts[0], parts[1]));
    return engine.configuredDirectory(variables);
  }

  /** Docker would put the database into an anonymous volume, which is deleted after the load. */
  private void requireNoImageVolume(Template template, BackupPart part) throws IOException {
    String directory =
        configuredDirectory(
                part.dump().orElseThrow().engine().orElseThrow(), template.environment())
            .orElse(part.target());
    if (!(directory + "/").startsWith(part.target() + "/")) {
      throw new IOException(
          "the database is in %s, and not in the mount at %s; set PGDATA in the stack's file, and load the dump from: pcctl backup download"
              .formatted(directory, part.target()));
    }
    for (var volume : inspect("image", template.image()).at("/Config/Volumes").properties()) {
      String path = ImageDetails.normalize(volume.getKey());
      if (path.startsWith(part.target() + "/") && (directory + "/").startsWith(path + "/")) {
        throw new IOException(
            "the stack had no volume at %s when it was backed up; deploy it again, and load the dump from: pcctl backup download"
                .formatted(path));
      }
    }
  }

  /** Returns the directories of the node that a container can write to. */
  List<Path> writableMounts(String container) throws IOException {
    List<Path> paths = new ArrayList<>();
    for (JsonNode mount : inspect("container", container).path("Mounts")) {
      Path path = Path.of(mount.path("Source").asText());
      if (mount.path("RW").asBoolean() && path.isAbsolute() && Files.isDirectory(path)) {
        paths.add(path.toRealPath());
      }
    }
    return paths;
  }

  /** The image controls the program, and one that hangs would block all backups. */
  private String exec(String container, String... program) throws IOException {
    return context.run(
        within(
            "1m",
            Stream.concat(Stream.of("docker", "exec", container), Stream.of(program)).toList()));
  }

  private static String[] within(String limit, List<String> command) {
    return Stream.concat(Stream.of("timeout", "--verbose", limit), command.stream())
        .toArray(String[]::new);
  }

  private JsonNode inspect(String kind, String name) throws IOException {
    return DockerApiClient.JSON.readTree(context.run("docker", kind, "inspect", name)).path(0);
  }

  /** Reads the template, and pulls its image if the node does not have it. */
  Template prepare(SavedPart saved) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    restic.run(
        Path.of("/"),
        List.of("dump", "--no-lock", saved.overlay().orElseThrow(), "/" + TEMPLATE_FILE),
        output -> file.writeBytes(output.readNBytes(MAX_TEMPLATE_BYTES)));
    Template template = CODEC.read(access.requireKey().decrypt(file.toByteArray()));
    context.setDelegating(true);
    context.run(
        "sh",
        "-c",
        "docker image inspect \"$0\" >/dev/null 2>&1 || timeout --verbose 6h docker pull --quiet \"$0\"",
        template.image());
    context.setDelegating(false);
    requireNoImageVolume(template, saved.part());
    return template;
  }

  /**
   * Creates a database in the empty directory, loads the dump, and stops the database.
   *
   * @param limit the time for the dump, as an argument of timeout(1)
   */
  void load(SavedPart saved, Template template, Path directory, String limit)
      throws IOException, InterruptedException {
    String name = JobFiles.name(id);
    DatabaseEngine engine = saved.part().dump().orElseThrow().engine().orElseThrow();
    List<String> run = runCommand(template, engine, directory, saved.part().target());
    if (engine == DatabaseEngine.MARIADB) {
      // A row can be twice as large in the dump.
      run.add("--max-allowed-packet=1G");
      // Its thousands of syncs take minutes on a block volume. A restore syncs once at its end, and
      // starts again after an interruption. MySQL ignores the option.
      run.add("--loose-debug-no-sync");
    }
    context.run(run.toArray(String[]::new));
    context.includeProcess(inspect("container", name).at("/State/Pid").asLong());
    awaitReady(engine);
    Path log = scratch.resolve("load.log");
    Process loader =
        new ProcessBuilder(within(limit, command(name, engine, "load")))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Optional<IOException> failure = Optional.empty();
    try (OutputStream input = loader.getOutputStream()) {
      restic.run(
          Path.of("/"),
          List.of("dump", "--no-lock", saved.snapshot().orElseThrow(), "/" + saved.part().name()),
          dump -> dump.transferTo(input));
    } catch (IOException e) {
      failure = Optional.of(e);
    }
    if (loader.waitFor() != 0
        && failure.filter(Restic.ResticException.class::isInstance).isEmpty()) {
      throw new IOException(
          "the dump does not load: " + context.run("tail", "-c", "300", log.toString()).strip());
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
    context.run("docker", "stop", "-t", "600", name);
  }

  private List<String> runCommand(
      Template template, DatabaseEngine engine, Path directory, String target) throws IOException {
    Path secrets = Path.of(JobFiles.secrets(id));
    List<String> command =
        new ArrayList<>(
            List.of(
                "docker",
                "run",
                "--detach",
                "--name=" + JobFiles.name(id),
                "--network=none",
                "--no-healthcheck",
                "--log-driver=local",
                "--oom-score-adj=500",
                "--shm-size=256m",
                "--memory=" + template.memoryBytes(),
                "--user=" + template.user(),
                // The dump has what the image's initialization scripts have created.
                "--tmpfs=/docker-entrypoint-initdb.d",
                "--env-file=" + Files.write(secrets.resolve("environment"), template.environment()),
                "--volume=" + directory + ":" + target));
    for (Map.Entry<String, String> file : template.files().entrySet()) {
      if (!file.getKey().startsWith(target)) {
        Path copy = Files.writeString(secrets.resolve("file-" + command.size()), file.getValue());
        command.add("--volume=" + copy + ":" + file.getKey() + ":ro");
      }
    }
    if (engine == DatabaseEngine.POSTGRESQL) {
      // The directory of the secrets is in /run, where nothing is executable.
      Path wrapper =
          Files.writeString(
              scratch.resolve("postgresql-wrapper"), DatabaseDefaults.postgresqlWrapper());
      Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
      DatabaseDefaults.WRAPPER_PATHS.forEach(
          path -> command.add("--volume=" + wrapper + ":" + path + ":ro"));
    }
    command.addAll(List.of("--", template.image()));
    command.addAll(template.command());
    return command;
  }

  private void awaitReady(DatabaseEngine engine) throws IOException, InterruptedException {
    String name = JobFiles.name(id);
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!context
        .runner()
        .run(Duration.ofMinutes(1), command(name, engine, "ready"))
        .succeeded()) {
      if (!inspect("container", name).at("/State/Running").asBoolean()
          || System.nanoTime() - deadline > 0) {
        throw new IOException(
            "the database does not start: "
                + context.run("sh", "-c", "docker logs --tail 4 \"$0\" 2>&1", name).strip());
      }
      Thread.sleep(500);
    }
  }
}
