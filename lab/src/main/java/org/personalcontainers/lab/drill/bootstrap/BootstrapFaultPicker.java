package org.personalcontainers.lab.drill.bootstrap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.personalcontainers.lab.real.LabException;

/**
 * Picks, from a seed, the points in a bootstrap at which faults are injected, and the fault for
 * each.
 */
final class BootstrapFaultPicker {
  /**
   * One step of each of these kinds is always picked: a brick creation, a volume start and a Raft
   * join.
   */
  private static final List<String> REQUIRED_STEPS =
      List.of("create empty directory", "start volume", BootstrapFaultPoint.JOINED);

  private final Random random;

  BootstrapFaultPicker(long seed) {
    this.random = new Random(seed);
  }

  /** The fault point and the fault for one bootstrap. */
  record Injection(BootstrapFaultPoint point, BootstrapFault fault) {
    @Override
    public String toString() {
      return fault.description() + ", " + point;
    }
  }

  /** Picks each step at most once, and each fault about equally often. */
  List<Injection> pick(List<String> steps, int count) {
    List<String> remaining = new ArrayList<>(steps);
    Collections.shuffle(remaining, random);
    List<String> picked = new ArrayList<>();
    for (String kind : REQUIRED_STEPS) {
      String step = first(remaining, kind);
      remaining.remove(step);
      picked.add(step);
    }
    picked.addAll(remaining.subList(0, Math.clamp(count - picked.size(), 0, remaining.size())));
    return assignFaults(picked, steps);
  }

  private static String first(List<String> steps, String kind) {
    return steps.stream()
        .filter(step -> step.contains(kind))
        .findFirst()
        .orElseThrow(
            () -> new LabException("no step of the plan contains \"" + kind + "\": " + steps));
  }

  private List<Injection> assignFaults(List<String> picked, List<String> steps) {
    List<Injection> injections = new ArrayList<>();
    List<BootstrapFault> faults = new ArrayList<>();
    for (String step : picked) {
      if (faults.isEmpty()) {
        faults.addAll(List.of(BootstrapFault.values()));
        Collections.shuffle(faults, random);
      }
      BootstrapFaultPoint.Phase phase =
          random.nextBoolean() ? BootstrapFaultPoint.Phase.DURING : BootstrapFaultPoint.Phase.AFTER;
      injections.add(
          new Injection(
              new BootstrapFaultPoint(step, phase, stepOwner(step, steps)), faults.removeLast()));
    }
    return injections;
  }

  private static BootstrapFaultPoint.StepOwner stepOwner(String step, List<String> steps) {
    long count =
        steps.stream()
            .map(BootstrapFaultPoint::withoutNode)
            .filter(BootstrapFaultPoint.withoutNode(step)::equals)
            .count();
    return count == 1
        ? BootstrapFaultPoint.StepOwner.ANY_NODE
        : BootstrapFaultPoint.StepOwner.THIS_NODE;
  }
}
