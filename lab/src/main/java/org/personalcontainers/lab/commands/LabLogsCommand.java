package org.personalcontainers.lab.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lab logs}. */
@Command(
    name = "logs",
    mixinStandardHelpOptions = true,
    description = "Show a node's journal since its last boot.",
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab logs pi1",
      "  ./pcctl lab logs pi1 --unit docker --follow"
    })
public final class LabLogsCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Option(names = "--unit", paramLabel = "UNIT", description = "Show only this unit.")
  private Optional<String> unit = Optional.empty();

  @Option(
      names = "--lines",
      paramLabel = "COUNT",
      defaultValue = "200",
      description = "Number of most recent lines (default: ${DEFAULT-VALUE}).")
  private int lines = 200;

  @Option(names = "--follow", description = "Follow the journal until Ctrl-C.")
  private boolean follow;

  @Override
  public Integer call() {
    List<String> command = new ArrayList<>(List.of("journalctl", "--boot", "--no-pager"));
    command.add("--lines=" + lines);
    unit.ifPresent(name -> command.add("--unit=" + name));
    if (follow) {
      command.add("--follow");
    }
    return labOption.lab().node(node).runInteractive(command);
  }
}
