package org.personalcontainers.manager.storage.heal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.BlockVolumeTask.VerifyCopies;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.operation.OperationHandler.Wait;
import org.personalcontainers.manager.control.operation.OperationView;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;

class VerificationControllerTest {
  private final ApiFixture api = ApiFixture.of("block-stack-stopped");
  private final ApiContext context = api.context();
  private final VerificationController controller = new VerificationController(context);

  @BeforeEach
  void startComparisonAfterPowerCut() throws InterruptedException {
    boot("pi1", "pi2", "pi3");
    assertEquals(List.of(), running());
    boot("pi1", "pi2", "pi3");
    assertEquals(1, running().size());
  }

  @Test
  void doesNotCompareAgainAfterRollingRebootDuringComparison() throws InterruptedException {
    boot("pi1");
    boot("pi2");
    boot("pi3");
    running().getFirst().finish(Operation.State.SUCCEEDED, "equal");

    passStartDelay();

    assertEquals(List.of(), running());
  }

  @Test
  void comparesAgainAfterPowerCutDuringComparison() throws InterruptedException {
    boot("pi1", "pi2");
    running().getFirst().finish(Operation.State.SUCCEEDED, "equal");
    assertEquals(List.of(), running());

    passStartDelay();

    assertEquals(1, running().size());
  }

  @Test
  void pausesDuringRollingReboot() throws InterruptedException {
    RunningOperation comparison = running().getFirst();
    VerifyCopies task = (VerifyCopies) comparison.operation().task();
    MaintainNodes reboot =
        new MaintainNodes(
            MaintainNodes.Work.REBOOT,
            Optional.empty(),
            1,
            List.of(),
            List.of(ApiFixture.PI1),
            new MaintainNodes.Position(0, MaintainNodes.Phase.REBOOT, Optional.of("before")));
    context.change(
        state -> new Proposal.Accepted(state.withStarted(reboot, "root", Instant.EPOCH)));

    assertEquals(Wait.TURN, controller.advance(comparison, task));
    assertEquals("waiting for operation 2", phase(comparison));

    running().getLast().finish(Operation.State.SUCCEEDED, "rebooted");

    assertEquals(Wait.LENGTHY_WORK, controller.advance(comparison, task));
    assertEquals("comparing the copies of volume blog_data", phase(comparison));
  }

  private String phase(RunningOperation running) {
    return new OperationView(context.state().ledger(), context.lastPass().plan())
        .of(running.operation())
        .phase();
  }

  private List<RunningOperation> running() {
    return context.state().ledger().operations().running().stream()
        .map(operation -> new RunningOperation(context, operation, Duration.ZERO))
        .toList();
  }

  private void boot(String... nodes) throws InterruptedException {
    for (String name : nodes) {
      NodeName node = new NodeName(name);
      NodeStatus status =
          context.lastPass().input().status(node).orElseThrow().toBuilder()
              .machine(Fact.known(withNewBootId()))
              .build();
      api.cluster().observe(node, new Observation.Reachable(status, List.of()));
    }
    passStartDelay();
  }

  private void passStartDelay() throws InterruptedException {
    controller.runPass();
    api.advanceClock(Duration.ofMinutes(3));
    controller.runPass();
  }

  private static MachineStatus withNewBootId() {
    return new MachineStatus(
        1024,
        Fact.unknown("not observed"),
        Fact.unknown("not observed"),
        Fact.unknown("not observed"),
        new TreeMap<>(),
        new TreeSet<>(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(UUID.randomUUID().toString()));
  }
}
