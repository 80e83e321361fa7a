package org.personalcontainers.cli.user;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.value.StackName;

/** The {@code pcctl token} command group. */
public final class TokenCommands {
  private static final String USER = "--user";
  private static final String NAME = "--name";
  private static final String STACK = "--stack";
  private static final String EXPIRES = "--expires";

  private TokenCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("create", "Create an API token", TokenCommands::createCommand)
        .add("ls", "List API tokens", TokenCommands::listCommand)
        .add("rm", "Remove an API token", TokenCommands::removeCommand);
  }

  private static CliCommand createCommand() {
    return CliCommand.api("pcctl token create [OPTIONS]")
        .description(
            """
            The token is shown only once. It never has more rights than its user. With --stack, it
            can deploy and inspect only these stacks. Its user must own them, or their names must
            be unused. It still reads what a viewer reads. pcctl uses a token if PCCTL_TOKEN,
            PCCTL_URL and PCCTL_CA are set. This command prints their values.
            """)
        .examples(
            "pcctl token create --role viewer",
            "pcctl token create --user ci --name github --stack shop --expires 365d")
        .option("NAME", "User that owns the token (default: you)", USER)
        .option("TEXT", "Name that says what the token is for", NAME)
        .repeatable("STACK", "Limit the token to this stack", STACK)
        .add(UserOptions.roleOption("Role of the token (default: that of its user)"))
        .option("DURATION", "Lifetime, such as 12h or 30d (default: 90d)", EXPIRES)
        .add(CliOptions.dryRun())
        .runs(TokenCommands::create);
  }

  private static ExitCode create(Invocation cli) {
    var request =
        new TokenList.CreateRequest(
            cli.option(USER).map(UserOptions::parseName),
            UserOptions.role(cli),
            cli.option(EXPIRES).map(HumanDurations::parse).map(Duration::toSeconds),
            cli.option(NAME),
            Optional.<String[]>ofNullable(cli.args().matchedOptionValue(STACK, null))
                .map(names -> Stream.of(names).map(StackName::new).toList()));
    TokenList.Created created = cli.sendOrPreview(AccessApi.CREATE_TOKEN.call(request));
    boolean dryRun = cli.isDryRun();
    TokenList.Token token = created.token();
    TextTable table =
        new TextTable(
            List.of(
                List.of("id", dryRun ? "would be created" : token.id()),
                List.of("name", token.name().orElse("-")),
                List.of("user", token.user().value()),
                List.of("role", token.role().label()),
                List.of("stacks", stacks(token)),
                List.of("expires", StateLabels.time(token.expiresAt()))));
    cli.print(created, table);
    if (!dryRun && cli.printsTables()) {
      cli.out().print(usage(created, LeaderAddress.of(cli.client())));
    }
    return ExitCode.SUCCESS;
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

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl token ls [--output FORMAT]")
        .description("Admins see the tokens of all users. Other users see their own.")
        .examples("pcctl token ls")
        .runs(TokenCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    TokenList response = cli.send(AccessApi.LIST_TOKENS);
    var rows =
        TextTable.builder("ID", "NAME", "USER", "ROLE", "STACKS", "KIND", "CREATED", "EXPIRES");
    for (TokenList.Token token : response.tokens()) {
      rows.add(
          token.id(),
          token.name().orElse("-"),
          token.user().value(),
          token.role().label(),
          stacks(token),
          token.kind().name().toLowerCase(Locale.ROOT),
          StateLabels.time(token.createdAt()),
          StateLabels.time(token.expiresAt()));
    }
    return cli.print(response, rows.build());
  }

  private static String stacks(TokenList.Token token) {
    return token.stacks().isEmpty()
        ? "any"
        : token.stacks().stream().map(StackName::value).collect(Collectors.joining(","));
  }

  private static CliCommand removeCommand() {
    return CliCommand.api("pcctl token rm ID [OPTIONS]")
        .description(
            """
            Within seconds, all managers reject the token and the tokens that were created with it.
            Only an admin can remove the tokens of other users.
            """)
        .examples("pcctl token rm 4f7a09c1d2e8")
        .add(CliOptions.yes(), CliOptions.dryRun())
        .argument("ID", "Token ID from pcctl token ls")
        .runs(TokenCommands::remove);
  }

  private static ExitCode remove(Invocation cli) {
    String id = cli.argument(0);
    if (!id.matches("[0-9a-f]{12}")) {
      throw CliException.invalidInput(
          "invalid token ID: expected 12 hexadecimal digits\nTo list tokens, run: pcctl token ls");
    }
    return UserOptions.remove(
        "Token", id, AccessApi.REMOVE_TOKEN.with(ApiParameters.TOKEN, id), cli);
  }
}
