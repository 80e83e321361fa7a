package org.personalcontainers.cli.client;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Membership;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Chooses the daemon to connect to: the local manager socket on a manager node, otherwise the
 * current context.
 *
 * <p>{@code PCCTL_RUN} overrides the socket directory, {@code PCCTL_UNITS} the directory of enabled
 * systemd units, and {@code PCCTL_CONTEXT} the context. {@code PCCTL_TOKEN} takes precedence over
 * everything except {@code --context}.
 */
public final class EndpointResolver {
  private static final String CONTEXT = "--context";
  private static final String MANAGER = "manager.sock";
  private static final String AGENT = "agent.sock";
  private static final String RUN = "/run/personal-containers";
  private static final String UNITS = "/etc/systemd/system/multi-user.target.wants";
  private static final String MANAGER_UNIT = "personal-containers-manager.service";

  private final CliEnvironment environment;
  private final CliConsole console;
  private final Path runDirectory;
  private final Path unitDirectory;

  public EndpointResolver(CliConsole console) {
    this.environment = console.environment();
    this.console = console;
    this.runDirectory = Path.of(environment.variable("PCCTL_RUN").orElse(RUN));
    this.unitDirectory = Path.of(environment.variable("PCCTL_UNITS").orElse(UNITS));
  }

  public static OptionSpec option() {
    return CliOptions.value(
        "NAME", "Context to use instead of the local cluster or the current context", CONTEXT);
  }

  /** Returns a client for a manager. Throws if there is none. */
  public ApiClient manager(ParseResult args) {
    if (!args.hasMatchedOption(CONTEXT) && environment.variable(TokenTransport.TOKEN).isPresent()) {
      return new ApiClient(TokenTransport.of(environment), console);
    }
    Optional<String> contextName =
        Optional.<String>ofNullable(args.matchedOptionValue(CONTEXT, null))
            .or(() -> environment.variable("PCCTL_CONTEXT"));
    ContextStore contexts = ContextStore.of(environment);
    if (contextName.isPresent()) {
      return contexts.get(contextName.get()).open(console);
    }
    if (hasLocalManager()) {
      return localManager();
    }
    return contexts
        .current()
        .map(context -> context.open(console))
        .orElseThrow(this::noManagerError);
  }

  /**
   * Returns true if this node has a manager, which takes precedence over the current context. A
   * manager that is starting or down counts too: it is unreachable, not absent.
   */
  public boolean hasLocalManager() {
    return Files.exists(runDirectory.resolve(MANAGER))
        || Files.exists(unitDirectory.resolve(MANAGER_UNIT));
  }

  /** Returns a client for this node's manager, which may have just been started. */
  public ApiClient localManager() {
    return unix("the local manager", runDirectory.resolve(MANAGER));
  }

  /** Returns this node's manager if its socket exists, whether or not it belongs to a cluster. */
  public Optional<ApiClient> findLocalManager() {
    return Files.exists(runDirectory.resolve(MANAGER))
        ? Optional.of(localManager())
        : Optional.empty();
  }

  /** Returns whether this machine is a node, and the command names no other cluster. */
  public boolean targetsThisNode(ParseResult args) {
    return Files.exists(runDirectory.resolve(AGENT))
        && !args.hasMatchedOption(CONTEXT)
        && environment.variable(TokenTransport.TOKEN).isEmpty()
        && environment.variable("PCCTL_CONTEXT").isEmpty();
  }

  public ApiClient agent() {
    Path socket = runDirectory.resolve(AGENT);
    if (!Files.exists(socket)) {
      throw CliException.unreachable(
          "no agent on this machine: "
              + socket
              + " does not exist\n"
              + "Run this command on a node, or install personal-containers-agent.");
    }
    return unix("the local agent", socket);
  }

  /** Returns a client if there is a local manager or a context. */
  public Optional<ApiClient> findManager(ParseResult args) {
    boolean available =
        args.hasMatchedOption(CONTEXT)
            || environment.variable(TokenTransport.TOKEN).isPresent()
            || environment.variable("PCCTL_CONTEXT").isPresent()
            || hasLocalManager()
            || ContextStore.of(environment).current().isPresent();
    return available ? Optional.of(manager(args)) : Optional.empty();
  }

  private ApiClient unix(String name, Path socket) {
    if (Files.exists(socket) && !Files.isWritable(socket)) {
      throw CliException.failed(
          "permission denied while connecting to "
              + name
              + ": "
              + socket
              + "\n"
              + "Use sudo, or add yourself to the pcctl group and log in again: sudo usermod -aG"
              + " pcctl $USER");
    }
    return new ApiClient(new ApiTransport.Direct(name, BoundedHttpClient.unix(socket)), console);
  }

  /** Returns an error that explains why no manager is available and how to reach one. */
  public CliException noManagerError() {
    if (Files.exists(runDirectory.resolve(AGENT))) {
      return agentOnlyError(agentJoinState());
    }
    return CliException.unreachable(
        """
        no cluster to connect to: this machine is not a node, and no context is set
        To connect, run: %s\
        """
            .formatted(contextHint(Optional.empty())));
  }

  /** Returns the join state reported by the local agent, or empty if the agent is unreachable. */
  private Optional<Candidates> agentJoinState() {
    try (ApiClient agent = agent()) {
      return Optional.of(agent.send(AgentEndpoints.LIST_JOIN_REQUESTS));
    } catch (CliException unreachable) {
      return Optional.empty();
    }
  }

  private CliException agentOnlyError(Optional<Candidates> joinState) {
    Optional<String> obstacle = joinState.flatMap(Candidates::obstacle);
    String hint = remoteAccessHint(joinState.flatMap(Candidates::membership));
    if (obstacle.isPresent()) {
      return CliException.unreachable(
          "this node has an agent but no manager: " + obstacle.get() + "\nRun pcctl " + hint);
    }
    return CliException.unreachable(
        """
        this node has an agent but no manager
        To create a cluster, run: pcctl cluster bootstrap
        If a cluster already exists, run pcctl %s\
        """
            .formatted(hint));
  }

  /**
   * Describes how to reach a cluster that has no manager on this node.
   *
   * @param membership the cluster as reported by the local agent
   */
  public String remoteAccessHint(Optional<Membership> membership) {
    List<IpAddress> managers = membership.map(Membership::managers).orElse(List.of());
    String nodes = managers.stream().map(IpAddress::value).collect(Collectors.joining(" or "));
    return "on %s, or connect from here with: %s"
        .formatted(nodes.isEmpty() ? "a manager node" : nodes, contextHint(membership));
  }

  private String contextHint(Optional<Membership> membership) {
    ContextStore contexts = ContextStore.of(environment);
    if (!contexts.all().isEmpty()) {
      return "pcctl context use NAME (available contexts: " + contexts.names() + ")";
    }
    String name = membership.map(Membership::cluster).map(ClusterName::value).orElse("NAME");
    Optional<IpAddress> manager =
        membership.flatMap(cluster -> cluster.managers().stream().findFirst());
    String url = manager.map(ClusterContext::urlOf).orElse("https://MANAGER:7670");
    return "pcctl context add %s %s\n".formatted(name, url)
        + "To get the enrollment code, run on a manager node: pcctl user add NAME --role ROLE";
  }
}
