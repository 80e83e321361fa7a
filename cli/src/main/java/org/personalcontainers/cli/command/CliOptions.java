package org.personalcontainers.cli.command;

import java.util.function.Function;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Factories for options and arguments, and the options that all commands share. */
public final class CliOptions {
  public static final String YES = "--yes";
  public static final String DRY_RUN = "--dry-run";
  public static final String NO_WAIT = "--no-wait";

  public static final String NO_BACKUP = "--no-backup";

  private CliOptions() {}

  /** Creates an option without a value. */
  public static OptionSpec flag(String description, String... names) {
    return OptionSpec.builder(names)
        .type(boolean.class)
        .arity("0")
        .description(description)
        .build();
  }

  public static OptionSpec value(String label, String description, String... names) {
    return OptionSpec.builder(names)
        .type(String.class)
        .arity("1")
        .paramLabel(label)
        .description(description)
        .build();
  }

  /** Creates an option that can be given more than once. */
  public static OptionSpec repeatable(String label, String description, String... names) {
    return OptionSpec.builder(names)
        .type(String[].class)
        .auxiliaryTypes(String.class)
        .arity("1")
        .paramLabel(label)
        .description(description)
        .build();
  }

  public static OptionSpec yes() {
    return flag("Do not prompt for confirmation", "-y", YES);
  }

  public static OptionSpec dryRun() {
    return flag("Show what would change without changing anything", DRY_RUN);
  }

  public static OptionSpec noBackup() {
    return flag("Do not back up the current data first", NO_BACKUP);
  }

  /** Returns a value from the command line. Its type's error becomes that of the command. */
  public static <T> T parse(String text, Function<String, T> type) {
    try {
      return type.apply(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(String.valueOf(invalid.getMessage()));
    }
  }

  public static <T> T parse(String text, Function<String, T> type, String hint) {
    try {
      return parse(text, type);
    } catch (CliException invalid) {
      throw invalid.withHint(hint);
    }
  }

  public static OptionSpec noWait() {
    return flag("Exit immediately instead of waiting for the cluster", NO_WAIT);
  }

  /**
   * Creates a positional argument.
   *
   * @param index the zero-based position
   * @param arity {@code 1} if the argument is required, {@code 0..1} if it is optional
   */
  public static PositionalParamSpec positional(
      int index, String arity, String label, String description) {
    return PositionalParamSpec.builder()
        .index(String.valueOf(index))
        .arity(arity)
        .required(arity.equals("1"))
        .type(String.class)
        .paramLabel(label)
        .description(description)
        .build();
  }

  /**
   * Creates a positional argument that takes one or more values, starting at the given position.
   */
  public static PositionalParamSpec positionals(int index, String label, String description) {
    return PositionalParamSpec.builder()
        .index(index + "..*")
        .arity("1..*")
        .type(String[].class)
        .auxiliaryTypes(String.class)
        .paramLabel(label)
        .description(description)
        .build();
  }
}
