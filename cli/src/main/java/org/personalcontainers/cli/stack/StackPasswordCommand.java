package org.personalcontainers.cli.stack;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.StackPasswordList;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack password}. */
final class StackPasswordCommand implements ApiGetCommand<StackPasswordList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl stack password STACK [--output FORMAT]",
            List.of(
                "Use it if you lost a password, or if the stack was deployed from cluster.yml. It"
                    + " requires the admin role and records an event.",
                "To change a password, deploy the stack with a new value in --env-file."),
            List.of("pcctl stack password postgres"))
        .addPositional(CliOptions.positional(0, "1", "STACK", "Stack name"));
  }

  @Override
  public ApiCall<NoBody, StackPasswordList> request(ParseResult args) {
    return ApiEndpoints.READ_STACK_PASSWORDS.with(
        ApiParameters.STACK, StackChangeFlow.parseName(args.matchedPositionalValue(0, "")));
  }

  @Override
  public List<TextTable> tables(StackPasswordList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("SETTING", "PASSWORD"));
    response.passwords().forEach((name, password) -> rows.add(List.of(name.value(), password)));
    return List.of(new TextTable(rows));
  }
}
