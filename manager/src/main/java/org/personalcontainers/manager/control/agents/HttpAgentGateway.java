package org.personalcontainers.manager.control.agents;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.AgentGateway;
import org.personalcontainers.manager.control.reconciler.ObserveResult;
import org.personalcontainers.manager.control.reconciler.ReconcilerClock;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * Reaches the agents over the network. Observations are always fresh; changes that agents push
 * between passes only wake the reconciler. Must be used only on the reconciler thread.
 */
public final class HttpAgentGateway implements AgentGateway, AutoCloseable {
  private static final String DISK_ROLLBACK_MESSAGE =
      "disk rollback detected: the agent lost data that it had already saved;"
          + " the node is being brought up to date";

  private final Supplier<SortedMap<NodeName, NodeSpec>> specNodes;
  private final Supplier<RevokedKeys> revokedKeys;
  private final FenceSigner signer;
  private final AgentConnector connector;
  private final PayloadResolver payloads;
  private final ReconcilerClock clock;
  private final Executor loop;
  private final Executor threads;
  private final Runnable onChange;
  private final SortedMap<NodeName, AgentSession> sessions = new TreeMap<>();
  private SortedMap<NodeName, NodeSpec> checkedNodes = new TreeMap<>();
  private BiConsumer<NodeName, String> onDiskRollback = (_, _) -> {};
  private boolean skipsHealCounts;

  /**
   * Creates the gateway.
   *
   * @param specNodes the nodes of the leader's current spec
   * @param revokedKeys the keys that agents must reject
   * @param signer signs and verifies fences
   * @param payloads resolves the payloads of steps
   * @param loop runs the callbacks
   * @param threads runs the blocking calls
   * @param onChange called on the reconciler thread when a node reports a change
   */
  public HttpAgentGateway(
      Supplier<SortedMap<NodeName, NodeSpec>> specNodes,
      Supplier<RevokedKeys> revokedKeys,
      FenceSigner signer,
      AgentConnector connector,
      PayloadResolver payloads,
      ReconcilerClock clock,
      Executor loop,
      Executor threads,
      Runnable onChange) {
    this.specNodes = specNodes;
    this.revokedKeys = revokedKeys;
    this.signer = signer;
    this.connector = connector;
    this.payloads = payloads;
    this.clock = clock;
    this.loop = loop;
    this.threads = threads;
    this.onChange = onChange;
  }

  /**
   * Sets the listener that receives a message, on the reconciler thread, when a node's disk was
   * rolled back.
   */
  public void onDiskRollback(BiConsumer<NodeName, String> listener) {
    onDiskRollback = listener;
  }

  @Override
  public void observe(NodeName node, Fence fence, long since, Consumer<ObserveResult> callback) {
    session(node)
        .ifPresentOrElse(
            session -> session.observe(fence, since, skipsHealCounts, callback),
            () -> loop.execute(() -> callback.accept(new ObserveResult.Failure(notInSpec(node)))));
  }

  @Override
  public void skipHealCounts(boolean skip) {
    skipsHealCounts = skip;
  }

  @Override
  public void dispatch(Fence fence, NodeStep step, long deadline, Consumer<StepResult> callback) {
    session(step.node())
        .ifPresentOrElse(
            session -> session.dispatch(fence, step, joinTokenSource(step), deadline, callback),
            () ->
                loop.execute(() -> callback.accept(new StepResult.Retry(notInSpec(step.node())))));
  }

  private static String notInSpec(NodeName node) {
    return "node " + node + " is not in cluster.yml";
  }

  private Optional<AgentSession> joinTokenSource(NodeStep step) {
    return step instanceof DaemonStep.JoinSwarm join ? session(join.via()) : Optional.empty();
  }

  /**
   * Returns the node's session, and closes the sessions of nodes that were removed or changed their
   * address.
   */
  private Optional<AgentSession> session(NodeName name) {
    SortedMap<NodeName, NodeSpec> nodes = specNodes.get();
    if (!nodes.equals(checkedNodes)) {
      sessions
          .values()
          .removeIf(session -> {
            boolean unchanged =
                Optional.ofNullable(nodes.get(session.node().name()))
                    .filter(node -> node.address().equals(session.node().address()))
                    .isPresent();
            if (!unchanged) {
              session.close();
            }
            return !unchanged;
          });
    }
    checkedNodes = nodes;
    return Optional.ofNullable(nodes.get(name))
        .map(node -> sessions.computeIfAbsent(name, _ -> open(node)));
  }

  private AgentSession open(NodeSpec node) {
    DiskRollbackDetector rollbackDetector =
        new DiskRollbackDetector(
            () -> loop.execute(() -> onDiskRollback.accept(node.name(), DISK_ROLLBACK_MESSAGE)));
    return new AgentSession(
        node,
        revokedKeys,
        signer,
        connector,
        payloads,
        clock,
        loop,
        threads,
        onChange,
        rollbackDetector);
  }

  @Override
  public void close() {
    sessions.values().forEach(AgentSession::close);
    sessions.clear();
  }
}
