package org.personalcontainers.lab.commands;

import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lab attach}. */
@Command(
    name = "attach",
    mixinStandardHelpOptions = true,
    description = "Attach the brick disk to a node that was booted without it.",
    footer = {"", "Examples:", "  ./pcctl lab attach pi1"})
public final class LabAttachCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Override
  public Integer call() {
    labOption.lab().attach(node);
    System.out.println("Attached the brick disk to " + node + ".");
    return 0;
  }
}
