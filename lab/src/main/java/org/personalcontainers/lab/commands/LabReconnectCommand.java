package org.personalcontainers.lab.commands;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.RealLab;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lab reconnect}, which removes network partitions. */
@Command(
    name = "reconnect",
    mixinStandardHelpOptions = true,
    description = "Reconnect a node to all other nodes or to one.",
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab reconnect pi1",
      "  ./pcctl lab reconnect pi1 --from pi2"
    })
public final class LabReconnectCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Option(names = "--from", paramLabel = "NODE", description = "Undo only the cut from this node.")
  private Optional<NodeName> from = Optional.empty();

  @Override
  public Integer call() {
    RealLab lab = labOption.lab();
    from.ifPresentOrElse(other -> lab.reconnect(node, other), () -> lab.reconnect(node));
    System.out.println("Reconnected " + node + ".");
    return 0;
  }
}
