package org.personalcontainers.lab.sim.world;

import org.personalcontainers.core.value.NodeName;

/**
 * Called just before and after each durable effect. An exception from it unwinds the current
 * action, which simulates a power cut at that point.
 */
@FunctionalInterface
public interface EffectListener {
  /** A listener that never interrupts. */
  EffectListener NONE = (machine, phase, effect) -> {};

  /** Whether the call comes before or after the effect. */
  enum Phase {
    BEFORE,
    AFTER
  }

  void onEffect(NodeName machine, Phase phase, String effect);
}
