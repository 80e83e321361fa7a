package org.personalcontainers.manager.control.agents;

import java.util.Optional;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.step.NodeStep;

/** Looks up the payload that is sent with a step. Thread-safe. */
@FunctionalInterface
public interface PayloadResolver {
  /** Returns empty if the content that the step refers to has been replaced or is unavailable. */
  Optional<StepPayload> resolve(NodeStep step);
}
