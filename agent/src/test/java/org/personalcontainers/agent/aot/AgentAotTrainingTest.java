package org.personalcontainers.agent.aot;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentAotTrainingTest {
  @TempDir private Path root;

  /** The run throws if the agent is not admitted, rejects its manager, or cannot parse the pool. */
  @Test
  void trainingRunCompletes() throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can admit an agent");
    AgentAotTraining.train(root);
  }
}
