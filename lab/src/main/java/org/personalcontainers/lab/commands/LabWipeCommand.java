package org.personalcontainers.lab.commands;

import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lab wipe}. */
@Command(
    name = "wipe",
    mixinStandardHelpOptions = true,
    description =
        "Replace a node's system disk and brick disk with new ones. The name and address stay the"
            + " same.",
    footer = {"", "Examples:", "  ./pcctl lab wipe pi1"})
public final class LabWipeCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Override
  public Integer call() {
    labOption.lab().wipe(node);
    System.out.println("Wiped the disks of " + node + ".");
    return 0;
  }
}
