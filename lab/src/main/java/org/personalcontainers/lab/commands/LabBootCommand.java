package org.personalcontainers.lab.commands;

import java.util.Locale;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.SystemState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lab boot}. */
@Command(
    name = "boot",
    mixinStandardHelpOptions = true,
    description = "Boot a node from its existing disks.",
    footer = {"", "Examples:", "  ./pcctl lab boot pi1", "  ./pcctl lab boot pi1 --without-disk"})
public final class LabBootCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Option(
      names = "--without-disk",
      description = "Boot without the brick disk; add it later with `attach`.")
  private boolean withoutDisk;

  @Override
  public Integer call() {
    SystemState state =
        labOption.lab().boot(node, withoutDisk ? BrickDiskState.DETACHED : BrickDiskState.ATTACHED);
    System.out.println(node + ": " + state.name().toLowerCase(Locale.ROOT));
    return 0;
  }
}
