package org.personalcontainers.lab.real;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Manages all labs on this machine. The caller must hold the lab home's lock. */
record LabRegistry(LabHome home, LabDockerEngine engine, DiskPool pool, ProgressReporter progress) {
  void open() {
    pool.open();
    engine.start(progress);
  }

  /** Assigns a subnet to a lab that has none. */
  void assignSubnet(LabDirectory lab) {
    if (lab.subnet().isEmpty()) {
      lab.save(freeSubnet());
    }
  }

  /** Removes labs whose owner process has exited, for example after a test run crashed. */
  void removeOrphans() {
    for (LabDirectory lab : home.existingLabs()) {
      if (lab.owner().filter(owner -> !owner.isAlive()).isPresent()) {
        progress.report("Removing lab " + lab.name() + ": the process that created it has exited.");
        remove(lab);
      }
    }
  }

  /** Deletes the lab's directory last, so that an interrupted removal can be repeated. */
  void remove(LabDirectory lab) {
    removeNodes(lab);
    lab.subnet().ifPresent(subnet -> new LabNetwork(engine, lab, subnet).remove());
    HostFiles.deleteTree(pool.disksOf(lab.name()));
    HostFiles.deleteTree(lab.path());
  }

  /** Stops the engine and unmounts the pool if no lab is left. The node image stays cached. */
  void closeIfEmpty() {
    if (home.existingLabs().isEmpty()) {
      engine.stop();
      pool.close();
    }
  }

  private void removeNodes(LabDirectory lab) {
    lab.subnet()
        .ifPresent(subnet -> {
          List<RealNode> running = running(lab, subnet);
          // The disks are about to be deleted, so skip flushing them.
          Ext4Shutdown.shutDownAll(
              running.stream().flatMap(node -> node.mountedDisks().stream()).toList());
          Parallel.forEach(running, RealNode::destroy);
        });
    List<String> containers =
        engine
            .docker("ps", "-aq", "--filter", "label=" + RealNode.LAB_LABEL + "=" + lab.name())
            .output()
            .lines()
            .toList();
    if (!containers.isEmpty()) {
      List<String> arguments = new ArrayList<>(List.of("rm", "--force", "--volumes"));
      arguments.addAll(containers);
      engine.docker(arguments).runChecked();
    }
    Parallel.forEach(
        HostFiles.list(pool.disksOf(lab.name())), path -> new NodeDisks(path).detach());
  }

  private List<RealNode> running(LabDirectory lab, LabSubnet subnet) {
    return lab.nodes().stream()
        .map(slot -> new RealNode(home, lab.name(), slot, subnet))
        .filter(RealNode::isRunning)
        .toList();
  }

  /** Returns a subnet that no other lab uses and that the host has no route to. */
  private LabSubnet freeSubnet() {
    Set<LabSubnet> used =
        home.existingLabs().stream()
            .flatMap(lab -> lab.subnet().stream())
            .collect(Collectors.toSet());
    String routes = HostCommand.of("ip", "-4", "route").output();
    return IntStream.range(0, LabSubnet.COUNT)
        .mapToObj(LabSubnet::new)
        .filter(subnet -> !used.contains(subnet) && !routes.contains(subnet.cidr()))
        .findFirst()
        .orElseThrow(
            () -> new LabException("all subnets from 10.79.0.0/24 to 10.79.249.0/24 are in use"));
  }
}
