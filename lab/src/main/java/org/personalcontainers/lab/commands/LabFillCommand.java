package org.personalcontainers.lab.commands;

import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code lab fill}. */
@Command(
    name = "fill",
    mixinStandardHelpOptions = true,
    description = "Fill the disk that holds a directory on a node.",
    footer = {"", "Examples:", "  ./pcctl lab fill pi1 /gluster"})
public final class LabFillCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", description = "Node name, such as pi1.")
  private NodeName node = ArgumentPlaceholders.NODE;

  @Parameters(index = "1", paramLabel = "PATH", description = "A directory on the node.")
  private String path = "";

  @Override
  public Integer call() {
    String file = labOption.lab().fill(node, path);
    System.out.println(
        "Filled the disk with "
            + file
            + ". To free the space, run: ./pcctl lab exec "
            + node
            + " -- rm "
            + file);
    return 0;
  }
}
