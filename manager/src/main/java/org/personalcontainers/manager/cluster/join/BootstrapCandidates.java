package org.personalcontainers.manager.cluster.join;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.PreBootstrapState;

/**
 * The nodes that can form a new cluster, by name: this node and all nodes with a pending join
 * request to it.
 */
record BootstrapCandidates(
    PreBootstrapState report, SortedMap<NodeName, List<JoinCandidate>> byName) {
  static BootstrapCandidates of(PreBootstrapState report) {
    SortedMap<NodeName, List<JoinCandidate>> byName = new TreeMap<>();
    List<JoinCandidate> all = new ArrayList<>(report.pending());
    all.addFirst(report.self());
    for (var candidate : all) {
      byName.computeIfAbsent(candidate.node().name(), name -> new ArrayList<>()).add(candidate);
    }
    return new BootstrapCandidates(report, byName);
  }

  /** Returns the minimal cluster.yml that lists all candidates. */
  String yaml() {
    ClusterName cluster =
        report
            .cluster()
            .orElseThrow(() ->
                new InvalidValueException(
                    "the cluster name is unknown because this node has no valid join.yml",
                    "create /etc/personal-containers/join.yml or pass --file cluster.yml; to"
                        + " see errors in an existing join.yml, run: journalctl -u"
                        + " personal-containers-agent"));
    StringBuilder yaml = new StringBuilder("cluster: " + cluster + "\nnodes:\n");
    byName.forEach((name, candidates) ->
        yaml.append(
            "  \"%s\": {address: \"%s\"}\n"
                .formatted(name, candidates.getFirst().node().address())));
    return yaml.toString();
  }

  NodeName self() {
    return report.self().node().name();
  }

  /** Returns the candidate with this name. Throws unless there is exactly one. */
  JoinCandidate require(NodeName name) {
    List<JoinCandidate> candidates = Optional.ofNullable(byName.get(name)).orElse(List.of());
    if (candidates.isEmpty()) {
      throw BootstrapException.retryable(
          "no pending join request from node \"" + name + "\"",
          "wait until the node has booted, check its join.yml, or remove the node from the nodes"
              + " section of cluster.yml");
    }
    if (candidates.size() > 1) {
      throw new InvalidValueException(
          candidates.size() + " machines are requesting to join as " + name,
          "give each machine a unique host name");
    }
    return candidates.getFirst();
  }
}
