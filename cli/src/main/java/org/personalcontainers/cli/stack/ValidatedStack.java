package org.personalcontainers.cli.stack;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.value.InvalidValueException;

/** A valid compose file with its variable values and referenced files. */
public record ValidatedStack(
    ComposeInput compose, VariableValues values, ComposeFile file, List<FileProblem> notices) {
  static ValidatedStack of(ComposeInput compose, VariableValues values) {
    return of(compose, values, Collections.emptySortedMap());
  }

  /**
   * Validates the file with these values.
   *
   * @param settings values that the manager supplies itself and that are not sent
   */
  public static ValidatedStack of(
      ComposeInput compose,
      VariableValues values,
      SortedMap<VariableName, VariableValue> settings) {
    StorageChoices given = storage(values);
    VariableValues sent =
        given.bySource().isEmpty()
            ? values
            : VariableValues.merge(
                given.withDefaults(storage(new VariableValues(settings))).toValues(), values);
    VariableValues all = VariableValues.merge(sent, new VariableValues(settings));
    return switch (ComposeYaml.parse(compose.label(), compose.bytes(), all)) {
      case ComposeParseResult.Invalid(var problems) ->
          throw CliException.invalidFile(compose.label(), problems);
      case ComposeParseResult.Parsed(var file, var notices) -> {
        List<String> unused = given.unusedIn(file);
        if (!unused.isEmpty()) {
          throw CliException.invalidInput(
                  "--storage: " + compose.label() + " does not mount " + unused.getFirst())
              .withHint("name the path or the volume before the colon of a mount, such as ./data");
        }
        yield new ValidatedStack(compose, sent, file, notices);
      }
    };
  }

  private static StorageChoices storage(VariableValues values) {
    try {
      return StorageChoices.of(values);
    } catch (InvalidValueException invalid) {
      throw CliException.invalidInput(VariableName.STORAGE + ": " + invalid.getMessage());
    }
  }

  /** Reads the referenced files. Fails if they exceed the manager's limits. */
  public DeployStackRequest toRequest(CliConsole console) {
    SortedMap<LocalFilePath, String> files = new TreeMap<>();
    for (RequiredFile required : file.requiredFiles()) {
      files.put(required.path(), GzipCodec.encode(compose.read(required)));
    }
    SortedMap<BindSourcePath, DeployStackRequest.BindSource> binds =
        new LocalBindSources(compose, console).describe(file);
    List<String> contents =
        Stream.concat(
                files.values().stream(),
                binds.values().stream().flatMap(source -> source.content().stream()))
            .toList();
    checkSize(
        "after compression",
        contents.stream().mapToLong(String::length).sum(),
        DeployStackRequest.MAX_COMPRESSED_BYTES);
    checkSize(
        "before compression",
        contents.stream().mapToLong(text -> GzipCodec.decode(text).length).sum(),
        DeployStackRequest.MAX_FILE_BYTES);
    return new DeployStackRequest(
        compose.label(),
        compose.text(),
        values.byName(),
        files,
        Optional.of(binds),
        Optional.of(DeployStackRequest.Compression.GZIP),
        Optional.empty());
  }

  private static void checkSize(String form, long bytes, int limit) {
    if (bytes > limit) {
      throw CliException.invalidInput(
          "the stack is too large: its files have %d bytes %s, the limit is %d\n%s"
              .formatted(bytes, form, limit, DeployStackRequest.TOO_LARGE_REMEDY));
    }
  }
}
