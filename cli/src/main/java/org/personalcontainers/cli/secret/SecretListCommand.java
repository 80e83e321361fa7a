package org.personalcontainers.cli.secret;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.SecretList;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl secret ls}. */
final class SecretListCommand implements ApiGetCommand<SecretList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl secret ls [--output FORMAT]",
        List.of("Shows which stacks use each secret. Secret values are never displayed."),
        List.of("pcctl secret ls", "pcctl secret ls --output json"));
  }

  @Override
  public ApiCall<NoBody, SecretList> request(ParseResult args) {
    return ApiEndpoints.LIST_SECRETS.call();
  }

  @Override
  public List<TextTable> tables(SecretList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NAME", "UPDATED", "USER", "VERSION", "USED BY"));
    for (SecretList.Secret secret : response.secrets()) {
      rows.add(row(secret));
    }
    return List.of(new TextTable(rows));
  }

  private static List<String> row(SecretList.Secret secret) {
    var value = secret.value();
    return List.of(
        secret.name().value(),
        value
            .map(current -> current.at().truncatedTo(ChronoUnit.SECONDS).toString())
            .orElse("unreadable; set it again"),
        value.map(SecretList.Version::by).orElse(""),
        value.map(current -> String.valueOf(current.number())).orElse(""),
        secret.stacks().stream().map(StackName::value).collect(Collectors.joining(", ")));
  }
}
