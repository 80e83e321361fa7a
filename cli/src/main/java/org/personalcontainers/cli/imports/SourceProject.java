package org.personalcontainers.cli.imports;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.stack.ComposeInput;
import org.personalcontainers.cli.stack.ComposeVariables;
import org.personalcontainers.cli.stack.ProjectLoader;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.project.ComposeProject;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.StackName;

/**
 * A Compose project on its host.
 *
 * @param location the host's own name and the directory, whichever way the user has named them
 * @param home of the user who has logged in
 * @param containers as they were when the project was found
 */
record SourceProject(
    SourceHost host,
    String name,
    String location,
    Path directory,
    String home,
    String architecture,
    List<SourceContainer> containers) {

  /** Finds the project by the labels of its containers. The name chooses among several. */
  static SourceProject find(SourceHost host, String home, String path, Optional<String> name) {
    String absolute = Path.of(home).resolve(path.replaceFirst("^~(/|$)", "")).toString();
    List<String> facts = host.run("read the project", "describe", absolute).lines().toList();
    List<SourceContainer> all = list(host, absolute);
    List<String> projects =
        all.stream().map(it -> it.label("project")).distinct().sorted().toList();
    if (projects.isEmpty()) {
      throw CliException.invalidInput(
              "no container on %s belongs to a project in %s".formatted(host.label(), absolute))
          .withHint(
              "name the directory of its compose file; if the project is down, first run there: docker compose create");
    }
    String project =
        name.filter(projects::contains)
            .or(() -> Optional.of(projects.getFirst()).filter(_ -> projects.size() == 1))
            .filter(it -> it.matches("\\w[\\w-]*"))
            .orElseThrow(() ->
                CliException.invalidInput(
                        absolute + " has the projects " + String.join(", ", projects))
                    .withHint("choose one with --name"));
    List<SourceContainer> own =
        all.stream().filter(it -> it.label("project").equals(project)).toList();
    if (own.stream().anyMatch(it -> it.isOneOff() && it.isRunning())
        || own.stream().allMatch(SourceContainer::isOneOff)) {
      throw CliException.failed("project " + project + " has a container from docker compose run")
          .withHint("wait until it has exited, or remove it");
    }
    own = own.stream().filter(it -> !it.isOneOff()).toList();
    return new SourceProject(
        host,
        project,
        facts.get(0) + ":" + facts.get(1),
        Path.of(own.getFirst().label("project.working_dir")),
        home,
        facts.get(2),
        own);
  }

  private static List<SourceContainer> list(SourceHost host, String directory) {
    return host.run("list the containers", "containers", directory)
        .lines()
        .map(DockerJson::parse)
        .map(SourceContainer::new)
        .toList();
  }

  /** Returns when each container was last started. Throws if one of them runs. */
  Map<String, String> requireStopped() {
    Map<String, String> starts = new TreeMap<>();
    for (SourceContainer container : list(host, directory.toString())) {
      if (container.label("project").equals(name)) {
        if (container.isRunning()) {
          throw CliException.failed(
                  "service %s was started again on %s".formatted(container.service(), host.label()))
              .withHint(
                  "turn off whatever starts it, such as a systemd unit, a cron job or Watchtower");
        }
        starts.put(container.id(), container.startedAt());
      }
    }
    return starts;
  }

  /** Returns the scripts that imports have left, with which the project is started again. */
  List<Path> markers() {
    return host.run("look for earlier imports", "markers", name).lines().map(Path::of).toList();
  }

  /** Stops the databases last, and turns off all restart policies. */
  void stop(String marker) {
    Map<Boolean, String> ids =
        containers.stream()
            .collect(
                Collectors.partitioningBy(
                    it -> DatabaseEngine.ofImage(it.imageName()).isPresent(),
                    Collectors.mapping(SourceContainer::id, Collectors.joining(" "))));
    host.run(
        "stop the project",
        "stop",
        name,
        marker,
        Objects.requireNonNull(ids.get(false)),
        Objects.requireNonNull(ids.get(true)));
  }

  void restart(String marker) {
    host.run("start the project again", "restart", name, marker);
  }

  /** Reads the files that Compose has used for the containers. */
  ComposeInput compose(StackName stack, Invocation cli) {
    SourceContainer newest =
        Collections.max(containers, Comparator.comparing(it -> it.json().text("Created")));
    List<LocalFilePath> files = paths(newest.label("project.config_files"));
    if (files.isEmpty()) {
      throw CliException.failed("the containers do not name their compose file")
          .withHint("upgrade Compose, and run: docker compose up -d");
    }
    String main = text(files.getFirst()).orElseThrow(() -> missing(files.getFirst()));
    for (LocalFilePath file : files.subList(1, files.size())) {
      if (read(file).isEmpty()) {
        throw missing(file);
      }
    }
    VariableValues given = ComposeVariables.resolve(cli, input("", "", VariableValues.NONE));
    VariableValues defaults = variables(paths(newest.label("project.environment_file")), given);
    Optional<ComposeProject.Merged> merged;
    try {
      merged =
          ComposeProject.merge(
              files.getFirst(),
              main,
              files.subList(1, files.size()),
              this::text,
              VariableValues.merge(given, defaults));
    } catch (ComposeProject.MergeException e) {
      throw CliException.invalidFile(e.problems().getFirst().file(), e.problems());
    }
    String text = merged.map(ComposeProject.Merged::text).orElse(main);
    return input(
        files.getFirst().value() + (merged.isPresent() ? " (merged)" : ""),
        text,
        VariableValues.merge(
            defaults,
            merged.map(ComposeProject.Merged::values).orElse(VariableValues.NONE),
            ProjectLoader.nameVariable(text, stack.value())));
  }

  /** The planner checks that the required files exist. */
  private ComposeInput input(String label, String text, VariableValues defaults) {
    return new ComposeInput(
        label,
        text.getBytes(StandardCharsets.UTF_8),
        Optional.empty(),
        Optional.of(name),
        path -> read(path).or(() -> Optional.of(new byte[0])),
        true,
        defaults);
  }

  private VariableValues variables(List<LocalFilePath> files, VariableValues given) {
    VariableValues shell = VariableValues.plain(Map.of("PWD", directory.toString(), "HOME", home));
    VariableValues values = VariableValues.NONE;
    for (LocalFilePath file : files.isEmpty() ? List.of(LocalFilePath.of(".env")) : files) {
      values =
          switch (EnvFileParser.parse(
              file.value(), text(file).orElse(""), VariableValues.merge(given, shell))) {
            case EnvParseResult.Parsed(VariableValues own) -> VariableValues.merge(own, values);
            case EnvParseResult.Invalid(var problems) ->
                throw CliException.invalidFile(file.value(), problems);
          };
    }
    return VariableValues.merge(shell, values);
  }

  private List<LocalFilePath> paths(String label) {
    return Stream.of(label.split(","))
        .filter(path -> !path.isEmpty())
        .map(path -> LocalFilePath.of(directory.relativize(directory.resolve(path)).toString()))
        .toList();
  }

  Optional<byte[]> read(LocalFilePath path) {
    return host.read(
        directory
            .resolve(path.value().replaceFirst("^~(?=/)", Matcher.quoteReplacement(home)))
            .toString());
  }

  private Optional<String> text(LocalFilePath path) {
    return read(path).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  CliException missing(LocalFilePath path) {
    return CliException.invalidInput("%s does not exist in %s".formatted(path.display(), location))
        .withHint("restore the file; the project needs it");
  }
}
