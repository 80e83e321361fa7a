package org.personalcontainers.lab.commands;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.DemoApp;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.DiskSizes;
import org.personalcontainers.lab.real.LabDockerVersion;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabLayout;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.VmSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lab up}. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    description = {
      "Create the missing nodes of a lab and boot those that are off,",
      "then run `pcctl cluster bootstrap` on the first node."
    },
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab up",
      "  ./pcctl lab up --demo",
      "  ./pcctl lab up --docker 29",
      "  ./pcctl lab up --vm pi3 --memory 1G",
      "  ./pcctl lab up --arch arm64",
      "  ./pcctl lab up --bare --nodes 5 --plain-host mallory --lab second"
    })
public final class LabUpCommand implements Callable<Integer> {
  private static final String ALL_NODES = "all";

  @Mixin private LabOption labOption = new LabOption();

  @Option(
      names = "--nodes",
      paramLabel = "COUNT",
      description = "Number of nodes (default: 3, or 1 with --arch).")
  private Optional<Integer> nodes = Optional.empty();

  @Option(
      names = "--vm",
      arity = "0..1",
      fallbackValue = ALL_NODES,
      paramLabel = "NODE",
      description =
          "Run this node, or all nodes, as a QEMU machine with its own kernel; can be repeated.")
  private List<String> vms = List.of();

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      description = "Memory of each VM (default: " + VmSettings.DEFAULT_MEMORY + ").")
  private Optional<String> memory = Optional.empty();

  @Option(
      names = "--arch",
      paramLabel = "NAME",
      description = "CPU architecture of the VMs: amd64 or arm64. Implies --vm.")
  private Optional<String> architecture = Optional.empty();

  @Option(names = "--bare", description = "Install the packages, but do not bootstrap a cluster.")
  private boolean bare;

  @Option(
      names = "--demo",
      description = "Also deploy the core stack (Traefik), and Miniflux with PostgreSQL.")
  private boolean demo;

  @Option(
      names = "--plain-host",
      paramLabel = "NAME",
      description = "Add a machine without the packages to the network; can be repeated.")
  private List<NodeName> plainHosts = List.of();

  @Option(
      names = "--docker",
      paramLabel = "VERSION",
      description = "Docker Engine of new nodes: 26, 28 or 29 (default: the last choice, or 26).")
  private Optional<String> docker = Optional.empty();

  @Option(
      names = "--system-disk",
      paramLabel = "GIB",
      description = "Size of the system disk of new nodes (default: 4).")
  private Optional<Integer> systemDisk = Optional.empty();

  @Option(
      names = "--brick-disk",
      paramLabel = "GIB",
      description = "Size of the brick disk of new nodes (default: 16).")
  private Optional<Integer> brickDisk = Optional.empty();

  @Override
  public Integer call() {
    if (demo && bare) {
      throw new LabException.InvalidRequestException(
          "--demo needs a cluster, so it cannot be used with --bare");
    }
    long start = System.nanoTime();
    RealLab lab = labOption.lab();
    if (systemDisk.isPresent() || brickDisk.isPresent()) {
      lab.useDiskSizes(
          new DiskSizes(
              systemDisk.orElse(DiskSizes.DEFAULT.systemGib()),
              brickDisk.orElse(DiskSizes.DEFAULT.brickGib())));
    }
    lab.up(layout(), docker.map(LabDockerVersion::parse));
    lab.nodes().forEach(node -> System.out.println("  " + node.name() + "  " + node.address()));
    if (!bare) {
      bootstrapCluster(lab);
    }
    if (demo) {
      new DemoApp(lab).deploy(System.out::println);
    }
    System.out.printf(
        "%nLab \"%s\" is ready after %.0f s.%n", lab.name(), (System.nanoTime() - start) / 1e9);
    printNextSteps(lab);
    if (!bare) {
      System.out.println();
      lab.node("pi1").runInteractive(List.of("pcctl", "ui"));
    }
    return 0;
  }

  private LabLayout layout() {
    if (memory.isPresent() && vms.isEmpty() && architecture.isEmpty()) {
      throw new LabException.InvalidRequestException(
          "--memory applies only to virtual machines; add --vm");
    }
    int count = nodes.orElse(architecture.isPresent() && vms.isEmpty() ? 1 : 3);
    VmSettings settings =
        new VmSettings(
            architecture.map(CpuArchitecture::parse).orElseGet(CpuArchitecture::ofHost),
            memory.orElse(VmSettings.DEFAULT_MEMORY));
    boolean all = vms.contains(ALL_NODES) || (vms.isEmpty() && architecture.isPresent());
    Map<NodeName, VmSettings> byName = new HashMap<>();
    (all ? LabLayout.nodeNames(count) : vms.stream().map(NodeName::new).toList())
        .forEach(name -> byName.put(name, settings));
    return new LabLayout(count, plainHosts, byName);
  }

  private static void bootstrapCluster(RealLab lab) {
    System.out.println("Bootstrapping the cluster (skipped if it exists).");
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
  }

  private void printNextSteps(RealLab lab) {
    String labFlag = lab.name().toString().equals("lab") ? "" : " --lab " + lab.name();
    if (demo) {
      System.out.printf("%n%s", new DemoApp(lab).instructions(labFlag));
    }
    System.out.printf("%nTry next:%n");
    if (bare) {
      suggest("status" + labFlag, "list the nodes");
      suggest("up" + labFlag, "bootstrap a cluster on them");
    } else {
      suggest("exec pi1" + labFlag + " -- pcctl cluster status", "show the cluster");
      suggest("exec pi1" + labFlag + " -- pcctl ui", "print a new login link");
      if (!demo) {
        suggest("up --demo" + labFlag, "deploy an app with a database");
      }
      String last = "pi" + layout().nodes();
      suggest("kill " + last + labFlag, "cut the power of a node");
      suggest("boot " + last + labFlag, "start it again");
    }
    suggest("down" + labFlag, "remove the lab");
  }

  private static void suggest(String arguments, String purpose) {
    System.out.printf("  ./pcctl lab %-36s # %s%n", arguments, purpose);
  }
}
