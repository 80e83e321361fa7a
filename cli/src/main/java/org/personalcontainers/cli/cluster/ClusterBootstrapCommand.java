package org.personalcontainers.cli.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.UnreachableRetry;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.BootstrapMessages.Preview;
import org.personalcontainers.core.api.BootstrapMessages.Request;
import org.personalcontainers.core.api.BootstrapMessages.Result;
import org.personalcontainers.core.api.ClusterInfo;
import org.personalcontainers.core.api.RevisionList;
import org.personalcontainers.core.health.DiagnosticResult;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.ClusterName;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.spec.yaml.IngressEditor;
import org.personalcontainers.transport.agent.AgentEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Implements {@code pcctl cluster bootstrap} and {@code pcctl cluster adopt}. One of them is run
 * once, on one node, to create the cluster.
 */
final class ClusterBootstrapCommand implements CliCommand {
  private static final String FILE = "--file";
  private static final String TRACE = "--trace";
  private static final String VIP = "--vip";
  private static final String SKIP_CHECKS = "--skip-checks";
  private static final String KEY_LIMITS_UNCHANGED =
      "the cluster already exists, so the join key limits (--open, --ttl, --uses) were not"
          + " changed\n"
          + "To list keys, run: pcctl cluster key ls";

  /** Longer than the agent waits for systemd, so that the agent's error arrives first. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(6);

  private final boolean adopt;

  private ClusterBootstrapCommand(boolean adopt) {
    this.adopt = adopt;
  }

  static CliCommand bootstrap() {
    return new ClusterBootstrapCommand(false);
  }

  static CliCommand adopt() {
    return new ClusterBootstrapCommand(true);
  }

  private String name() {
    return adopt ? "adopt" : "bootstrap";
  }

  @Override
  public CommandSpec spec() {
    return (adopt ? adoptHelp() : bootstrapHelp())
        .addOption(
            CliOptions.value(
                "ADDRESS", "Free LAN address that moves to another node after a failure", VIP))
        .addOption(
            CliOptions.value("FILE", "Use this cluster.yml instead of the defaults", "-f", FILE))
        .addOption(JoinKeyOptions.open())
        .addOption(JoinKeyOptions.ttl())
        .addOption(JoinKeyOptions.uses())
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(CliOptions.noWait())
        .addOption(CliOptions.flag("Continue even if a host check fails", SKIP_CHECKS))
        .addOption(
            CliOptions.value("FILE", "Write a timing trace for https://ui.perfetto.dev", TRACE))
        .addOption(OutputFormat.option());
  }

  private CommandSpec bootstrapHelp() {
    return HelpPage.of(
        "pcctl cluster bootstrap [--file FILE] [--yes] [OPTIONS]",
        List.of(
            "Lists the nodes that sent a join request with a valid key, shows the plan and any"
                + " missing nodes,",
            "then asks for confirmation. If the command is interrupted, run it again.",
            "Once the cluster is created, setup continues in the background.",
            "",
            "The host checks of pcctl cluster doctor run first. A failed check stops the command, and a warning does not.",
            "",
            "By default, more nodes can join with the key in join.yml for 24 hours after the"
                + " bootstrap."),
        List.of(
            "pcctl cluster bootstrap",
            "pcctl cluster bootstrap --file cluster.yml --yes",
            "pcctl cluster bootstrap --uses 1 --ttl 7d",
            "pcctl cluster bootstrap --dry-run"));
  }

  private CommandSpec adoptHelp() {
    return HelpPage.of(
        "pcctl cluster adopt [--file FILE] [--yes] [OPTIONS]",
        List.of(
            "Install the packages and join.yml on every node of the swarm, then run this on a swarm manager.",
            "It shows the cluster.yml that describes the nodes, networks and volumes, and the plan, then asks for confirmation.",
            "",
            "No container is restarted and no data is moved. Changes that need a restart wait for an approval.",
            "Existing services keep running and stay unmanaged."),
        List.of(
            "pcctl cluster adopt --dry-run",
            "pcctl cluster adopt",
            "pcctl cluster adopt --dry-run --output json | jq -r .yaml > cluster.yml",
            "pcctl cluster adopt --file cluster.yml --yes"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    Request request = parseRequest(args, console);
    TraceRecorder trace = new TraceRecorder(optionValue(args, TRACE));
    EndpointResolver resolver = new EndpointResolver(console);
    try (ApiClient agent = resolver.agent()) {
      Candidates candidates = agent.send(AgentEndpoints.LIST_JOIN_REQUESTS);
      if (candidates.obstacle().isEmpty()) {
        if (format == OutputFormat.TABLE) {
          BootstrapTables.pendingNodes(candidates).print(console.out());
          console.out().print("\n");
          console.out().flush();
        }
        trace.record(
            "start manager",
            () -> agent.sendWithin(START_TIMEOUT, AgentEndpoints.START_MANAGER.call()));
      }
      Optional<ClusterInfo> cluster = UnreachableRetry.call(console, () -> localCluster(resolver));
      if (cluster.isPresent()) {
        return resume(cluster.get(), request, trace, resolver, args, console);
      }
      candidates
          .obstacle()
          .ifPresent(
              reason ->
                  rejectBootstrap(reason, resolver.remoteAccessHint(candidates.membership())));
    }
    try (ApiClient manager = resolver.localManager()) {
      ExitCode code = previewAndBootstrap(manager, request, trace, args, console);
      trace.write(manager);
      return code;
    }
  }

  /** Returns the cluster that this node's manager already belongs to, if any. */
  private static Optional<ClusterInfo> localCluster(EndpointResolver resolver) {
    Optional<ApiClient> manager = resolver.findLocalManager();
    if (manager.isEmpty()) {
      return Optional.empty();
    }
    try (ApiClient local = manager.get()) {
      return findCluster(local);
    }
  }

  /** Fails if the manager has just started and has not loaded its state yet. */
  private static Optional<ClusterInfo> findCluster(ApiClient manager) {
    return manager.find(ApiEndpoints.GET_CLUSTER.call());
  }

  /**
   * Handles a repeated command after an interrupt: it creates no new cluster and resumes watching.
   */
  private ExitCode resume(
      ClusterInfo cluster,
      Request request,
      TraceRecorder trace,
      EndpointResolver resolver,
      ParseResult args,
      CliConsole console) {
    try (ApiClient manager = resolver.localManager()) {
      reportExisting(cluster, request, manager, args, console);
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        new ResponseOutput<>(JsonCodec.of(ClusterInfo.class), cluster, List.of())
            .print(console.out(), OutputFormat.of(args));
        return ExitCode.SUCCESS;
      }
      ExitCode code =
          watchResult(() -> sendBootstrap(manager, request), manager, trace, args, console);
      trace.write(manager);
      return code;
    }
  }

  private static void reportExisting(
      ClusterInfo cluster,
      Request request,
      ApiClient manager,
      ParseResult args,
      CliConsole console) {
    rejectDifferentSpec(cluster.cluster(), request, manager, args);
    console.err().println("Cluster " + cluster.cluster() + " already exists: " + cluster.id());
    if (request.key().isPresent()) {
      console.warn(KEY_LIMITS_UNCHANGED);
    }
    console.err().flush();
  }

  /** Rejects a file that differs from the spec of the existing cluster. */
  private static void rejectDifferentSpec(
      ClusterName cluster, Request request, ApiClient manager, ParseResult args) {
    if (args.hasMatchedOption(FILE) && !matchesExistingSpec(manager, request.yaml())) {
      throw CliException.failed(
          "cluster "
              + cluster
              + " already exists; nothing was changed\n"
              + "To apply the file, run: pcctl cluster apply --file "
              + args.matchedOptionValue(FILE, "FILE"));
    }
  }

  /**
   * Accepts the current spec or the first one, because nodes may have joined since the bootstrap.
   */
  private static boolean matchesExistingSpec(ApiClient manager, Optional<String> yaml) {
    Optional<String> first =
        manager
            .find(ApiEndpoints.GET_REVISION.with(ApiParameters.REVISION, 1L))
            .map(RevisionList.Revision::yaml);
    return yaml.equals(first)
        || yaml.equals(Optional.of(manager.send(ApiEndpoints.GET_SPEC).yaml()));
  }

  private void rejectBootstrap(String reason, String hint) {
    throw CliException.failed(
        "cannot "
            + name()
            + " on this node: "
            + reason
            + "\nTo manage that cluster, run pcctl "
            + hint);
  }

  private static Request parseRequest(ParseResult args, CliConsole console) {
    return new Request(
        optionValue(args, FILE)
            .map(name -> ClusterSpecFile.load(name, console.in()).validatedText()),
        JoinKeyOptions.parseIfSet(args));
  }

  private static Optional<String> optionValue(ParseResult args, String option) {
    return Optional.<String>ofNullable(args.matchedOptionValue(option, null));
  }

  private ExitCode previewAndBootstrap(
      ApiClient manager,
      Request request,
      TraceRecorder trace,
      ParseResult args,
      CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    Preview preview =
        trace.record(
            "dry run",
            () ->
                UnreachableRetry.call(
                    console, () -> withVip(manager, sendDryRun(manager, request), args)));
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    List<TextTable> tables =
        adopt ? BootstrapTables.adoption(preview) : BootstrapTables.tables(preview);
    if (dryRun || format == OutputFormat.TABLE) {
      new ResponseOutput<>(JsonCodec.large(Preview.class), preview, tables)
          .print(console.out(), format);
    } else {
      tables.forEach(table -> table.print(console.err()));
    }
    JoinKeyOptions.warnIfOpen(args, console);
    reportChecks(new Checklist(preview.checks()), args, console);
    if (dryRun) {
      return ExitCode.SUCCESS;
    }
    String question =
        (adopt ? "Adopt these nodes as cluster " : "Create cluster ")
            + preview.plan().cluster()
            + "?";
    return switch (ConfirmationPrompt.confirm(question, args, console)) {
      case NO -> ExitCode.FAILURE;
      case YES -> bootstrapAndWatch(manager, preview, trace, args, console);
    };
  }

  private static void reportChecks(Checklist checks, ParseResult args, CliConsole console) {
    checks.describe(DiagnosticResult.Outcome.WARNING).forEach(console::warn);
    List<String> failures = checks.describe(DiagnosticResult.Outcome.FAILED);
    if (CliOptions.isSet(args, SKIP_CHECKS)) {
      failures.forEach(console::warn);
    } else if (!failures.isEmpty()) {
      throw CliException.failed(
              "a host check failed; no cluster was created\n"
                  + "Fix the problem and run the command again. Other nodes report a fix within 30 seconds.\n"
                  + "To continue anyway, add "
                  + SKIP_CHECKS)
          .withProblems(failures);
    }
  }

  private Preview withVip(ApiClient manager, Preview preview, ParseResult args) {
    Optional<IpAddress> vip =
        CliOptions.find(args, VIP).map(text -> CliOptions.parse(text, IpAddress::new));
    if (vip.isEmpty()) {
      return preview;
    }
    String yaml = IngressEditor.withVip(vip, preview.yaml());
    if (yaml.equals(preview.yaml())) {
      throw CliException.invalidInput(
          "cannot add the floating address "
              + vip.get()
              + "; no cluster was created\nSet it only once, and "
              + FloatingAddress.REMEDY);
    }
    return sendDryRun(manager, new Request(Optional.of(yaml), JoinKeyOptions.parseIfSet(args)));
  }

  private Preview sendDryRun(ApiClient manager, Request request) {
    return manager.send(
        (adopt ? ApiEndpoints.PLAN_ADOPTION : ApiEndpoints.PLAN_BOOTSTRAP).call(request));
  }

  /** Bootstraps with exactly the spec that the user confirmed. */
  private ExitCode bootstrapAndWatch(
      ApiClient manager,
      Preview preview,
      TraceRecorder trace,
      ParseResult args,
      CliConsole console) {
    Request confirmed = new Request(Optional.of(preview.yaml()), JoinKeyOptions.parseIfSet(args));
    Result result =
        trace.record("create cluster", () -> bootstrapWithRetry(manager, confirmed, args, console));
    if (OutputFormat.of(args) == OutputFormat.TABLE
        && ClusterYaml.parse("cluster.yml", preview.yaml())
            instanceof ClusterSpecResult.Valid(var spec, _)
        && spec.nodes().size() > 1
        && spec.ingress().vip().isEmpty()) {
      console
          .out()
          .println(
              "For one LAN address that survives a failed node, run next: pcctl cluster vip ADDRESS");
    }
    return watchResult(() -> result, manager, trace, args, console);
  }

  /**
   * A claimed node can become unreachable. If the user interrupts at that point, nothing continues
   * in the background.
   */
  private Result bootstrapWithRetry(
      ApiClient manager, Request request, ParseResult args, CliConsole console) {
    ProgressDisplay progress = new ProgressDisplay(console, OutputFormat.of(args));
    String notice =
        "The %s is not complete and does not continue in the background.\nTo resume it, run the same command again: pcctl cluster %s"
            .formatted(adopt ? "adoption" : "bootstrap", name());
    try (InterruptNotice _ = new InterruptNotice(progress, notice)) {
      return UnreachableRetry.call(
          console, () -> attemptBootstrap(manager, request, args, console));
    }
  }

  /**
   * Checks for an existing cluster before each attempt. A restarted manager has to load its state
   * first, and another operator may have bootstrapped in the meantime.
   */
  private Result attemptBootstrap(
      ApiClient manager, Request request, ParseResult args, CliConsole console) {
    Optional<ClusterInfo> existing = findCluster(manager);
    existing.ifPresent(cluster -> reportExisting(cluster, request, manager, args, console));
    Result result = sendBootstrap(manager, request);
    rejectDifferentSpec(result.cluster(), request, manager, args);
    if (existing.isEmpty() && OutputFormat.of(args) == OutputFormat.TABLE) {
      console.out().println("Cluster " + result.cluster() + " created: " + result.id());
    }
    return result;
  }

  private Result sendBootstrap(ApiClient manager, Request request) {
    return manager.send((adopt ? ApiEndpoints.ADOPT : ApiEndpoints.BOOTSTRAP).call(request));
  }

  private static ExitCode watchResult(
      Supplier<Result> bootstrap,
      ApiClient manager,
      TraceRecorder trace,
      ParseResult args,
      CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    try (ReconcileProgressWatcher watch = new ReconcileProgressWatcher(manager, console, format)) {
      Result result = bootstrap.get();
      if (format != OutputFormat.TABLE) {
        new ResponseOutput<>(JsonCodec.of(Result.class), result, List.of())
            .print(console.out(), format);
      }
      console.out().flush();
      return CliOptions.isSet(args, CliOptions.NO_WAIT)
          ? ExitCode.SUCCESS
          : trace.record("wait for convergence", () -> watch.awaitConvergence(result.revision()));
    }
  }
}
