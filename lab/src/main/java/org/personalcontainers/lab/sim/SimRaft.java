package org.personalcontainers.lab.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.RaftReplica.Position;
import org.personalcontainers.lab.sim.RaftReplica.Saved;
import org.personalcontainers.lab.sim.oracle.StoreContent;

/**
 * Models Raft without its messages. Data that a majority has persisted is never lost, and a
 * proposer that cannot reach a majority does not learn the outcome of its commit.
 *
 * <p>The model assumes what the real store must enforce: a replica that lost acknowledged entries,
 * through a wipe or an old image, neither votes nor counts until a majority without it has brought
 * it up to date.
 */
final class SimRaft {
  private final SimulationContext context;
  private final Map<NodeName, Acknowledged> acknowledged = new HashMap<>();
  private Position committed = Position.NONE;

  SimRaft(SimulationContext context) {
    this.context = context;
  }

  /** The highest position and term that a replica has acknowledged. */
  private record Acknowledged(Position at, long promised) {}

  /** The outcome that a proposer sees. */
  sealed interface Outcome {
    record Committed(Saved saved) implements Outcome {}

    /** The entry may or may not be committed later. */
    record Unknown() implements Outcome {}
  }

  /** Writes the initial content to the first node only. The others replicate it from there. */
  void bootstrap(SimNode firstNode, StoreContent content) {
    write(firstNode, RaftReplica.EMPTY.withSaved(new Saved(new Position(1, 1), content)));
  }

  /** Invites the other voters. A voter that has no cluster joins. */
  void invite(SimNode node) {
    Optional<Saved> saved = node.disk().replica().saved();
    if (saved.isEmpty()) {
      return;
    }
    ClusterId id = saved.get().content().ledger().cluster();
    for (SimNode voter : context.nodes().of(saved.get().content().voters())) {
      if (voter.disk().cluster().isEmpty()) {
        invite(node, voter, id);
      }
    }
  }

  private void invite(SimNode node, SimNode voter, ClusterId id) {
    context.network().send(node.name(), voter.name(), () -> voter.joinCluster(id));
  }

  /** Starts a new epoch from the contents of this replica. */
  void recover(SimNode node, UnaryOperator<StoreContent> change) {
    Saved saved = node.disk().replica().saved().orElseThrow();
    Position next = new Position(node.disk().replica().promised() + 1, saved.at().index() + 1);
    committed = next;
    StoreContent content = change.apply(saved.content());
    write(
        node,
        node.disk()
            .replica()
            .withSaved(new Saved(next, content.with(content.state().withNextEpoch()))));
  }

  /** If the only replica was rolled back, the lost entries no longer count as committed. */
  void onRollback(SimNode node) {
    boolean isOnlyVoter =
        node.disk().replica().saved().filter(s -> s.content().voters().size() == 1).isPresent();
    if (isOnlyVoter) {
      committed = node.disk().replica().position();
    }
  }

  Outcome commit(SimNode leader, long term, StoreContent next) {
    RaftReplica local = leader.disk().replica();
    if (local.promised() > term) {
      return new Outcome.Unknown();
    }
    Saved saved = new Saved(new Position(term, local.position().index() + 1), next);
    return replicate(leader, term, saved);
  }

  /** Confirms leadership with a majority and updates lagging replicas. */
  Outcome round(SimNode leader, long term) {
    Optional<Saved> saved = leader.disk().replica().saved();
    if (saved.isEmpty() || leader.disk().replica().promised() > term) {
      return new Outcome.Unknown();
    }
    return replicate(leader, term, saved.get());
  }

  private Outcome replicate(SimNode leader, long term, Saved saved) {
    List<SimNode> recipients =
        reachable(leader, saved.content()).filter(v -> promised(v) <= term).toList();
    List<SimNode> intact = recipients.stream().filter(this::isIntact).toList();
    intact.forEach(voter -> save(voter, term, saved));
    if (intact.size() < saved.content().quorum()) {
      return new Outcome.Unknown();
    }
    recipients.stream()
        .filter(voter -> !intact.contains(voter))
        .forEach(voter -> save(voter, term, saved));
    if (saved.at().compareTo(committed) > 0) {
      committed = saved.at();
    }
    return new Outcome.Committed(saved);
  }

  /** Returns the candidate's new term if a reachable majority votes for it. */
  Optional<Long> elect(SimNode candidate) {
    Optional<Saved> saved = candidate.disk().replica().saved();
    if (saved.isEmpty() || !isIntact(candidate)) {
      return Optional.empty();
    }
    StoreContent content = saved.get().content();
    List<SimNode> voters = reachable(candidate, content).filter(this::isIntact).toList();
    if (voters.size() < content.quorum()) {
      return Optional.empty();
    }
    long term = 1 + voters.stream().mapToLong(this::promised).max().orElse(0);
    voters.forEach(voter -> write(voter, voter.disk().replica().withPromise(term)));
    Position local = saved.get().at();
    voters.forEach(voter -> voter.manager().resetElectionTimer());
    long votes =
        voters.stream().filter(v -> v.disk().replica().position().compareTo(local) <= 0).count();
    return votes < content.quorum() ? Optional.empty() : Optional.of(term);
  }

  /** Returns true if a majority of intact replicas remains without this node's disk. */
  boolean canLose(SimNode node) {
    Optional<StoreContent> content = newest();
    if (content.isEmpty() || !content.get().voters().contains(node.name())) {
      return true;
    }
    long remaining =
        context.nodes().of(content.get().voters()).stream()
            .filter(v -> !v.equals(node) && !context.power().isDead(v.name()))
            .filter(v -> isIntact(v) && holdsCommitted(v))
            .count();
    return remaining >= content.get().quorum();
  }

  private boolean holdsCommitted(SimNode voter) {
    return voter.disk().replica().saved().isPresent()
        && voter.disk().replica().position().compareTo(committed) >= 0;
  }

  /** Returns the last committed content, read directly from all disks. */
  Optional<StoreContent> newest() {
    return context.nodes().all().stream()
        .flatMap(node -> node.disk().replica().saved().stream())
        .filter(saved -> saved.at().compareTo(committed) == 0 || committed.index() == 0)
        .map(Saved::content)
        .findFirst();
  }

  Position committed() {
    return committed;
  }

  private Stream<SimNode> reachable(SimNode from, StoreContent content) {
    return context.nodes().of(content.voters()).stream()
        .filter(v -> v.equals(from) || (v.isManagerResponsive() && belongs(v, content)))
        .filter(v -> context.network().reaches(from.name(), v.name()));
  }

  private static boolean belongs(SimNode voter, StoreContent content) {
    return voter.disk().cluster().filter(content.ledger().cluster()::equals).isPresent();
  }

  /** A single replica is always intact, because no peer can detect its rollback. */
  private boolean isIntact(SimNode voter) {
    RaftReplica replica = voter.disk().replica();
    Acknowledged acked = acknowledged.get(voter.name());
    boolean isOnlyVoter = replica.saved().filter(s -> s.content().voters().size() == 1).isPresent();
    return isOnlyVoter
        || acked == null
        || (acked.at().compareTo(replica.position()) <= 0
            && acked.promised() <= replica.promised());
  }

  private long promised(SimNode voter) {
    Acknowledged acked = acknowledged.get(voter.name());
    long remembered = acked == null || !isIntact(voter) ? 0 : acked.promised();
    return Math.max(remembered, voter.disk().replica().promised());
  }

  /** A follower persists the leader's term even if there is no new entry. */
  private void save(SimNode voter, long term, Saved saved) {
    RaftReplica local = voter.disk().replica();
    if (!local.position().equals(saved.at())) {
      write(voter, local.withSaved(saved).withPromise(term));
    } else if (local.promised() < term) {
      write(voter, local.withPromise(term));
    }
  }

  private void write(SimNode voter, RaftReplica replica) {
    voter.write(voter.disk().with(replica));
    acknowledged.put(voter.name(), new Acknowledged(replica.position(), replica.promised()));
  }
}
