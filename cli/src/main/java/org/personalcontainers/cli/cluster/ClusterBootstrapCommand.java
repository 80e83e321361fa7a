package org.personalcontainers.cli.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.client.UnreachableRetry;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Preview;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Request;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Result;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.spec.yaml.IngressEditor;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Implements {@code pcctl cluster bootstrap} and {@code pcctl cluster adopt}. One of them is run
 * once, on one node, to create the cluster.
 */
record ClusterBootstrapCommand(boolean adopt) {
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

  private String name() {
    return adopt ? "adopt" : "bootstrap";
  }

  CliCommand command() {
    return (adopt ? adoptHelp() : bootstrapHelp())
        .option("ADDRESS", "Free LAN address that moves to another node after a failure", VIP)
        .option("FILE", "Use this cluster.yml instead of the defaults", "-f", FILE)
        .add(JoinKeyOptions.open(), JoinKeyOptions.ttl())
        .add(JoinKeyOptions.uses(), CliOptions.yes())
        .add(CliOptions.dryRun(), CliOptions.noWait())
        .flag("Continue even if a host check fails", SKIP_CHECKS)
        .option("FILE", "Write a timing trace for https://ui.perfetto.dev", TRACE)
        .add(OutputFormat.option())
        .runs(this::run);
  }

  private ExitCode run(Invocation cli) {
    Request request = parseRequest(cli);
    TraceRecorder trace = new TraceRecorder(cli.option(TRACE));
    EndpointResolver resolver = new EndpointResolver(cli.console());
    try (ApiClient agent = resolver.agent()) {
      Candidates candidates = agent.send(AgentEndpoints.LIST_JOIN_REQUESTS);
      if (candidates.obstacle().isEmpty()) {
        if (cli.printsTables()) {
          BootstrapTables.pendingNodes(candidates).print(cli.out());
          cli.out().print("\n");
          cli.out().flush();
        }
        trace.record(
            "start manager",
            () -> agent.sendWithin(START_TIMEOUT, AgentEndpoints.START_MANAGER.call()));
      }
      Optional<ClusterInfo> cluster =
          UnreachableRetry.call(cli.console(), () -> localCluster(resolver));
      if (cluster.isPresent()) {
        return resume(cluster.get(), request, trace, resolver, cli);
      }
      candidates
          .obstacle()
          .ifPresent(reason ->
              rejectBootstrap(reason, resolver.remoteAccessHint(candidates.membership())));
    }
    try (ApiClient manager = resolver.localManager()) {
      ExitCode code = previewAndBootstrap(manager, request, trace, cli);
      trace.write(manager);
      return code;
    }
  }

  private CliCommand bootstrapHelp() {
    return CliCommand.of("pcctl cluster bootstrap [--file FILE] [--yes] [OPTIONS]")
        .description(
            """
            Lists the nodes that sent a join request with a valid key, shows the plan and any
            missing nodes, then asks for confirmation. If the command is interrupted, run it again.
            Once the cluster is created, setup continues in the background.

            The host checks of pcctl cluster doctor run first. A failed check stops the command,
            and a warning does not.

            By default, more nodes can join with the key in join.yml for 24 hours after the
            bootstrap.
            """)
        .examples(
            "pcctl cluster bootstrap",
            "pcctl cluster bootstrap --file cluster.yml --yes",
            "pcctl cluster bootstrap --uses 1 --ttl 7d",
            "pcctl cluster bootstrap --dry-run");
  }

  private CliCommand adoptHelp() {
    return CliCommand.of("pcctl cluster adopt [--file FILE] [--yes] [OPTIONS]")
        .description(
            """
            Install the packages and join.yml on every node of the swarm, then run this on a swarm
            manager. It shows the cluster.yml that describes the nodes, networks and volumes, and
            the plan, then asks for confirmation.

            No container is restarted and no data is moved. Changes that need a restart wait for an
            approval. Existing services keep running and stay unmanaged.
            """)
        .examples(
            "pcctl cluster adopt --dry-run",
            "pcctl cluster adopt",
            "pcctl cluster adopt --dry-run --output json | jq -r .yaml > cluster.yml",
            "pcctl cluster adopt --file cluster.yml --yes");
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
    return manager.find(ClusterApi.GET_CLUSTER.call());
  }

  /**
   * Handles a repeated command after an interrupt: it creates no new cluster and resumes watching.
   */
  private ExitCode resume(
      ClusterInfo cluster,
      Request request,
      TraceRecorder trace,
      EndpointResolver resolver,
      Invocation cli) {
    try (ApiClient manager = resolver.localManager()) {
      reportExisting(cluster, request, manager, cli);
      if (cli.isDryRun()) {
        return cli.print(cluster);
      }
      ExitCode code = watchResult(() -> sendBootstrap(manager, request), manager, trace, cli);
      trace.write(manager);
      return code;
    }
  }

  private static void reportExisting(
      ClusterInfo cluster, Request request, ApiClient manager, Invocation cli) {
    rejectDifferentSpec(cluster.cluster(), request, manager, cli);
    cli.err().println("Cluster " + cluster.cluster() + " already exists: " + cluster.id());
    if (request.key().isPresent()) {
      cli.warn(KEY_LIMITS_UNCHANGED);
    }
    cli.err().flush();
  }

  /** Rejects a file that differs from the spec of the existing cluster. */
  private static void rejectDifferentSpec(
      ClusterName cluster, Request request, ApiClient manager, Invocation cli) {
    if (cli.isSet(FILE) && !matchesExistingSpec(manager, request.yaml())) {
      throw CliException.failed(
          "cluster "
              + cluster
              + " already exists; nothing was changed\n"
              + "To apply the file, run: pcctl cluster apply --file "
              + cli.option(FILE, "FILE"));
    }
  }

  /**
   * Accepts the current spec or the first one, because nodes may have joined since the bootstrap.
   */
  private static boolean matchesExistingSpec(ApiClient manager, Optional<String> yaml) {
    Optional<String> first =
        manager
            .find(ControlApi.GET_REVISION.with(ApiParameters.REVISION, 1L))
            .map(RevisionList.Revision::yaml);
    return yaml.equals(first) || yaml.equals(Optional.of(manager.send(ControlApi.GET_SPEC).yaml()));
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

  private static Request parseRequest(Invocation cli) {
    return new Request(
        cli.option(FILE)
            .map(name -> ClusterSpecFile.load(name, cli.console().in()).validatedText()),
        JoinKeyOptions.parseIfSet(cli));
  }

  private ExitCode previewAndBootstrap(
      ApiClient manager, Request request, TraceRecorder trace, Invocation cli) {
    Preview preview =
        trace.record(
            "dry run",
            () ->
                UnreachableRetry.call(
                    cli.console(), () -> withVip(manager, sendDryRun(manager, request), cli)));
    boolean dryRun = cli.isDryRun();
    List<TextTable> tables =
        adopt ? BootstrapTables.adoption(preview) : BootstrapTables.tables(preview);
    if (dryRun || cli.printsTables()) {
      cli.print(preview, tables);
    } else {
      tables.forEach(table -> table.print(cli.err()));
    }
    JoinKeyOptions.warnIfOpen(cli);
    reportChecks(new Checklist(preview.checks()), cli);
    if (dryRun) {
      return ExitCode.SUCCESS;
    }
    String question =
        (adopt ? "Adopt these nodes as cluster " : "Create cluster ")
            + preview.plan().cluster()
            + "?";
    return cli.confirm(question)
        ? bootstrapAndWatch(manager, preview, trace, cli)
        : ExitCode.FAILURE;
  }

  private static void reportChecks(Checklist checks, Invocation cli) {
    checks.describe(DiagnosticResult.Outcome.WARNING).forEach(cli::warn);
    List<String> failures = checks.describe(DiagnosticResult.Outcome.FAILED);
    if (cli.isSet(SKIP_CHECKS)) {
      failures.forEach(cli::warn);
    } else if (!failures.isEmpty()) {
      throw CliException.failed(
              "a host check failed; no cluster was created\n"
                  + "Fix the problem and run the command again. Other nodes report a fix within 30 seconds.\n"
                  + "To continue anyway, add "
                  + SKIP_CHECKS)
          .withProblems(failures);
    }
  }

  private Preview withVip(ApiClient manager, Preview preview, Invocation cli) {
    Optional<IpAddress> vip = cli.option(VIP).map(text -> CliOptions.parse(text, IpAddress::new));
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
    return sendDryRun(manager, new Request(Optional.of(yaml), JoinKeyOptions.parseIfSet(cli)));
  }

  private Preview sendDryRun(ApiClient manager, Request request) {
    return manager.send(
        (adopt ? ClusterApi.PLAN_ADOPTION : ClusterApi.PLAN_BOOTSTRAP).call(request));
  }

  /** Bootstraps with exactly the spec that the user confirmed. */
  private ExitCode bootstrapAndWatch(
      ApiClient manager, Preview preview, TraceRecorder trace, Invocation cli) {
    Request confirmed = new Request(Optional.of(preview.yaml()), JoinKeyOptions.parseIfSet(cli));
    Result result =
        trace.record("create cluster", () -> bootstrapWithRetry(manager, confirmed, cli));
    if (cli.printsTables()
        && ClusterYaml.parse("cluster.yml", preview.yaml())
            instanceof ClusterSpecResult.Valid(var spec, _)
        && spec.nodes().size() > 1
        && spec.ingress().vip().isEmpty()) {
      cli.out()
          .println(
              "For one LAN address that survives a failed node, run next: pcctl cluster vip ADDRESS");
    }
    return watchResult(() -> result, manager, trace, cli);
  }

  /**
   * A claimed node can become unreachable. If the user interrupts at that point, nothing continues
   * in the background.
   */
  private Result bootstrapWithRetry(ApiClient manager, Request request, Invocation cli) {
    ProgressDisplay progress = new ProgressDisplay(cli.console(), cli.format());
    String notice =
        "The %s is not complete and does not continue in the background.\nTo resume it, run the same command again: pcctl cluster %s"
            .formatted(adopt ? "adoption" : "bootstrap", name());
    try (InterruptNotice _ = new InterruptNotice(progress, notice)) {
      return UnreachableRetry.call(cli.console(), () -> attemptBootstrap(manager, request, cli));
    }
  }

  /**
   * Checks for an existing cluster before each attempt. A restarted manager has to load its state
   * first, and another operator may have bootstrapped in the meantime.
   */
  private Result attemptBootstrap(ApiClient manager, Request request, Invocation cli) {
    Optional<ClusterInfo> existing = findCluster(manager);
    existing.ifPresent(cluster -> reportExisting(cluster, request, manager, cli));
    Result result = sendBootstrap(manager, request);
    rejectDifferentSpec(result.cluster(), request, manager, cli);
    if (existing.isEmpty() && cli.printsTables()) {
      cli.out().println("Cluster " + result.cluster() + " created: " + result.id());
    }
    return result;
  }

  private Result sendBootstrap(ApiClient manager, Request request) {
    return manager.send((adopt ? ClusterApi.ADOPT : ClusterApi.BOOTSTRAP).call(request));
  }

  private static ExitCode watchResult(
      Supplier<Result> bootstrap, ApiClient manager, TraceRecorder trace, Invocation cli) {
    try (ReconcileProgressWatcher watch =
        new ReconcileProgressWatcher(manager, cli.console(), cli.format())) {
      Result result = bootstrap.get();
      if (!cli.printsTables()) {
        cli.print(result);
      }
      cli.out().flush();
      return cli.isSet(CliOptions.NO_WAIT)
          ? ExitCode.SUCCESS
          : trace.record("wait for convergence", () -> watch.awaitConvergence(result.revision()));
    }
  }
}
