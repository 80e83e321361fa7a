package org.personalcontainers.lab.commands;

import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.RealLab;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lab cut}, which partitions the network. */
@Command(
    name = "cut",
    mixinStandardHelpOptions = true,
    description =
        "Disconnect a node from all other nodes or from one, in both directions. The node keeps its"
            + " address and carrier.",
    footer = {"", "Examples:", "  ./pcctl lab cut pi1", "  ./pcctl lab cut pi1 --from pi2"})
public final class LabCutCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Option(names = "--from", paramLabel = "NODE", description = "Disconnect from this node only.")
  private Optional<NodeName> from = Optional.empty();

  @Override
  public Integer call() {
    RealLab lab = labOption.lab();
    from.ifPresentOrElse(other -> lab.disconnect(node, other), () -> lab.disconnect(node));
    System.out.println(
        "Disconnected "
            + node
            + " from "
            + from.map(NodeName::value).orElse("all other nodes")
            + ".");
    return 0;
  }
}
