package org.personalcontainers.manager.cluster.join;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.DiagnosticRequest;
import org.personalcontainers.core.doctor.HostChecks;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.StorageTlsRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.PreBootstrapState;

/**
 * A validated proposal for a new cluster: the available nodes and the spec.
 *
 * @param adopted the swarm and volumes to keep; empty for a bootstrap
 */
record BootstrapProposal(
    PreBootstrapState report,
    BootstrapCandidates candidates,
    ClusterSpec spec,
    String yaml,
    Optional<HandBuiltCluster> adopted) {
  /** The records of this many nodes fit into one commit. */
  private static final int MAX_NODES = 50;

  /**
   * Builds a draft from the local agent's pending nodes. Without a cluster.yml, the spec is derived
   * from join.yml, or from the nodes for an adoption.
   *
   * @throws BootstrapException if the cluster cannot be bootstrapped
   */
  static BootstrapProposal of(LocalAgentClient agent, Optional<String> yaml, boolean adopt) {
    try {
      PreBootstrapState report = agent.candidates();
      BootstrapCandidates candidates = BootstrapCandidates.of(report);
      Optional<HandBuiltCluster> adopted =
          adopt ? Optional.of(HandBuiltCluster.observe(candidates)) : Optional.empty();
      String text =
          yaml.or(() ->
                  adopted.map(
                      cluster -> new AdoptedSpecBuilder(cluster).yaml(spec(candidates.yaml()))))
              .orElseGet(candidates::yaml);
      return new BootstrapProposal(report, candidates, spec(text), text, adopted).validate();
    } catch (IOException e) {
      throw BootstrapException.agentUnreachable(e);
    } catch (InvalidValueException invalid) {
      throw new BootstrapException(invalid.problem(), invalid.remedy(), List.of());
    }
  }

  private static ClusterSpec spec(String yaml) {
    return switch (ClusterYaml.parse("cluster.yml", yaml)) {
      case ClusterSpecResult.Valid(ClusterSpec spec, var origins) -> spec;
      case ClusterSpecResult.Invalid(var problems) ->
          throw new BootstrapException(
              "cluster.yml is invalid",
              "fix the listed problems and try again",
              problems.stream().map(FileProblem::withRemedyLine).toList());
    };
  }

  private BootstrapProposal validate() {
    report
        .obstacle()
        .ifPresent(reason -> {
          throw new BootstrapException(
              "cannot bootstrap a cluster on this node: " + reason,
              "use the existing cluster; to start over, see \"Uninstall\" in"
                  + " docs/troubleshooting.md",
              List.of());
        });
    report
        .cluster()
        .filter(joinFileCluster -> !joinFileCluster.equals(spec.cluster()))
        .ifPresent(joinFileCluster -> {
          throw new InvalidValueException(
              "the cluster name is \"%s\" in join.yml but \"%s\" in cluster.yml"
                  .formatted(joinFileCluster, spec.cluster()),
              "use the same name in both files");
        });
    if (!spec.nodes().containsKey(candidates.self())) {
      throw new InvalidValueException(
          "this node ("
              + quoted(candidates.self().value())
              + ") is not listed under nodes in cluster.yml",
          "add it, or run the command on a listed node");
    }
    if (spec.managers() instanceof ManagerSelection.Listed(var listed)
        && !listed.contains(candidates.self())) {
      throw new InvalidValueException(
          "this node ("
              + quoted(candidates.self().value())
              + ") is not listed under managers in cluster.yml",
          "add it, or run the command on " + listed.iterator().next());
    }
    if (spec.nodes().size() > MAX_NODES) {
      throw new InvalidValueException(
          "bootstrap supports at most " + MAX_NODES + " nodes",
          "bootstrap with the managers only; the other nodes then join automatically");
    }
    spec.nodes().keySet().forEach(candidates::require);
    checkAddresses();
    adopted.ifPresent(cluster -> new AdoptionCheck(cluster, spec).run());
    return this;
  }

  /** A member sends no more join requests, so it can be reached only at its address in the spec. */
  private void checkAddresses() {
    List<String> mismatches =
        spec.nodes().values().stream().flatMap(node -> addressMismatch(node).stream()).toList();
    if (!mismatches.isEmpty()) {
      throw new BootstrapException(
          "node addresses in cluster.yml do not match the nodes",
          "fix the listed addresses in cluster.yml, or reserve them in your router's DHCP settings"
              + " and reboot those nodes; then try again",
          mismatches);
    }
  }

  /**
   * A node that reports no addresses, for example because its agent has just started, passes the
   * check.
   */
  private Optional<String> addressMismatch(NodeSpec node) {
    JoinCandidate candidate = candidates.require(node.name());
    return addresses(candidate)
        .filter(_ -> !candidate.node().address().equals(node.address()))
        .filter(addresses -> !addresses.containsKey(node.address()))
        .map(addresses ->
            "node %s does not have address %s; its addresses are %s"
                .formatted(
                    node.name(),
                    node.address(),
                    addresses.keySet().stream()
                        .map(IpAddress::toString)
                        .collect(Collectors.joining(", "))));
  }

  private static Optional<SortedMap<IpAddress, String>> addresses(JoinCandidate candidate) {
    return parseObservation(candidate.observation())
            instanceof Observation.Reachable(var status, var _)
        ? status.machine().ifKnown().map(MachineStatus::addresses)
        : Optional.empty();
  }

  /** Runs the host checks on the facts that the nodes sent with their join requests. */
  List<DiagnosticResult> checkHosts() {
    List<DiagnosticResult> results = new ArrayList<>();
    for (NodeName name : spec.nodes().keySet()) {
      Optional<String> reported = candidates.require(name).observation();
      Optional<HostFacts> facts = reported.flatMap(HostFacts::attachedTo);
      if (facts.isPresent()
          && parseObservation(reported) instanceof Observation.Reachable(var status, var _)) {
        results.addAll(
            new HostChecks(status, facts.get(), DiagnosticRequest.of(spec, name), false)
                .evaluate());
      }
    }
    adopted.ifPresent(cluster ->
        results.removeIf(result ->
            HostChecks.LEFTOVER_CHECKS.contains(result.check())
                && result.node().filter(cluster.members()::containsKey).isPresent()));
    return results;
  }

  /** Returns the observations that the nodes sent with their join requests. */
  SortedMap<NodeName, Observation> observations() {
    SortedMap<NodeName, Observation> observations = new TreeMap<>();
    for (NodeName name : spec.nodes().keySet()) {
      observations.put(name, parseObservation(candidates.require(name).observation()));
    }
    return observations;
  }

  /**
   * Creates the swarm on the bootstrap node, so that a single manager is both the Raft member and
   * the swarm manager. If that node is already in a swarm, the planner chooses another.
   */
  Ledger ledger(ClusterId id) {
    if (adopted.isPresent()) {
      return adopted.get().ledger(id, spec);
    }
    Ledger empty = Ledger.empty(id).with(StorageTlsRecord.of(spec.storage().tls().orElse(true)));
    boolean isOutsideSwarm =
        parseObservation(candidates.require(candidates.self()).observation())
                instanceof Observation.Reachable(var status, var jobs)
            && status.swarm() instanceof Fact.Known<SwarmMembership>(var membership)
            && membership instanceof SwarmMembership.Inactive;
    return isOutsideSwarm ? empty.withSwarmPendingOn(candidates.self()) : empty;
  }

  static Observation parseObservation(Optional<String> reported) {
    try {
      return reported
          .map(json -> AgentMessageCodec.readObservation(json.getBytes(StandardCharsets.UTF_8)))
          .orElseGet(() -> notObserved("the node has not reported its status yet"));
    } catch (DecodeException e) {
      return notObserved("invalid node status: " + e.getMessage());
    }
  }

  private static Observation notObserved(String reason) {
    return new Observation.Unreachable(reason, Duration.ZERO);
  }
}
