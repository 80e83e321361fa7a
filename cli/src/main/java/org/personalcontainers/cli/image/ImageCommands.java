package org.personalcontainers.cli.image;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.workload.ImageList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.image.ImageReference;

/** The {@code pcctl image} command group. */
public final class ImageCommands {

  private ImageCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("push", "Send a local image to all nodes", ImageCommands::pushCommand)
        .add("ls", "List the pushed images", ImageCommands::listCommand)
        .add("prune", "Delete unused pushed images", ImageCommands::pruneCommand);
  }

  private static CliCommand pushCommand() {
    return CliCommand.api("pcctl image push IMAGE [OPTIONS]")
        .description(
            """
            Sends the layers that the cluster lacks, and prints the name under which you can deploy
            the image. It needs Docker on this machine, and no registry.
            """)
        .examples("pcctl image push blog", "pcctl image push blog:1.2 --dry-run")
        .add(CliOptions.dryRun())
        .argument("IMAGE", "Name and tag of a local image")
        .runs(ImageCommands::push);
  }

  private static ExitCode push(Invocation cli) {
    ImageReference local = CliOptions.parse(cli.argument(0), ImageReference::new);
    // Without a tag, docker save would write all tags.
    String name =
        new ImageUploader(cli.client(), cli.console())
            .push(
                (local.digest().isPresent() ? local : local.withTag(local.tag())).value(),
                local.name().replaceFirst(".*/", ""),
                cli.isDryRun())
            .value();
    return cli.printMessage("image", name, name);
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl image ls [--output FORMAT]")
        .description("An image is used if a stored revision of a stack names it.")
        .examples("pcctl image ls", "pcctl image ls --output json")
        .runs(ImageCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    ImageList list = cli.send(WorkloadApi.LIST_IMAGES);
    var rows = TextTable.builder("IMAGE", "SIZE", "AGE", "USED", "NODES");
    for (ImageList.Image image : list.distinct()) {
      rows.add(
          image.name().value(),
          ByteSizes.format(image.bytes()),
          HumanDurations.format(Duration.between(image.pushedAt(), Instant.now()).abs()),
          list.used().contains(image.name()) ? "yes" : "no",
          list.nodes().keySet().stream()
              .map(node ->
                  node
                      + list.find(node, image.name())
                          .map(ImageCommands::remark)
                          .orElse(" (Missing)"))
              .collect(Collectors.joining(", ")));
    }
    return cli.print(
        list,
        rows.build(),
        new TextTable(
            list.nodes().entrySet().stream()
                .flatMap(node ->
                    node
                        .getValue()
                        .error()
                        .map(error -> List.of(node.getKey() + ": " + error))
                        .stream())
                .toList()));
  }

  private static String remark(ImageList.Image image) {
    return image.state() == ImageList.State.LOADED
        ? ""
        : " (" + image.error().orElse(StateLabels.ofConstant(image.state().name())) + ")";
  }

  private static CliCommand pruneCommand() {
    return CliCommand.api("pcctl image prune [OPTIONS]")
        .description(
            """
            Keeps the images of stored revisions, and those of the last hour. An older backup of a
            stack can need a deleted image, which is then only in the backups of the cluster.
            """)
        .examples("pcctl image prune --dry-run", "pcctl image prune")
        .add(CliOptions.dryRun(), CliOptions.yes())
        .runs(ImageCommands::prune);
  }

  private static ExitCode prune(Invocation cli) {
    ImageList.Pruned plan = cli.send(WorkloadApi.PRUNE_IMAGES.call().dryRun());
    cli.print(plan, new TextTable(plan.images().stream().map(it -> List.of(it.value())).toList()));
    if (plan.images().isEmpty()) {
      cli.err().println("No image can be deleted.");
    } else if (!cli.isDryRun()) {
      if (!cli.confirm("Delete these images in cluster " + cli.client().cluster() + "?")) {
        return ExitCode.FAILURE;
      }
      cli.send(WorkloadApi.PRUNE_IMAGES);
    }
    return ExitCode.SUCCESS;
  }
}
