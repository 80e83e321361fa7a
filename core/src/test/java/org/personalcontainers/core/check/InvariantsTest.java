package org.personalcontainers.core.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class InvariantsTest {
  static Stream<InvariantSample> samples() {
    return Stream.of(
            PlanSamples.all(),
            BlockSamples.all(),
            BrickSamples.all(),
            BrickSetSamples.all(),
            SwarmSamples.all(),
            StackSamples.all(),
            MemberSamples.all(),
            PoolSamples.all(),
            MountSamples.all(),
            LedgerSamples.all(),
            SwarmRecordSamples.all(),
            PeerSamples.all())
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void reportsOnlyTheViolatedInvariant(InvariantSample sample) {
    Set<PlanInvariant> violated =
        sample.invalid().violations().stream()
            .map(PlanViolation::invariant)
            .collect(Collectors.toCollection(() -> EnumSet.noneOf(PlanInvariant.class)));
    assertEquals(EnumSet.of(sample.invariant()), violated);
  }

  @ParameterizedTest
  @MethodSource("samples")
  void acceptsValidPlan(InvariantSample sample) {
    assertEquals(List.of(), sample.valid().violations());
  }

  @Test
  void everyInvariantHasSample() {
    assertEquals(
        EnumSet.allOf(PlanInvariant.class),
        samples().map(InvariantSample::invariant).collect(Collectors.toSet()));
  }

  @Test
  void violationShowsMessageAndStep() {
    PlanViolation violation = PlanSamples.unreachableNode().invalid().violations().getFirst();
    assertEquals(
        "UNREACHABLE_NODE: pi2 is unreachable (ConfigureGlusterd[node=pi2])", violation.toString());
  }
}
