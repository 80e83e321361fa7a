package org.personalcontainers.manager.monitoring.status;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.api.NodeDetails;
import org.personalcontainers.core.status.MachineStatus;

/** Builds the API representation of a node's hardware and OS. */
final class MachineView {
  private MachineView() {}

  static NodeDetails.Machine of(MachineStatus machine) {
    List<NodeDetails.Disk> disks = new ArrayList<>();
    machine
        .disks()
        .forEach((path, disk) -> disks.add(new NodeDetails.Disk(path, disk.size(), disk.used())));
    return new NodeDetails.Machine(
        machine.memory(),
        machine.limits(),
        machine.missingModules(),
        machine.clock(),
        disks,
        machine.addresses(),
        machine.nameServers());
  }
}
