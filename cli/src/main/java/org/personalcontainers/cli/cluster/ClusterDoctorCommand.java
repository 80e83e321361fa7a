package org.personalcontainers.cli.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.FindingLines;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.doctor.HostChecks;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** {@code pcctl cluster doctor}. */
final class ClusterDoctorCommand {
  private static final String LOCAL = "--local";
  private static final String BUNDLE = "--bundle";
  private static final DiagnosticCheck MANAGER = DiagnosticCheck.ofCluster("manager");

  private ClusterDoctorCommand() {}

  static CliCommand command() {
    return CliCommand.of("pcctl cluster doctor [--local] [--bundle FILE] [OPTIONS]")
        .description(
            """
            Checks the configuration of each node, and tests the ports between nodes, the overlay
            network, the volumes, DNS and the ingress. Then shows the health findings. Exits with
            code 1 if a check fails or the cluster is not healthy.

            Needs the admin role, but no quorum. Before the bootstrap, or if no manager responds,
            it checks only the node on which it runs.
            """)
        .examples(
            "pcctl cluster doctor",
            "pcctl cluster doctor --local",
            "pcctl cluster doctor --bundle support.zip")
        .flag("Check only this node, without a manager", LOCAL)
        .option(
            "FILE", "Also write a ZIP archive with the status and logs, without secrets", BUNDLE)
        .add(OutputFormat.option(), EndpointResolver.option())
        .runs(ClusterDoctorCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    if (cli.printsTables() && cli.console().isTerminal()) {
      cli.err().println("Running the checks. This can take 30 seconds.");
      cli.err().flush();
    }
    EndpointResolver resolver = new EndpointResolver(cli.console());
    if (cli.isSet(LOCAL)) {
      return checkNode(resolver, Optional.empty(), cli);
    }
    boolean onNode = resolver.targetsThisNode(cli.args());
    Optional<ApiClient> found =
        onNode ? resolver.findManager(cli.args()) : Optional.of(resolver.manager(cli.args()));
    if (found.isEmpty()) {
      return checkNode(resolver, Optional.empty(), cli);
    }
    try (ApiClient manager = found.get().withoutRetries()) {
      DiagnosticReport report;
      try {
        report = manager.send(MonitoringApi.RUN_DIAGNOSTICS);
      } catch (CliException e) {
        if (e.code() != ExitCode.UNREACHABLE) {
          throw e;
        }
        if (!onNode) {
          throw e.withHint(
              "To check a node without a manager, run there: pcctl cluster doctor --local");
        }
        return checkNode(resolver, Optional.of(e), cli);
      }
      return onNode && hasChangedAddress(resolver, report)
          ? checkNode(resolver, Optional.empty(), cli)
          : reportCluster(manager, report, cli);
    }
  }

  /** A manager on such a node reaches no agent, so its report would not show the cause. */
  private static boolean hasChangedAddress(EndpointResolver resolver, DiagnosticReport report) {
    try (ApiClient agent = resolver.agent().withoutRetries()) {
      return !report.nodes().contains(agent.send(AgentEndpoints.LIST_JOIN_REQUESTS).self())
          && agent.send(AgentEndpoints.RUN_DIAGNOSTICS.call()).results().stream()
              .anyMatch(result -> result.check().equals(HostChecks.ADDRESS_CHECK));
    } catch (CliException agentIsDown) {
      return false;
    }
  }

  private static ExitCode reportCluster(
      ApiClient manager, DiagnosticReport report, Invocation cli) {
    List<DiagnosticResult> results = new ArrayList<>(report.results());
    Optional<HealthReport> health = Optional.empty();
    try {
      health = Optional.of(manager.send(MonitoringApi.GET_HEALTH));
    } catch (CliException e) {
      results.add(
          MANAGER.failed(
              "Cannot get the health findings: " + firstLine(e) + ".",
              "Start the managers that are down, then run: pcctl cluster status"));
    }
    return finish(
        new DoctorResult(results, health),
        bundle -> {
          bundle.add("cluster", () -> manager.send(MonitoringApi.GET_SUPPORT_FILES));
          for (NodeName node : report.nodes()) {
            bundle.add(
                "nodes/" + node,
                () ->
                    manager.send(
                        MonitoringApi.GET_NODE_SUPPORT_FILES.with(ApiParameters.NODE, node)));
          }
        },
        cli);
  }

  private static ExitCode checkNode(
      EndpointResolver resolver, Optional<CliException> managerError, Invocation cli) {
    try (ApiClient agent = resolver.agent()) {
      BootstrapMessages.Candidates node = agent.send(AgentEndpoints.LIST_JOIN_REQUESTS);
      List<DiagnosticResult> results =
          new ArrayList<>(agent.send(AgentEndpoints.RUN_DIAGNOSTICS.call()).results());
      if (node.membership().isEmpty()) {
        results.add(
            MANAGER.skipped("This node is not in a cluster yet, so only this node was checked."));
      } else if (managerError.isPresent()) {
        results.add(
            MANAGER.failed(
                "Only this node was checked: " + firstLine(managerError.get()) + ".",
                "Run the command on another manager node. To check this node's manager, run: systemctl status personal-containers-manager"));
      } else {
        results.add(MANAGER.skipped("Only this node was checked. A manager can check all nodes."));
      }
      return finish(
          new DoctorResult(results, Optional.empty()),
          bundle -> bundle.add("nodes/" + node.self(), () -> localSupportFiles(agent)),
          cli);
    }
  }

  private static SupportFiles localSupportFiles(ApiClient agent) {
    try {
      return agent.send(AgentEndpoints.GET_SUPPORT_FILES);
    } catch (CliException e) {
      throw e.withHint("Without a manager, only root can read the logs. Use sudo.");
    }
  }

  private static String firstLine(CliException error) {
    return String.valueOf(error.getMessage()).lines().findFirst().orElse("");
  }

  private static ExitCode finish(
      DoctorResult result, Consumer<SupportBundle> addFiles, Invocation cli) {
    Checklist checklist = new Checklist(result.results());
    if (cli.printsTables()) {
      cli.out().print(checklist.text());
      result.health().ifPresent(health -> printHealth(health, cli.console()));
    } else {
      cli.print(result);
    }
    if (cli.isSet(BUNDLE)) {
      cli.out().flush();
      SupportBundle bundle = new SupportBundle(cli.console(), checklist);
      addFiles.accept(bundle);
      bundle.write(Path.of(cli.option(BUNDLE, "")));
    }
    boolean unhealthy =
        result.health().filter(report -> report.health() != HealthState.HEALTHY).isPresent();
    return checklist.hasFailure() || unhealthy ? ExitCode.FAILURE : ExitCode.SUCCESS;
  }

  private static void printHealth(HealthReport health, CliConsole console) {
    console
        .out()
        .print("Health:   " + health.health() + (health.findings().isEmpty() ? "\n" : "\n\n"));
    FindingLines.table(health).print(console.out());
  }

  /**
   * The result of {@code pcctl cluster doctor}, for JSON and YAML output.
   *
   * @param health empty if no manager reported it
   */
  public record DoctorResult(List<DiagnosticResult> results, Optional<HealthReport> health) {}
}
