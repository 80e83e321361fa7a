package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;

/** Tests that the stack commands explain a service with its finding. */
final class StackFindingsTest extends ShopStackFixture {
  @Test
  void listAndPsShowFindingOnceInsteadOfSchedulerText() throws IOException {
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "deploy", shop(), "--yes").code());
    cluster.stopExecutingSteps();
    NodeName pi3 = new NodeName("pi3");
    TaskError error =
        new TaskError(TaskError.Cause.NODE_UNAVAILABLE, "scheduler-text", Optional.of(pi3));
    reportStack(
        WEB,
        ServiceStatus.builder("shop:1")
            .content(Optional.of(desiredContent()))
            .running(0)
            .error(Optional.of(error))
            .pinnedTo(List.of(new HostPath("/srv/data")))
            .build());
    cluster.observe(pi3, new Observation.Unreachable("off", Duration.ofMinutes(1)));

    for (CliResult result :
        List.of(fixture.run("stack", "ls"), fixture.run("stack", "ps", "shop"))) {
      assertEquals(
          1,
          result.out().lines().filter(line -> line.contains("/srv/data")).count(),
          result::toString);
      assertFalse(result.out().contains("scheduler-text"), result.out());
    }
  }
}
