package org.personalcontainers.manager.control.state;

import java.util.Optional;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.manager.store.events.EventSink;

/** Records the operations that planners start and end. API handlers record their own changes. */
final class OperationEvents {
  private OperationEvents() {}

  static void record(Operations before, Operations after, EventSink events) {
    for (Operation operation : after.all()) {
      Optional<Operation> earlier = before.get(operation.id());
      EventSubject subject = EventSubject.Kind.OPERATION.named(operation.id());
      String description = operation.task().description();
      if (earlier.isEmpty() && operation.requestedBy().equals(Operation.SPEC)) {
        events.record(EventType.OPERATION_STARTED, subject, "started: " + description);
      }
      if (earlier.map(Operation::isRunning).orElse(true)) {
        String text = description + operation.message().map(": "::concat).orElse("");
        switch (operation.state()) {
          case SUCCEEDED ->
              events.record(EventType.OPERATION_SUCCEEDED, subject, "succeeded: " + text);
          case FAILED -> events.record(EventType.OPERATION_FAILED, subject, "failed: " + text);
          case RUNNING, CANCELED -> {}
        }
        if (operation.state() == Operation.State.SUCCEEDED
            && operation.task() instanceof OperationTask.ReplaceNode task) {
          events.record(
              EventType.NODE_REMOVED,
              EventSubject.node(task.oldNode()),
              "removed; replaced by " + task.newNode());
        }
      }
    }
  }
}
