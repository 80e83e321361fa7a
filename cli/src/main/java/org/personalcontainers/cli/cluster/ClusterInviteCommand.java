package org.personalcontainers.cli.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.Enrollment;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster invite}. */
final class ClusterInviteCommand implements CliCommand {
  private static final String ROLE = "--role";

  @Override
  public String name() {
    return "invite";
  }

  @Override
  public String summary() {
    return "Create an enrollment code for remote access with pcctl";
  }

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            this,
            "pcctl cluster invite NAME [--role ROLE] [--output FORMAT]",
            List.of(
                "The code can be used once and expires after one hour.",
                "It grants full access to the cluster, so share it over a secure channel.",
                "",
                "With --role metrics, the code only grants access to metrics.",
                "To use such a code, run pcctl context add on the monitoring host. That command"
                    + " prints the path of the certificate file for your metrics scraper."),
            List.of("pcctl cluster invite anna", "pcctl cluster invite prometheus --role metrics"))
        .addOption(CliOptions.dryRun())
        .addOption(CliOptions.value("ROLE", "Role to grant: user (default) or metrics", ROLE))
        .addPositional(CliOptions.positional(0, "1", "NAME", "User name to record in the history"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    UserName name = parseName(args.matchedPositionalValue(0, ""));
    Enrollment.Role role = parseRole(args.matchedOptionValue(ROLE, "user"));
    JsonCodec<Enrollment.Created> codec = JsonCodec.of(Enrollment.Created.class);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        return printDryRun(name, role, client, args, console);
      }
      Enrollment.Created created =
          client.send(
              ApiEndpoints.CREATE_ENROLLMENT.call(new Enrollment.Request(name, Optional.of(role))));
      TextTable table =
          new TextTable(
              List.of(
                  List.of("code", created.code()),
                  List.of("valid for", "one use, within " + HumanDurations.format(created.ttl())),
                  List.of("to use it, run", "pcctl context add NAME " + leaderUrl(client))));
      new ResponseOutput<>(codec, created, List.of(table)).print(console.out(), format);
      return ExitCode.SUCCESS;
    }
  }

  private static ExitCode printDryRun(
      UserName name, Enrollment.Role role, ApiClient client, ParseResult args, CliConsole console) {
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("cluster", client.cluster().value());
    fields.put("name", name.value());
    fields.put("role", role.name().toLowerCase(Locale.ROOT));
    fields.put("code", "would be created and shown once");
    new KeyValueOutput(fields).print(console.out(), OutputFormat.of(args));
    return ExitCode.SUCCESS;
  }

  /** An enrollment code must be redeemed at the leader. */
  private static String leaderUrl(ApiClient client) {
    try {
      return leaderUrlFrom(client.send(ApiEndpoints.GET_STATUS));
    } catch (CliException unavailable) {
      // The code has been created and is shown only once, so this error must not hide it.
      return "https://MANAGER:7670";
    }
  }

  private static String leaderUrlFrom(ClusterStatus status) {
    return status.nodes().stream()
        .filter(node -> status.leader().filter(node.name()::equals).isPresent())
        .flatMap(node -> node.address().stream())
        .findFirst()
        .map(ClusterContext::urlOf)
        .orElse("https://MANAGER:7670");
  }

  private static Enrollment.Role parseRole(String text) {
    return switch (text) {
      case "user" -> Enrollment.Role.USER;
      case "metrics" -> Enrollment.Role.METRICS;
      default ->
          throw CliException.invalidInput(
              "invalid role \"" + text + "\": expected user or metrics");
    };
  }

  private static UserName parseName(String text) {
    try {
      return new UserName(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput("\"" + text + "\": " + invalid.getMessage());
    }
  }
}
