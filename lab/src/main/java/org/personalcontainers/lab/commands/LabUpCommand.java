package org.personalcontainers.lab.commands;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.lab.cluster.DemoApp;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.real.LabDockerVersion;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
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
      "  ./pcctl lab up --docker 28",
      "  ./pcctl lab up --bare --nodes 5 --plain-host mallory --lab second"
    })
public final class LabUpCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Option(
      names = "--nodes",
      paramLabel = "COUNT",
      defaultValue = "3",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes = 3;

  @Option(names = "--bare", description = "Install the packages, but do not bootstrap a cluster.")
  private boolean bare;

  @Option(names = "--demo", description = "Also deploy the core stack (Traefik) and a sample app.")
  private boolean demo;

  @Option(
      names = "--plain-host",
      paramLabel = "NAME",
      description = "Add a machine without the packages to the network; can be repeated.")
  private List<NodeName> plainHosts = List.of();

  @Option(
      names = "--docker",
      paramLabel = "VERSION",
      description = "Docker Engine of new nodes: 26 or 28 (default: the last choice, or 26).")
  private Optional<String> docker = Optional.empty();

  @Override
  public Integer call() {
    if (demo && bare) {
      throw new LabException.InvalidRequestException(
          "--demo needs a cluster, so it cannot be used with --bare");
    }
    long start = System.nanoTime();
    RealLab lab = labOption.lab();
    lab.up(nodes, plainHosts, docker.map(LabDockerVersion::parse));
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

  private static void bootstrapCluster(RealLab lab) {
    System.out.println("Bootstrapping the cluster (skipped if it exists).");
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
  }

  private void printNextSteps(RealLab lab) {
    String labFlag = lab.name().toString().equals("lab") ? "" : " --lab " + lab.name();
    if (demo) {
      System.out.printf("%nOpen the sample app:%n  %s%n", new DemoApp(lab).curlCommand());
    }
    System.out.printf("%nTry next:%n");
    if (bare) {
      suggest("status" + labFlag, "list the nodes");
      suggest("up" + labFlag, "bootstrap a cluster on them");
    } else {
      suggest("exec pi1" + labFlag + " -- pcctl cluster status", "show the cluster");
      suggest("exec pi1" + labFlag + " -- pcctl ui", "print a new login link");
      if (!demo) {
        suggest("up --demo" + labFlag, "deploy Traefik and a sample app");
      }
      String last = "pi" + nodes;
      suggest("kill " + last + labFlag, "cut the power of a node");
      suggest("boot " + last + labFlag, "start it again");
    }
    suggest("down" + labFlag, "remove the lab");
  }

  private static void suggest(String arguments, String purpose) {
    System.out.printf("  ./pcctl lab %-36s # %s%n", arguments, purpose);
  }
}
