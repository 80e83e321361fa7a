package org.personalcontainers.cli.cluster;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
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
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.JoinKeyList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.transport.agent.AgentEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster key}. */
final class ClusterKeyCommand implements CliCommand {
  private static final String NEW_CLUSTER = "--new-cluster";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl cluster key [ls | revoke ID] [OPTIONS]",
            List.of(
                "A new node joins the cluster with a join key in its join.yml. By default, a key is"
                    + " valid for 24 hours.",
                "A key created with --open is valid until it is revoked. The key is shown only"
                    + " once.",
                "",
                "If no cluster exists yet, this command creates the key for the bootstrap.",
                "That key admits any number of nodes until 24 hours after the bootstrap,",
                "unless you pass other limits to pcctl cluster bootstrap."),
            List.of(
                "pcctl cluster key",
                "pcctl cluster key --uses 1 --ttl 30m",
                "pcctl cluster key ls",
                "pcctl cluster key revoke 4f7a09c1de"))
        .addPositional(
            CliOptions.positional(
                0, "0..1", "ls | revoke", "List or revoke keys instead of creating one"))
        .addPositional(CliOptions.positional(1, "0..1", "ID", "ID of the key to revoke"))
        .addOption(
            CliOptions.flag("Ignore the context and create the key for a new cluster", NEW_CLUSTER))
        .addOption(JoinKeyOptions.open())
        .addOption(JoinKeyOptions.ttl())
        .addOption(JoinKeyOptions.uses())
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    String action = args.matchedPositionalValue(0, "");
    return switch (action) {
      case "" -> create(args, console);
      case "ls", "list" -> list(args, console);
      case "revoke" -> revoke(args.matchedPositionalValue(1, ""), args, console);
      default ->
          throw CliException.invalidInput(
              "unknown command \"pcctl cluster key " + action + "\": expected ls or revoke");
    };
  }

  private static ExitCode create(ParseResult args, CliConsole console) {
    JoinKeyList.CreateRequest request = JoinKeyOptions.parse(args);
    if (CliOptions.isSet(args, NEW_CLUSTER)) {
      return printFirstKey(args, console);
    }
    EndpointResolver resolver = new EndpointResolver(console);
    Optional<ApiClient> manager = resolver.findManager(args);
    if (manager.isEmpty()) {
      return createFirstKey(resolver, args, console);
    }
    try (ApiClient client = manager.get()) {
      // A bootstrap that was canceled or only previewed leaves a manager without a cluster.
      if (client.find(ApiEndpoints.GET_CLUSTER.call()).isEmpty()) {
        return createFirstKey(resolver, args, console);
      }
      JoinKeyOptions.warnIfOpen(args, console);
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        return printDryRun(describeLimits(request.uses(), request.ttl()), args, console);
      }
      JsonCodec<JoinKeyList.Created> codec = JsonCodec.of(JoinKeyList.Created.class);
      JoinKeyList.Created created = client.send(ApiEndpoints.CREATE_JOIN_KEY.call(request));
      TextTable table =
          new TextTable(
              List.of(
                  List.of("key", created.key()),
                  List.of("id", created.info().id().value()),
                  List.of("limits", describeLimits(created.info()))));
      new ResponseOutput<>(codec, created, List.of(table))
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
  }

  private static ExitCode printDryRun(String limits, ParseResult args, CliConsole console) {
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("key", "would be created and shown once");
    fields.put("limits", limits);
    new KeyValueOutput(fields).print(console.out(), OutputFormat.of(args));
    return ExitCode.SUCCESS;
  }

  /** Creates a key before any cluster exists. Its lifetime starts at the bootstrap. */
  private static ExitCode createFirstKey(
      EndpointResolver resolver, ParseResult args, CliConsole console) {
    if (belongsToCluster(resolver)) {
      throw resolver.noManagerError();
    }
    return printFirstKey(args, console);
  }

  private static ExitCode printFirstKey(ParseResult args, CliConsole console) {
    String limits = JoinKeyOptions.asArguments(args);
    if (!limits.isEmpty()) {
      throw CliException.invalidInput(
          "cannot use"
              + limits
              + " before the cluster exists\n"
              + "To create the first key, run: pcctl cluster key\n"
              + "Add it to join.yml on every node, then run: pcctl cluster bootstrap"
              + limits);
    }
    byte[] random = new byte[JoinKey.RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("key", JoinKey.of(random).reveal());
    fields.put("usage", "for a new cluster; add this key to join.yml on every node");
    new KeyValueOutput(fields).print(console.out(), OutputFormat.of(args));
    return ExitCode.SUCCESS;
  }

  /**
   * Returns true if this node belongs to a cluster. Returns false if the agent is unreachable, as
   * on a laptop.
   */
  private static boolean belongsToCluster(EndpointResolver resolver) {
    try (ApiClient agent = resolver.agent()) {
      Candidates candidates = agent.send(AgentEndpoints.LIST_JOIN_REQUESTS);
      return candidates.obstacle().isPresent();
    } catch (CliException unavailable) {
      return false;
    }
  }

  private static ExitCode list(ParseResult args, CliConsole console) {
    JsonCodec<JoinKeyList> codec = JsonCodec.of(JoinKeyList.class);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      JoinKeyList keys = client.send(ApiEndpoints.LIST_JOIN_KEYS);
      new ResponseOutput<>(codec, keys, List.of(table(keys)))
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
  }

  private static TextTable table(JoinKeyList keys) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ID", "STATUS", "LIMITS"));
    for (JoinKeyList.Key key : keys.keys()) {
      String state = StateLabels.ofConstant(key.state().name());
      rows.add(List.of(key.id().value(), state, describeLimits(key)));
    }
    return new TextTable(rows);
  }

  private static String describeLimits(JoinKeyList.Key key) {
    if (key.state() != JoinKeyList.State.ACTIVE) {
      return "no longer valid";
    }
    return describeLimits(key.uses(), key.expiresInSeconds().map(Duration::ofSeconds));
  }

  private static String describeLimits(Optional<Integer> uses, Optional<Duration> remaining) {
    String usesText = uses.map(count -> "uses left: " + count).orElse("unlimited uses");
    return usesText
        + remaining
            .map(duration -> ", expires in " + HumanDurations.format(duration))
            .orElse(", valid until revoked");
  }

  private static ExitCode revoke(String id, ParseResult args, CliConsole console) {
    if (id.isEmpty()) {
      throw CliException.invalidInput(
          "a key ID is required; to list keys, run: pcctl cluster key ls");
    }
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      JoinKeyList.Key key = findKey(client, id);
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        return show(key, "Key " + id + " would be revoked.", args, console);
      }
      String question = "Revoke key " + id + " of cluster " + client.cluster() + "?";
      if (ConfirmationPrompt.confirm(question, args, console) == ConfirmationPrompt.Choice.NO) {
        return ExitCode.FAILURE;
      }
      client.send(ApiEndpoints.REVOKE_JOIN_KEY.with(ApiParameters.JOIN_KEY, key.id()));
      JoinKeyList.Key revoked =
          new JoinKeyList.Key(
              key.id(), JoinKeyList.State.REVOKED, key.expiresInSeconds(), key.uses());
      return show(
          revoked,
          "Key " + id + " revoked. Nodes that have already joined are not affected.",
          args,
          console);
    }
  }

  private static ExitCode show(
      JoinKeyList.Key key, String line, ParseResult args, CliConsole console) {
    new ResponseOutput<>(
            JsonCodec.of(JoinKeyList.Key.class),
            key,
            List.of(new TextTable(List.of(List.of(line)))))
        .print(console.out(), OutputFormat.of(args));
    return ExitCode.SUCCESS;
  }

  private static JoinKeyList.Key findKey(ApiClient client, String id) {
    return client.send(ApiEndpoints.LIST_JOIN_KEYS).keys().stream()
        .filter(key -> key.id().value().equals(id))
        .findFirst()
        .orElseThrow(
            () ->
                CliException.invalidInput(
                    "no such key: \"" + id + "\"\nTo list keys, run: pcctl cluster key ls"));
  }
}
