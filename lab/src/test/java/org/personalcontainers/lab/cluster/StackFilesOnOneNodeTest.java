package org.personalcontainers.lab.cluster;

import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Tests relative bind mounts on a local volume. */
@RealNodes(1)
class StackFilesOnOneNodeTest {
  @Test
  void servesRelativeBindMountsAndKeepsChangedData(RealLab lab) {
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    lab.node("pi1").shell(StacksOnNodesTest.IMPORT_IMAGE);

    StackFilesOnNodesTest.checkRelativeBindMounts(lab, lab.node("pi1"));
  }
}
