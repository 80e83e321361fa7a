package org.personalcontainers.cli.user;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserList;
import org.personalcontainers.core.api.UserRole;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl user ls}. */
final class UserListCommand implements ApiGetCommand<UserList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl user ls [--output FORMAT]",
        List.of("Root and the pcctl group on a manager node are admins and are not listed."),
        List.of("pcctl user ls", "pcctl user ls --output json"));
  }

  @Override
  public ApiCall<NoBody, UserList> request(ParseResult args) {
    return ApiEndpoints.LIST_USERS.call();
  }

  @Override
  public List<TextTable> tables(UserList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NAME", "ROLE", "CERTIFICATES", "TOKENS", "PASSWORD"));
    for (UserList.User user : response.users()) {
      rows.add(
          List.of(
              user.name().value(),
              user.role().map(UserRole::label).orElse("unreadable; remove the user"),
              String.valueOf(user.certificates()),
              String.valueOf(user.tokens()),
              (user.hasPassword() ? "yes" : "no") + (user.hasTotp() ? ", with TOTP" : "")));
    }
    return List.of(new TextTable(rows));
  }
}
