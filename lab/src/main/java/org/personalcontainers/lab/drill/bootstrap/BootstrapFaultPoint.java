package org.personalcontainers.lab.drill.bootstrap;

import java.util.List;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.EventSubject;

/**
 * A point in a bootstrap at which a fault is injected.
 *
 * @param step the step description as the manager reports it
 */
record BootstrapFaultPoint(String step, Phase phase, StepOwner owner) {
  /** The event text for a manager that has become a Raft member. */
  static final String JOINED = "manager joined the Raft group";

  enum StepOwner {
    THIS_NODE,
    /** Whichever node is available first executes the step for the whole cluster. */
    ANY_NODE
  }

  enum Phase {
    /** While the step runs, or right after it if it is too short to observe. */
    DURING("during"),
    AFTER("after");

    private final String label;

    Phase(String label) {
      this.label = label;
    }
  }

  /** Returns the node that executes the step. */
  String node() {
    return step.split(":", 2)[0];
  }

  /** Returns true for a Raft join, during which no agent runs a step. */
  boolean isJoin() {
    return withoutNode(step).equals(JOINED);
  }

  boolean isReported(List<ClusterEvent> events) {
    return events.stream().map(BootstrapFaultPoint::stepOf).anyMatch(this::matches);
  }

  private boolean matches(String text) {
    return owner == StepOwner.THIS_NODE
        ? text.equals(step)
        : withoutNode(text).equals(withoutNode(step));
  }

  static String withoutNode(String step) {
    return step.replaceFirst("^[^: ]+: ", "");
  }

  /** An event's text may or may not start with the node name. */
  private static String stepOf(ClusterEvent event) {
    String prefix =
        event.subject().kind() == EventSubject.Kind.NODE ? event.subject().name() + ": " : "";
    return event.message().startsWith(prefix) ? event.message() : prefix + event.message();
  }

  boolean isRunning(ClusterStatus status) {
    return phase == Phase.DURING
        && status.nodes().stream()
            .flatMap(node ->
                node.activities().stream().map(it -> node.name() + ": " + withoutNode(it.text())))
            .anyMatch(this::matches);
  }

  @Override
  public String toString() {
    return phase.label + " \"" + step + "\"";
  }
}
