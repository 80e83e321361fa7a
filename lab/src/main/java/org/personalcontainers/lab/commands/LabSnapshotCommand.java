package org.personalcontainers.lab.commands;

import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lab snapshot}. */
@Command(
    name = "snapshot",
    mixinStandardHelpOptions = true,
    description = "Take a snapshot of a node's system disk; restore it with `rewind`.",
    footer = {"", "Examples:", "  ./pcctl lab snapshot pi1"})
public final class LabSnapshotCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Override
  public Integer call() {
    labOption.lab().snapshot(node);
    System.out.println("Took a snapshot of the system disk of " + node + ".");
    return 0;
  }
}
