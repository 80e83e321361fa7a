package org.personalcontainers.cli.user;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.TokenList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl token create}. */
final class TokenCreateCommand implements CliCommand {
  private static final String USER = "--user";
  private static final String NAME = "--name";
  private static final String STACK = "--stack";
  private static final String EXPIRES = "--expires";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl token create [OPTIONS]",
            List.of(
                "The token is shown only once. It never has more rights than its user.",
                "With --stack, it can deploy and inspect only these stacks. Its user must own them, or their names must be unused. It still reads what a viewer reads.",
                "pcctl uses a token if PCCTL_TOKEN, PCCTL_URL and PCCTL_CA are set. This command"
                    + " prints their values."),
            List.of(
                "pcctl token create --role viewer",
                "pcctl token create --user ci --name github --stack shop --expires 365d"))
        .addOption(CliOptions.value("NAME", "User that owns the token (default: you)", USER))
        .addOption(CliOptions.value("TEXT", "Name that says what the token is for", NAME))
        .addOption(CliOptions.repeatable("STACK", "Limit the token to this stack", STACK))
        .addOption(UserOptions.roleOption("Role of the token (default: that of its user)"))
        .addOption(
            CliOptions.value("DURATION", "Lifetime, such as 12h or 30d (default: 90d)", EXPIRES))
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    var request =
        new TokenList.CreateRequest(
            UserOptions.value(args, USER).map(UserOptions::parseName),
            UserOptions.role(args),
            UserOptions.value(args, EXPIRES).map(HumanDurations::parse).map(Duration::toSeconds),
            UserOptions.value(args, NAME),
            Optional.<String[]>ofNullable(args.matchedOptionValue(STACK, null))
                .map(names -> Stream.of(names).map(StackName::new).toList()));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      TokenList.Created created =
          UserOptions.send(client, ApiEndpoints.CREATE_TOKEN.call(request), args);
      boolean dryRun = UserOptions.isDryRun(args);
      TokenList.Token token = created.token();
      TextTable table =
          new TextTable(
              List.of(
                  List.of("id", dryRun ? "would be created" : token.id()),
                  List.of("name", token.name().orElse("-")),
                  List.of("user", token.user().value()),
                  List.of("role", token.role().label()),
                  List.of("stacks", TokenListCommand.stacks(token)),
                  List.of(
                      "expires", token.expiresAt().truncatedTo(ChronoUnit.SECONDS).toString())));
      new ResponseOutput<>(JsonCodec.of(TokenList.Created.class), created, List.of(table))
          .print(console.out(), format);
      if (!dryRun && format == OutputFormat.TABLE) {
        console.out().print(usage(created, LeaderAddress.of(client)));
      }
      return ExitCode.SUCCESS;
    }
  }

  /** A manager's certificate names the node and not its address, so curl needs --resolve. */
  private static String usage(TokenList.Created created, LeaderAddress leader) {
    return """

    The token is shown only once. To use it with pcctl, set:
      export PCCTL_TOKEN=%1$s
      export PCCTL_URL=%2$s
      export PCCTL_CA=%3$s

    To call the API with curl, also run:
      echo "$PCCTL_CA" | base64 -d > ca.pem
      curl --cacert ca.pem --resolve %4$s:7670:%5$s -H "Authorization: Bearer $PCCTL_TOKEN" https://%4$s:7670/v1/whoami
    """
        .formatted(
            created.secret(),
            leader.url(),
            Base64.getEncoder().encodeToString(created.ca().getBytes(StandardCharsets.US_ASCII)),
            leader.node(),
            URI.create(leader.url()).getHost());
  }
}
