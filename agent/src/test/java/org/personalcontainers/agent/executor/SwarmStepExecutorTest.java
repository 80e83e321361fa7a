package org.personalcontainers.agent.executor;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.lang.reflect.Proxy;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;

class SwarmStepExecutorTest {
  @Test
  void repeatsLabelChangeAfterConflict() {
    assertInstanceOf(StepResult.Done.class, labelWithConflicts(2));
  }

  @Test
  void labelChangeIsStaleIfConflictsContinue() {
    assertInstanceOf(StepResult.Stale.class, labelWithConflicts(100));
  }

  private static StepResult labelWithConflicts(int conflicts) {
    AtomicInteger calls = new AtomicInteger();
    DockerDaemon docker =
        (DockerDaemon)
            Proxy.newProxyInstance(
                DockerDaemon.class.getClassLoader(),
                new Class<?>[] {DockerDaemon.class},
                (_, _, _) ->
                    calls.incrementAndGet() <= conflicts
                        ? new DaemonResult.Outdated("update out of sequence")
                        : new DaemonResult.Done());
    NodeName node = new NodeName("pi1");
    return new SwarmStepExecutor(docker)
        .label(
            new MemberStep.LabelNode(
                node, new SwarmNodeId("a1"), node, new TreeMap<>(), new TreeMap<>()));
  }
}
