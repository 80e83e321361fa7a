package org.personalcontainers.cli.image;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.ImageList;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The {@code pcctl image} command group. */
public final class ImageCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("push", "Send a local image to all nodes", new Push()),
        new Subcommand<>("ls", "List the pushed images", new Ls()),
        new Subcommand<>("prune", "Delete unused pushed images", new Prune()));
  }

  private static final class Push implements CliCommand {
    @Override
    public CommandSpec spec() {
      return ApiGetCommand.helpPage(
              "pcctl image push IMAGE [OPTIONS]",
              List.of(
                  "Sends the layers that the cluster lacks, and prints the name under which you can deploy the image. It needs Docker on this machine, and no registry."),
              List.of("pcctl image push blog", "pcctl image push blog:1.2 --dry-run"))
          .addOption(CliOptions.dryRun())
          .addPositional(CliOptions.positional(0, "1", "IMAGE", "Name and tag of a local image"));
    }

    @Override
    public ExitCode run(ParseResult args, CliConsole console) {
      OutputFormat format = OutputFormat.of(args);
      ImageReference local =
          CliOptions.parse(args.matchedPositionalValue(0, ""), ImageReference::new);
      try (ApiClient client = new EndpointResolver(console).manager(args)) {
        // Without a tag, docker save would write all tags.
        String name =
            new ImageUploader(client, console)
                .push(
                    (local.digest().isPresent() ? local : local.withTag(local.tag())).value(),
                    local.name().replaceFirst(".*/", ""),
                    CliOptions.isSet(args, CliOptions.DRY_RUN))
                .value();
        MessageOutput.of("image", name, name).print(console.out(), format);
        return ExitCode.SUCCESS;
      }
    }
  }

  private static final class Ls implements ApiGetCommand<ImageList> {
    @Override
    public CommandSpec spec() {
      return ApiGetCommand.helpPage(
          "pcctl image ls [--output FORMAT]",
          List.of("An image is used if a stored revision of a stack names it."),
          List.of("pcctl image ls", "pcctl image ls --output json"));
    }

    @Override
    public ApiCall<NoBody, ImageList> request(ParseResult args) {
      return ApiEndpoints.LIST_IMAGES.call();
    }

    @Override
    public List<TextTable> tables(ImageList list) {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("IMAGE", "SIZE", "AGE", "USED", "NODES"));
      for (ImageList.Image image : list.distinct()) {
        rows.add(
            List.of(
                image.name().value(),
                ByteSizes.format(image.bytes()),
                HumanDurations.format(Duration.between(image.pushedAt(), Instant.now()).abs()),
                list.used().contains(image.name()) ? "yes" : "no",
                list.nodes().keySet().stream()
                    .map(
                        node ->
                            node
                                + list.find(node, image.name())
                                    .map(Ls::remark)
                                    .orElse(" (Missing)"))
                    .collect(Collectors.joining(", "))));
      }
      return List.of(
          new TextTable(rows),
          new TextTable(
              list.nodes().entrySet().stream()
                  .flatMap(
                      node ->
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
  }

  private static final class Prune implements CliCommand {
    @Override
    public CommandSpec spec() {
      return ApiGetCommand.helpPage(
              "pcctl image prune [OPTIONS]",
              List.of(
                  "Keeps the images of stored revisions, and those of the last hour. An older backup of a stack can need a deleted image, which is then only in the backups of the cluster."),
              List.of("pcctl image prune --dry-run", "pcctl image prune"))
          .addOption(CliOptions.dryRun())
          .addOption(CliOptions.yes());
    }

    @Override
    public ExitCode run(ParseResult args, CliConsole console) {
      OutputFormat format = OutputFormat.of(args);
      try (ApiClient client = new EndpointResolver(console).manager(args)) {
        ImageList.Pruned plan = client.send(ApiEndpoints.PRUNE_IMAGES.call().dryRun());
        new ResponseOutput<>(
                JsonCodec.of(ImageList.Pruned.class),
                plan,
                List.of(
                    new TextTable(plan.images().stream().map(it -> List.of(it.value())).toList())))
            .print(console.out(), format);
        if (plan.images().isEmpty()) {
          console.err().println("No image can be deleted.");
        } else if (!CliOptions.isSet(args, CliOptions.DRY_RUN)) {
          if (ConfirmationPrompt.confirm(
                  "Delete these images in cluster " + client.cluster() + "?", args, console)
              == ConfirmationPrompt.Choice.NO) {
            return ExitCode.FAILURE;
          }
          client.send(ApiEndpoints.PRUNE_IMAGES);
        }
        return ExitCode.SUCCESS;
      }
    }
  }
}
