package org.personalcontainers.manager.cluster.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.TaskDistribution;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.state.FakeClusterAccess;

class RebalancerTest {
  private final PlanningInput input =
      FakeClusterAccess.of(Path.of("src/test/resources/plans/stack-runs"))
          .lastPass()
          .orElseThrow()
          .input();

  /** Each digit is the node of one task. */
  private TaskDistribution.Service service(String nodes, String bind, String... constraints) {
    return new TaskDistribution.Service(
        input.stacks().firstKey(),
        new ServiceName("web"),
        1,
        ImageReference.parse("web"),
        nodes
            .chars()
            .mapToObj(digit -> input.member(new NodeName("pi" + (char) digit)).orElseThrow().id())
            .toList(),
        List.of(constraints),
        true,
        List.of(bind));
  }

  private static int moves(List<OperationTask> tasks) {
    return tasks.stream().mapToInt(task -> ((WorkloadTask.Rebalance) task).services().size()).sum();
  }

  @ParameterizedTest
  @CsvSource({"11, 1, 1", "112, 1, 0", "12, 0, 0", "1123, 0, 0", "1, 0, 0"})
  void spreadsOnlyUnevenReplicas(String nodes, int moves, int findings) {
    Rebalancer rebalancer =
        new Rebalancer(input, List.of(service(nodes, "/opt/docker/web")), _ -> true);
    assertEquals(moves, moves(rebalancer.plan(false)));
    assertEquals(findings, rebalancer.concentrated().size());
  }

  @Test
  void movesSingleTasksOnlyOnRequest() {
    Rebalancer rebalancer =
        new Rebalancer(input, Collections.nCopies(3, service("1", "/opt/docker")), _ -> true);
    assertEquals(0, moves(rebalancer.plan(false)));
    assertEquals(2, moves(rebalancer.plan(true)));
  }

  @Test
  void keepsServiceWhoseDataConstraintOrImageIsOnOneNode() {
    var bound =
        List.of(
            service("11", "/opt/docker-data"),
            service("11", "/opt/docker", "node.hostname == pi1"));
    assertEquals(List.of(), new Rebalancer(input, bound, _ -> true).plan(true));
    assertEquals(
        List.of(),
        new Rebalancer(input, List.of(service("11", "/opt/docker")), _ -> false).plan(true));
  }
}
