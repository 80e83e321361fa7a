package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** Checks that the simulator detects every mutation with the expected invariant. */
@Tag("slow")
final class MutationTest {
  private static final long MAX_SEEDS = 10_000;

  /** These seeds detect mutations that hundreds of others miss. */
  private static final long[] SENSITIVE_SEEDS = {241, 466, 843};

  private final PlanFunction planner = new Planner()::plan;

  static List<Mutation> mutations() {
    return Mutations.all();
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("mutations")
  void detectsMutation(Mutation mutation) {
    PlanFunction mutated = mutation.applyTo(planner);
    OptionalLong detected =
        LongStream.concat(LongStream.of(SENSITIVE_SEEDS), LongStream.rangeClosed(1, MAX_SEEDS))
            .filter(seed -> violates(seed, mutated, mutation.caughtBy()))
            .filter(seed -> !violates(seed, planner, mutation.caughtBy()))
            .findFirst();
    assertTrue(
        detected.isPresent(),
        () ->
            "none of "
                + MAX_SEEDS
                + " seeds violates "
                + mutation.caughtBy()
                + " with mutation "
                + mutation);
    System.out.println(mutation + ": " + mutation.caughtBy() + ", at seed " + detected.getAsLong());
  }

  private static boolean violates(long seed, PlanFunction planner, String invariant) {
    Simulation.Result result =
        Simulation.run(seed, Simulation.scenario(seed), planner, RunHistory.Tracing.OFF);
    return result.outcome() instanceof Outcome.Failed(String violated, String description)
        && violated.equals(invariant);
  }

  /** Guards against mutations being dropped from the list. */
  @Test
  void hasEnoughDistinctMutations() {
    assertTrue(Mutations.all().size() >= 12);
    assertEquals(
        Mutations.all().size(), Mutations.all().stream().map(Mutation::name).distinct().count());
  }
}
