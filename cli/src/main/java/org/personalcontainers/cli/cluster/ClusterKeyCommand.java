package org.personalcontainers.cli.cluster;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** {@code pcctl cluster key}. */
final class ClusterKeyCommand {
  private static final String NEW_CLUSTER = "--new-cluster";

  private ClusterKeyCommand() {}

  static CliCommand command() {
    return CliCommand.api("pcctl cluster key [ls | revoke ID] [OPTIONS]")
        .description(
            """
            A new node joins the cluster with a join key in its join.yml. By default, a key is
            valid for 24 hours. A key created with --open is valid until it is revoked. The key is
            shown only once.

            If no cluster exists yet, this command creates the key for the bootstrap. That key
            admits any number of nodes until 24 hours after the bootstrap, unless you pass other
            limits to pcctl cluster bootstrap.
            """)
        .examples(
            "pcctl cluster key",
            "pcctl cluster key --uses 1 --ttl 30m",
            "pcctl cluster key ls",
            "pcctl cluster key revoke 4f7a09c1de")
        .optionalArgument("ls | revoke", "List or revoke keys instead of creating one")
        .optionalArgument("ID", "ID of the key to revoke")
        .flag("Ignore the context and create the key for a new cluster", NEW_CLUSTER)
        .add(JoinKeyOptions.open(), JoinKeyOptions.ttl())
        .add(JoinKeyOptions.uses(), CliOptions.yes(), CliOptions.dryRun())
        .runs(ClusterKeyCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    String action = cli.argument(0);
    return switch (action) {
      case "" -> create(cli);
      case "ls", "list" -> list(cli);
      case "revoke" -> revoke(cli.argument(1), cli);
      default ->
          throw CliException.invalidInput(
              "unknown command \"pcctl cluster key " + action + "\": expected ls or revoke");
    };
  }

  private static ExitCode create(Invocation cli) {
    JoinKeyList.CreateRequest request = JoinKeyOptions.parse(cli);
    if (cli.isSet(NEW_CLUSTER)) {
      return printFirstKey(cli);
    }
    EndpointResolver resolver = new EndpointResolver(cli.console());
    Optional<ApiClient> manager = resolver.findManager(cli.args());
    if (manager.isEmpty()) {
      return createFirstKey(resolver, cli);
    }
    try (ApiClient client = manager.get()) {
      // A bootstrap that was canceled or only previewed leaves a manager without a cluster.
      if (client.find(ClusterApi.GET_CLUSTER.call()).isEmpty()) {
        return createFirstKey(resolver, cli);
      }
      JoinKeyOptions.warnIfOpen(cli);
      if (cli.isDryRun()) {
        return printDryRun(describeLimits(request.uses(), request.ttl()), cli);
      }
      JoinKeyList.Created created = client.send(ClusterApi.CREATE_JOIN_KEY.call(request));
      TextTable table =
          new TextTable(
              List.of(
                  List.of("key", created.key()),
                  List.of("id", created.info().id().value()),
                  List.of("limits", describeLimits(created.info()))));
      return cli.print(created, table);
    }
  }

  private static ExitCode printDryRun(String limits, Invocation cli) {
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("key", "would be created and shown once");
    fields.put("limits", limits);
    new KeyValueOutput(fields).print(cli.out(), cli.format());
    return ExitCode.SUCCESS;
  }

  /** Creates a key before any cluster exists. Its lifetime starts at the bootstrap. */
  private static ExitCode createFirstKey(EndpointResolver resolver, Invocation cli) {
    if (belongsToCluster(resolver)) {
      throw resolver.noManagerError();
    }
    return printFirstKey(cli);
  }

  private static ExitCode printFirstKey(Invocation cli) {
    String limits = JoinKeyOptions.asArguments(cli);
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
    new KeyValueOutput(fields).print(cli.out(), cli.format());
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

  private static ExitCode list(Invocation cli) {
    JoinKeyList keys = cli.send(ClusterApi.LIST_JOIN_KEYS);
    return cli.print(keys, table(keys));
  }

  private static TextTable table(JoinKeyList keys) {
    var rows = TextTable.builder("ID", "STATUS", "LIMITS");
    for (JoinKeyList.Key key : keys.keys()) {
      String state = StateLabels.ofConstant(key.state().name());
      rows.add(key.id().value(), state, describeLimits(key));
    }
    return rows.build();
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

  private static ExitCode revoke(String id, Invocation cli) {
    if (id.isEmpty()) {
      throw CliException.invalidInput(
          "a key ID is required; to list keys, run: pcctl cluster key ls");
    }
    JoinKeyList.Key key = findKey(cli.client(), id);
    if (cli.isDryRun()) {
      return show(key, "Key " + id + " would be revoked.", cli);
    }
    String question = "Revoke key " + id + " of cluster " + cli.client().cluster() + "?";
    if (!cli.confirm(question)) {
      return ExitCode.FAILURE;
    }
    cli.send(ClusterApi.REVOKE_JOIN_KEY.with(ApiParameters.JOIN_KEY, key.id()));
    JoinKeyList.Key revoked =
        new JoinKeyList.Key(
            key.id(), JoinKeyList.State.REVOKED, key.expiresInSeconds(), key.uses());
    return show(
        revoked, "Key " + id + " revoked. Nodes that have already joined are not affected.", cli);
  }

  private static ExitCode show(JoinKeyList.Key key, String line, Invocation cli) {
    return cli.print(key, TextTable.ofRow(line));
  }

  private static JoinKeyList.Key findKey(ApiClient client, String id) {
    return client.send(ClusterApi.LIST_JOIN_KEYS).keys().stream()
        .filter(key -> key.id().value().equals(id))
        .findFirst()
        .orElseThrow(() ->
            CliException.invalidInput(
                "no such key: \"" + id + "\"\nTo list keys, run: pcctl cluster key ls"));
  }
}
