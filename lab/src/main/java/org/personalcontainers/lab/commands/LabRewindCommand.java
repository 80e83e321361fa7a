package org.personalcontainers.lab.commands;

import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lab rewind}. */
@Command(
    name = "rewind",
    mixinStandardHelpOptions = true,
    description =
        "Power a node off, restore its system disk snapshot and boot it. The brick disk is"
            + " unchanged.",
    footer = {"", "Examples:", "  ./pcctl lab rewind pi1"})
public final class LabRewindCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Override
  public Integer call() {
    labOption.lab().rewind(node);
    System.out.println("Restored the system disk of " + node + ".");
    return 0;
  }
}
