package org.personalcontainers.cli.stack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;

/** Reads an env file, such as .env, from disk. */
public final class EnvFileLoader {
  private EnvFileLoader() {}

  public static VariableValues read(String file) {
    return read(file, VariableValues.NONE);
  }

  /**
   * Reads the file.
   *
   * @param overrides values that override those in the file, also in references within the file
   */
  static VariableValues read(String file, VariableValues overrides) {
    try {
      EnvParseResult result =
          EnvFileParser.parse(file, Files.readAllBytes(Path.of(file)), overrides);
      return switch (result) {
        case EnvParseResult.Parsed(VariableValues values) -> values;
        case EnvParseResult.Invalid(var problems) -> throw CliException.invalidFile(file, problems);
      };
    } catch (NoSuchFileException e) {
      throw CliException.invalidInput("no such file: " + file);
    } catch (InvalidPathException | IOException e) {
      throw CliException.invalidInput("cannot read " + file + ": " + e.getMessage());
    }
  }
}
