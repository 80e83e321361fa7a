package org.personalcontainers.cli.user;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.value.StackName;

/** The {@code pcctl user} command group. */
public final class UserCommands {
  private static final String STDIN = "--password-stdin";
  private static final String CODE = "--code";
  private static final String OFF = "--off";
  private static final String APP = "--app";
  private static final String APP_RM = "--app-rm";

  private UserCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("add", "Add a user and print an enrollment code", UserCommands::addCommand)
        .add("ls", "List users", UserCommands::listCommand)
        .add(
            "enroll", "Print a new enrollment code for a user", UserCommands::enrollmentCodeCommand)
        .add("update", "Change the role or the apps of a user", UserCommands::updateCommand)
        .add("passwd", "Set the password of a user", UserCommands::passwdCommand)
        .add("totp", "Turn one-time codes on or off for a user", UserCommands::totpCommand)
        .add("rm", "Remove a user", UserCommands::removeCommand);
  }

  private static CliCommand addCommand() {
    return CliCommand.api("pcctl user add NAME --role ROLE [OPTIONS]")
        .description(
            """
            A guest can only open the apps that pcctl user update --app allows.
            A viewer can read the state of the cluster. A deployer can also manage their own stacks
            and secrets. An admin can do everything.

            The enrollment code for pcctl context add can be used once and expires after one hour.
            Share it over a secure channel.
            """)
        .examples(
            "pcctl user add anna --role admin",
            "pcctl user add ci --role deployer",
            "pcctl user add ben --role guest",
            "pcctl user add prometheus --metrics")
        .add(UserOptions.roleOption("Role: guest, viewer, deployer or admin"))
        .add(UserOptions.metricsOption(), CliOptions.dryRun())
        .argument("NAME", "User name")
        .runs(UserCommands::add);
  }

  private static ExitCode add(Invocation cli) {
    Enrollment.Purpose purpose = UserOptions.purpose(cli);
    UserRole role =
        purpose == Enrollment.Purpose.METRICS
            ? UserOptions.role(cli).orElse(UserRole.VIEWER)
            : UserOptions.requiredRole(cli);
    UserName name = UserOptions.name(cli);
    var call =
        AccessApi.ADD_USER
            .with(ApiParameters.USER, name)
            .withBody(new UserList.AddRequest(role, purpose));
    if (role != UserRole.GUEST) {
      return requestCode(call, cli);
    }
    cli.sendOrPreview(call);
    return cli.printMessage(
        "user",
        name.value(),
        cli.isDryRun()
            ? "Guest " + name + " would be added."
            : "Guest %s added.\nTo set a password, run: pcctl user passwd %1$s\nTo allow an app, run: pcctl user update %1$s --app STACK"
                .formatted(name));
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl user ls [--output FORMAT]")
        .description("Root and the pcctl group on a manager node are admins and are not listed.")
        .examples("pcctl user ls", "pcctl user ls --output json")
        .runs(UserCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    UserList response = cli.send(AccessApi.LIST_USERS);
    var rows = TextTable.builder("NAME", "ROLE", "CERTIFICATES", "TOKENS", "PASSWORD", "APPS");
    for (UserList.User user : response.users()) {
      rows.add(
          user.name().value(),
          user.role().map(UserRole::label).orElse("unreadable; remove the user"),
          String.valueOf(user.certificates()),
          String.valueOf(user.tokens()),
          (user.hasPassword() ? "yes" : "no") + (user.hasTotp() ? ", with TOTP" : ""),
          apps(user));
    }
    return cli.print(response, rows.build());
  }

  private static CliCommand enrollmentCodeCommand() {
    return CliCommand.api("pcctl user enroll NAME [OPTIONS]")
        .description(
            """
            Use it to set up another device or to renew a certificate. The code can be used once,
            expires after one hour and replaces an unused code. Existing certificates stay valid.
            """)
        .examples("pcctl user enroll anna", "pcctl user enroll prometheus --metrics")
        .add(UserOptions.metricsOption(), CliOptions.dryRun())
        .argument("NAME", "User name")
        .runs(UserCommands::printEnrollmentCode);
  }

  private static ExitCode printEnrollmentCode(Invocation cli) {
    return requestCode(
        AccessApi.CREATE_ENROLLMENT
            .with(ApiParameters.USER, UserOptions.name(cli))
            .withBody(new Enrollment.Request(UserOptions.purpose(cli))),
        cli);
  }

  /** Sends the request and prints the enrollment code. */
  private static ExitCode requestCode(ApiCall<?, Enrollment.Created> call, Invocation cli) {
    Enrollment.Created created = cli.sendOrPreview(call);
    List<List<String>> rows =
        cli.isDryRun()
            ? List.of(
                List.of("user", created.name().value()),
                List.of("code", "would be created and shown once"))
            : List.of(
                List.of("code", created.code()),
                List.of(
                    "valid for",
                    "one use, within "
                        + HumanDurations.format(Duration.ofSeconds(created.ttlSeconds()))),
                List.of(
                    "to use it, run",
                    "pcctl context add NAME " + LeaderAddress.of(cli.client()).url()));
    return cli.print(created, new TextTable(rows));
  }

  private static String apps(UserList.User user) {
    if (user.role().equals(Optional.of(UserRole.ADMIN))) {
      return "all";
    }
    return user.apps().isEmpty()
        ? "none"
        : user.apps().stream().map(StackName::value).collect(Collectors.joining(", "));
  }

  private static CliCommand updateCommand() {
    return CliCommand.api("pcctl user update NAME [--role ROLE] [--app STACK] [OPTIONS]")
        .description(
            """
            The new role applies immediately, and also limits the user's tokens.
            Behind the cluster's login, an admin can open all apps, and a deployer also their own.
            """)
        .examples(
            "pcctl user update anna --role deployer",
            "pcctl user update ben --app photos --app-rm wiki")
        .add(UserOptions.roleOption("New role: guest, viewer, deployer or admin"))
        .repeatable("STACK", "Let the user open an app that is deployed with --auth cluster", APP)
        .repeatable("STACK", "Remove that permission", APP_RM)
        .add(CliOptions.dryRun())
        .argument("NAME", "User name")
        .runs(UserCommands::update);
  }

  private static ExitCode update(Invocation cli) {
    UserName name = UserOptions.name(cli);
    Optional<UserRole> role = UserOptions.role(cli);
    List<String> results = new ArrayList<>();
    if (cli.isSet(APP) || cli.isSet(APP_RM)) {
      var change = new UserList.AppsChange(stacks(cli, APP), stacks(cli, APP_RM));
      results.add(
          "these apps: "
              + apps(
                  cli.sendOrPreview(
                      AccessApi.CHANGE_USER_APPS.call(change).with(ApiParameters.USER, name))));
    }
    if (role.isPresent()) {
      cli.sendOrPreview(
          AccessApi.SET_USER_ROLE
              .call(new UserList.RoleChange(role.get()))
              .with(ApiParameters.USER, name));
      results.addFirst("the " + role.get().label() + " role");
    }
    if (results.isEmpty()) {
      throw CliException.invalidInput("--role, --app or --app-rm is required");
    }
    return cli.printMessage(
        "user",
        name.value(),
        "User "
            + name
            + (cli.isDryRun() ? " would have " : " now has ")
            + String.join(" and ", results)
            + ".");
  }

  private static List<StackName> stacks(Invocation cli, String option) {
    return Stream.of(cli.option(option, new String[0]))
        .map(text -> CliOptions.parse(text, StackName::new))
        .toList();
  }

  private static CliCommand passwdCommand() {
    return CliCommand.api("pcctl user passwd [NAME] [OPTIONS]")
        .description(
            """
            A password is needed only to log in to the web UI or the API without a link,
            certificate or token. It must have at least 12 characters. Setting it ends the user's
            sessions. Only an admin can set the password of another user.
            """)
        .examples("pcctl user passwd", "pcctl user passwd anna --password-stdin < password.txt")
        .flag("Read the password from standard input", STDIN)
        .add(CliOptions.dryRun())
        .optionalArgument("NAME", "User name (default: your own)")
        .runs(UserCommands::passwd);
  }

  private static ExitCode passwd(Invocation cli) {
    // Fails before the password prompt if there is no cluster.
    ApiClient client = cli.client();
    UserName name = cli.hasArgument(0) ? UserOptions.name(cli) : ownName(client);
    var change = new UserList.PasswordChange(readPassword(name, cli), Optional.empty());
    cli.sendOrPreview(AccessApi.SET_PASSWORD.with(ApiParameters.USER, name).withBody(change));
    String result = cli.isDryRun() ? " would be set." : " set.";
    return cli.printMessage("user", name.value(), "Password of user " + name + result);
  }

  private static UserName ownName(ApiClient client) {
    CallerIdentity caller = client.send(AccessApi.WHOAMI);
    if (caller.method() == CallerIdentity.Method.LOCAL) {
      throw CliException.invalidInput(
          "the local account \""
              + caller.name()
              + "\" is not a cluster user\n"
              + "To name the user, run: pcctl user passwd NAME");
    }
    return new UserName(caller.name());
  }

  private static String readPassword(UserName name, Invocation cli) {
    if (cli.isSet(STDIN)) {
      return cli.console().readLine().orElse("");
    }
    if (!PasswordPrompt.isInteractive(cli.console())) {
      throw CliException.invalidInput(
          "cannot prompt for the password without a terminal\n"
              + "To read it from standard input, pass "
              + STDIN
              + ".");
    }
    String password = PasswordPrompt.read("New password for " + name + ": ", cli.console());
    PasswordPrompt.confirm(password, cli.console());
    return password;
  }

  private static CliCommand totpCommand() {
    return CliCommand.api("pcctl user totp NAME [OPTIONS]")
        .description(
            """
            Prints a key for an authenticator app, and asks for its first code. From then on, a
            login with the password also needs a code. Certificates, tokens and login links do not.
            """)
        .examples("pcctl user totp anna", "pcctl user totp anna --off")
        .flag("Turn the codes off; for a lost device, run it as root on a manager", OFF)
        .option("CODE", "A current code, which you need to turn off your own", CODE)
        .add(CliOptions.dryRun())
        .argument("NAME", "User name")
        .runs(UserCommands::totp);
  }

  private static ExitCode totp(Invocation cli) {
    UserName name = UserOptions.name(cli);
    boolean off = cli.isSet(OFF);
    var disable = AccessApi.DISABLE_TOTP.with(ApiParameters.USER, name);
    // The dry run finds an unknown user before the prompt.
    cli.sendOrPreview(
        off ? disable.withOptional(ApiParameters.TOTP_CODE, cli.option(CODE)) : disable.dryRun());
    if (!off && !cli.isDryRun()) {
      String secret =
          new SecureRandom()
              .ints(32, 0, 32)
              .mapToObj(i -> UserList.TotpSetup.ALPHABET.substring(i, i + 1))
              .collect(Collectors.joining());
      cli.err()
          .println(
              "Add this key to your authenticator app: "
                  + secret
                  + "\nThen enter the code that it shows:");
      cli.send(
          AccessApi.ENABLE_TOTP
              .call(new UserList.TotpSetup(secret, cli.console().readLine().orElse("")))
              .with(ApiParameters.USER, name));
    }
    return cli.printMessage(
        "user",
        name.value(),
        "One-time codes "
            + (cli.isDryRun() ? "would be " : "are ")
            + (off ? "off" : "on")
            + " for user "
            + name
            + ".");
  }

  private static CliCommand removeCommand() {
    return CliCommand.api("pcctl user rm NAME [OPTIONS]")
        .description(
            """
            Within seconds, all managers reject the user's certificates, tokens and password.
            Stacks that the user has deployed keep running.
            """)
        .examples("pcctl user rm anna", "pcctl user rm anna --dry-run")
        .add(CliOptions.yes(), CliOptions.dryRun())
        .argument("NAME", "User name")
        .runs(UserCommands::remove);
  }

  private static ExitCode remove(Invocation cli) {
    UserName name = UserOptions.name(cli);
    return UserOptions.remove(
        "User", name.value(), AccessApi.REMOVE_USER.with(ApiParameters.USER, name), cli);
  }
}
