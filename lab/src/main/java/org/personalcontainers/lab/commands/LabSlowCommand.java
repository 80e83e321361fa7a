package org.personalcontainers.lab.commands;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.NetemProfile;
import org.personalcontainers.lab.real.RealLab;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lab slow}. */
@Command(
    name = "slow",
    mixinStandardHelpOptions = true,
    description =
        "Slow down a node's network in both directions. Delay and loss need a kernel with netem.",
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab slow pi1 --rate 1mbit",
      "  ./pcctl lab slow pi1 --off"
    })
public final class LabSlowCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Option(names = "--rate", paramLabel = "RATE", description = "Rate limit, such as 1mbit.")
  private Optional<String> rate = Optional.empty();

  @Option(
      names = "--delay",
      paramLabel = "TIME",
      description = "Delay in each direction, such as 50ms.")
  private Optional<String> delay = Optional.empty();

  @Option(
      names = "--loss",
      paramLabel = "PERCENT",
      description = "Packet loss in each direction, such as 5%%.")
  private Optional<String> loss = Optional.empty();

  @Option(names = "--off", description = "Restore the normal speed.")
  private boolean off;

  @Override
  public Integer call() {
    RealLab lab = labOption.lab();
    if (off) {
      lab.restoreSpeed(node);
      System.out.println("Restored the network speed of " + node + ".");
    } else {
      lab.slow(node, new NetemProfile(rate, delay, loss));
      System.out.println(
          "Slowed down the network of "
              + node
              + ". To undo, run: ./pcctl lab slow "
              + node
              + " --off");
    }
    return 0;
  }
}
