package org.personalcontainers.lab.commands;

import java.util.List;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lab exec}. */
@Command(
    name = "exec",
    mixinStandardHelpOptions = true,
    description = "Run a command on a node and exit with its exit code.",
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab exec pi1 -- docker info",
      "  ./pcctl lab exec pi1 -- bash"
    })
public final class LabExecCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "CMD",
      description = "The command and its arguments, after --.")
  private List<String> command = List.of();

  @Override
  public Integer call() {
    return labOption.lab().node(node).runInteractive(command);
  }
}
