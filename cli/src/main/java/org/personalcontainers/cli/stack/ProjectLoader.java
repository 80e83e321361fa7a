package org.personalcontainers.cli.stack;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.project.ComposeProject;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Completes a compose file as docker compose does: with its other files, and the project's name.
 */
public final class ProjectLoader {
  private static final VariableName PROJECT_NAME = new VariableName("COMPOSE_PROJECT_NAME");

  /** Setting it for a use with a default would rename the volumes of a deployed stack. */
  private static final Pattern REQUIRED_NAME =
      Pattern.compile("\\$" + PROJECT_NAME + "|\\$\\{" + PROJECT_NAME + "(}|:?\\?)");

  private ProjectLoader() {}

  /** Reads the file that the first argument names. */
  static ComposeInput load(Invocation cli) {
    ComposeInput file = ComposeInput.of(cli);
    VariableValues values = ComposeVariables.resolve(cli, file);
    // Other files of one directory are different stacks.
    boolean isProjectFile =
        file.directory().isPresent() && fileName(file).matches("(docker-)?compose\\.ya?ml");
    // As with docker compose --file, a file that is named by itself gets no override file.
    boolean isDirectory = Files.isDirectory(Path.of(cli.findArgument(0).orElse(".")));
    Optional<ComposeProject.Merged> merged =
        file.directory()
            .flatMap(directory ->
                merge(
                    file,
                    isDirectory && isProjectFile ? override(directory, file) : Optional.empty(),
                    values));
    String text = merged.map(ComposeProject.Merged::text).orElse(file.text());
    Optional<String> name =
        values
            .find(PROJECT_NAME)
            .map(VariableValue::reveal)
            .or(() -> cli.console().environment().variable(PROJECT_NAME.value()))
            .filter(it -> !it.isEmpty() && isProjectFile)
            .or(() ->
                StackExtensions.projectName(text, values).filter(_ -> file.directory().isPresent()))
            .or(file::defaultName);
    VariableValues defaults =
        VariableValues.merge(
            merged.map(ComposeProject.Merged::values).orElse(VariableValues.NONE),
            cli.option(ComposeCommands.NAME)
                .or(() -> name)
                .map(it -> nameVariable(text, it))
                .orElse(VariableValues.NONE));
    return new ComposeInput(
        file.label() + (merged.isPresent() ? " (merged)" : ""),
        merged.isPresent() ? text.getBytes(StandardCharsets.UTF_8) : file.bytes(),
        file.directory(),
        name,
        file.catalogueFiles(),
        file.mayReadOutsideDirectory(),
        defaults);
  }

  /** Returns the variable with the project's name, if the file needs it. */
  public static VariableValues nameVariable(String text, String name) {
    return REQUIRED_NAME.matcher(text).find()
        ? VariableValues.plain(Map.of(PROJECT_NAME.value(), name))
        : VariableValues.NONE;
  }

  private static String fileName(ComposeInput file) {
    return String.valueOf(Path.of(file.label()).getFileName());
  }

  private static Optional<LocalFilePath> override(Path directory, ComposeInput file) {
    return ComposeProject.overrideNames(fileName(file))
        .filter(name -> Files.exists(directory.resolve(name)))
        .findFirst()
        .map(LocalFilePath::of);
  }

  private static Optional<ComposeProject.Merged> merge(
      ComposeInput file, Optional<LocalFilePath> override, VariableValues values) {
    try {
      return ComposeProject.merge(
          LocalFilePath.of(fileName(file)),
          file.text(),
          override.stream().toList(),
          file::findText,
          values);
    } catch (ComposeProject.MergeException e) {
      throw CliException.invalidFile(e.problems().getFirst().file(), e.problems());
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(file.label() + ": " + e.getMessage());
    }
  }
}
