package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.StackList;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack ps}. */
final class StackPsCommand implements CliCommand {
  @Override
  public String name() {
    return "ps";
  }

  @Override
  public String summary() {
    return "List the services of one stack or all stacks";
  }

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            this,
            "pcctl stack ps [STACK] [--output FORMAT]",
            List.of(),
            List.of("pcctl stack ps blog", "pcctl stack ps --output json"))
        .addPositional(
            CliOptions.positional(0, "0..1", "STACK", "Stack name (default: all stacks)"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    JsonCodec<StackList> codec = JsonCodec.of(StackList.class);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      StackList all = client.send(ApiEndpoints.LIST_STACKS);
      StackList selected = select(all, args.matchedPositionalValue(0, ""));
      new ResponseOutput<>(codec, selected, List.of(StackTables.services(selected.stacks())))
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
  }

  private static StackList select(StackList all, String name) {
    List<StackList.Stack> matches =
        all.stacks().stream()
            .filter(stack -> name.isEmpty() || stack.name().value().equals(name))
            .toList();
    if (matches.isEmpty() && !name.isEmpty()) {
      List<String> names = all.stacks().stream().map(stack -> stack.name().value()).toList();
      String available =
          names.isEmpty() ? "no stacks exist" : "available stacks: " + String.join(", ", names);
      throw CliException.invalidInput(
          "no such stack: " + name + "; " + available + "\nTo list stacks, run: pcctl stack ls");
    }
    return new StackList(all.hash(), matches);
  }
}
