package org.personalcontainers.lab.commands;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lab kill}. */
@Command(
    name = "kill",
    mixinStandardHelpOptions = true,
    description =
        "Cut the power of nodes at the same time, without flushing disks or closing connections.",
    footer = {"", "Examples:", "  ./pcctl lab kill pi1", "  ./pcctl lab kill pi1 pi2 pi3"})
public final class LabKillCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(arity = "1..*", paramLabel = "NODE", description = "Node names, such as pi1 pi2.")
  private List<NodeName> nodes = List.of();

  @Override
  public Integer call() {
    labOption.lab().kill(nodes);
    System.out.println(
        "Powered off: " + nodes.stream().map(NodeName::value).collect(joining(", ")));
    return 0;
  }
}
