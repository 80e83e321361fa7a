package org.personalcontainers.cli.declaration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The declaration of a command: its help page, arguments, options and action. It is built in code,
 * because reading annotations would take longer than the rest of startup.
 */
public final class CliCommand implements CommandTreeEntry {
  private static final int MAX_LINE = 79;

  private final CommandSpec spec = CommandSpec.create();
  private Optional<Function<Invocation, ExitCode>> action = Optional.empty();

  private CliCommand(String synopsis) {
    spec.addOption(help())
        .usageMessage()
        .customSynopsis(synopsis)
        .parameterListHeading("%nArguments:%n")
        .optionListHeading("%nOptions:%n")
        .exitCodeListHeading("%nExit codes:%n")
        .exitCodeList(exitCodes())
        .footerHeading("%nExamples:%n");
  }

  /** Starts a command with only the help option. */
  public static CliCommand of(String synopsis) {
    return new CliCommand(synopsis);
  }

  /** Starts a command that calls a manager and prints the response. */
  public static CliCommand api(String synopsis) {
    return of(synopsis).add(OutputFormat.option(), EndpointResolver.option());
  }

  /** Starts a command that previews a change, asks for confirmation and waits for the cluster. */
  public static CliCommand change(String synopsis) {
    return of(synopsis)
        .add(CliOptions.yes(), CliOptions.dryRun(), CliOptions.noWait())
        .add(OutputFormat.option(), EndpointResolver.option());
  }

  public CliCommand description(String... text) {
    return description(List.of(text));
  }

  /** Joins and wraps the text. An empty line starts a new paragraph. */
  public CliCommand description(List<String> text) {
    List<String> lines = new ArrayList<>();
    for (String paragraph : String.join("\n", text).strip().split("\n\n", -1)) {
      lines.add("");
      lines.addAll(wrap(paragraph));
    }
    spec.usageMessage().description(lines.stream().map(CliCommand::escape).toArray(String[]::new));
    return this;
  }

  public CliCommand examples(String... lines) {
    return examples(List.of(lines));
  }

  public CliCommand examples(List<String> lines) {
    spec.usageMessage()
        .footer(lines.stream().map(line -> "  " + escape(line)).toArray(String[]::new));
    return this;
  }

  public CliCommand flag(String description, String... names) {
    return add(CliOptions.flag(description, names));
  }

  public CliCommand option(String label, String description, String... names) {
    return add(CliOptions.value(label, description, names));
  }

  public CliCommand repeatable(String label, String description, String... names) {
    return add(CliOptions.repeatable(label, description, names));
  }

  public CliCommand argument(String label, String description) {
    return add(CliOptions.positional(nextIndex(), "1", label, description));
  }

  public CliCommand optionalArgument(String label, String description) {
    return add(CliOptions.positional(nextIndex(), "0..1", label, description));
  }

  /** Adds a last argument that takes one or more values. */
  public CliCommand arguments(String label, String description) {
    return add(CliOptions.positionals(nextIndex(), label, description));
  }

  public CliCommand optionalArguments(String label, String description) {
    var values = CliOptions.positionals(nextIndex(), label, description);
    return add(values.toBuilder().arity("0..*").required(false).build());
  }

  public CliCommand add(ArgSpec... arguments) {
    for (ArgSpec argument : arguments) {
      spec.add(argument);
    }
    return this;
  }

  /** Adds options or arguments that several commands share. */
  public CliCommand with(UnaryOperator<CliCommand> shared) {
    return shared.apply(this);
  }

  /** Sets the action. It throws a {@link CliException} for invalid input and failures. */
  public CliCommand runs(Function<Invocation, ExitCode> action) {
    // A script can pass --yes to every command that changes something, also if it asks nothing.
    if (spec.findOption(CliOptions.DRY_RUN) != null && spec.findOption(CliOptions.YES) == null) {
      spec.addOption(CliOptions.yes().toBuilder().hidden(true).build());
    }
    this.action = Optional.of(action);
    return this;
  }

  public ExitCode run(ParseResult args, CliConsole console) {
    try (Invocation cli = new Invocation(args, console)) {
      return action.orElseThrow().apply(cli);
    }
  }

  public CommandSpec spec() {
    return spec;
  }

  /** Completes the spec for the help page, whose description starts with the summary. */
  public CommandSpec specWithSummary(String name, String summary) {
    List<String> lines = new ArrayList<>(List.of("", escape(summary) + "."));
    lines.addAll(List.of(spec.usageMessage().description()));
    spec.usageMessage().description(lines.toArray(String[]::new));
    return spec.name(name);
  }

  private int nextIndex() {
    return spec.positionalParameters().size();
  }

  /** Breaks only between words. Picocli would also break inside a name such as cluster.yml. */
  private static List<String> wrap(String paragraph) {
    List<String> lines = new ArrayList<>();
    for (String word : paragraph.split("\\s+", -1)) {
      boolean fits = !lines.isEmpty() && lines.getLast().length() + 1 + word.length() <= MAX_LINE;
      lines.add(fits ? lines.removeLast() + " " + word : word);
    }
    return lines;
  }

  /** Picocli treats each line as a format string. */
  private static String escape(String line) {
    return line.replace("%", "%%");
  }

  private static Map<String, String> exitCodes() {
    Map<String, String> lines = new LinkedHashMap<>();
    for (ExitCode code : ExitCode.values()) {
      lines.put(" " + code.number(), code.description());
    }
    return lines;
  }

  private static OptionSpec help() {
    return OptionSpec.builder("-h", "--help")
        .usageHelp(true)
        .type(boolean.class)
        .arity("0")
        .description("Show help")
        .build();
  }
}
