package org.personalcontainers.cli.user;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.TokenList;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl token ls}. */
final class TokenListCommand implements ApiGetCommand<TokenList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl token ls [--output FORMAT]",
        List.of("Admins see the tokens of all users. Other users see their own."),
        List.of("pcctl token ls"));
  }

  @Override
  public ApiCall<NoBody, TokenList> request(ParseResult args) {
    return ApiEndpoints.LIST_TOKENS.call();
  }

  @Override
  public List<TextTable> tables(TokenList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ID", "NAME", "USER", "ROLE", "STACKS", "KIND", "CREATED", "EXPIRES"));
    for (TokenList.Token token : response.tokens()) {
      rows.add(
          List.of(
              token.id(),
              token.name().orElse("-"),
              token.user().value(),
              token.role().label(),
              stacks(token),
              token.kind().name().toLowerCase(Locale.ROOT),
              token.createdAt().truncatedTo(ChronoUnit.SECONDS).toString(),
              token.expiresAt().truncatedTo(ChronoUnit.SECONDS).toString()));
    }
    return List.of(new TextTable(rows));
  }

  static String stacks(TokenList.Token token) {
    return token.stacks().isEmpty()
        ? "any"
        : token.stacks().stream().map(StackName::value).collect(Collectors.joining(","));
  }
}
