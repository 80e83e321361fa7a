package org.personalcontainers.cli.client;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.ParseResult;

/**
 * One run of a command: its arguments, its console and its connection to a manager. The methods
 * that print a result return {@link ExitCode#SUCCESS}, so that a command can end with them.
 */
public final class Invocation implements AutoCloseable {
  private static final Set<String> YES = Set.of("y", "yes");

  private final ParseResult args;
  private final CliConsole console;
  private Optional<ApiClient> client = Optional.empty();

  public Invocation(ParseResult args, CliConsole console) {
    this.args = args;
    this.console = console;
  }

  public ParseResult args() {
    return args;
  }

  public boolean isSet(String option) {
    return args.hasMatchedOption(option);
  }

  public boolean isDryRun() {
    return isSet(CliOptions.DRY_RUN);
  }

  public Optional<String> option(String name) {
    return Optional.ofNullable(args.matchedOptionValue(name, null));
  }

  public <T> T option(String name, T defaultValue) {
    return args.matchedOptionValue(name, defaultValue);
  }

  public boolean hasArgument(int index) {
    return args.hasMatchedPositional(index);
  }

  public Optional<String> findArgument(int index) {
    return Optional.ofNullable(args.matchedPositionalValue(index, null));
  }

  /** Returns an empty string if an optional argument is missing. */
  public String argument(int index) {
    return findArgument(index).orElse("");
  }

  public String[] arguments(int index) {
    return args.matchedPositionalValue(index, new String[0]);
  }

  public OutputFormat format() {
    return OutputFormat.of(args);
  }

  public boolean printsTables() {
    return format() == OutputFormat.TABLE;
  }

  public CliConsole console() {
    return console;
  }

  public PrintStream out() {
    return console.out();
  }

  public PrintStream err() {
    return console.err();
  }

  public void warn(String message) {
    console.warn(message);
  }

  public void hint(String text) {
    console.hint(text);
  }

  /** Prompts for confirmation unless {@code --yes} is set. Throws if there is no terminal. */
  public boolean confirm(String question) {
    if (isSet(CliOptions.YES)) {
      return true;
    }
    if (!console.isTerminal()) {
      throw CliException.invalidInput(
          "cannot prompt for confirmation without a terminal; nothing was changed\n"
              + "Use --yes to skip the prompt.");
    }
    console.out().flush();
    console.err().print(question + " [y/N] ");
    console.err().flush();
    boolean yes = YES.contains(console.readLine().orElse("").strip().toLowerCase(Locale.ROOT));
    if (!yes) {
      console.err().println("Nothing was changed.");
    }
    return yes;
  }

  /** Selects a manager on the first call. The client is closed when the command ends. */
  public ApiClient client() {
    if (client.isEmpty()) {
      client = Optional.of(new EndpointResolver(console).manager(args));
    }
    return client.get();
  }

  public <R> R send(ApiCall<?, R> call) {
    return client().send(call);
  }

  public <R> R send(ApiEndpoint<NoBody, R> endpoint) {
    return client().send(endpoint);
  }

  /** Sends the request, as a dry run if the option is set. */
  public <R> R sendOrPreview(ApiCall<?, R> call) {
    return send(isDryRun() ? call.dryRun() : call);
  }

  /** Sends the request and prints the response. */
  public <R> ExitCode query(ApiCall<?, R> call, Function<R, List<TextTable>> tables) {
    R response = send(call);
    return print(response, tables.apply(response));
  }

  public ExitCode print(Object value, TextTable... tables) {
    return print(value, List.of(tables));
  }

  /**
   * Prints the tables, or the value as JSON or YAML. The value must be a record. With {@code
   * Record} as the parameter type, the bytecode verifier would load all response classes at
   * startup.
   */
  public ExitCode print(Object value, List<TextTable> tables) {
    output(value.getClass(), value, tables).print(out(), format());
    return ExitCode.SUCCESS;
  }

  private static <T> ResponseOutput<T> output(Class<T> type, Object value, List<TextTable> tables) {
    return new ResponseOutput<>(JsonCodec.large(type), type.cast(value), tables);
  }

  /** Prints a message about one object. JSON and YAML output have its name under the key. */
  public ExitCode printMessage(String key, String name, String message) {
    MessageOutput.of(key, name, message).print(out(), format());
    return ExitCode.SUCCESS;
  }

  @Override
  public void close() {
    if (client.isPresent()) {
      client.get().close();
    }
  }
}
