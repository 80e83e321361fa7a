package org.personalcontainers.cli.stack;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.StackDetails;
import org.personalcontainers.core.api.StackHistory;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack show} and {@code pcctl app show}. */
public record StackShowCommand(StackKind kind) implements ApiGetCommand<StackDetails> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            kind.synopsis("show", "[--revision REVISION] [--output FORMAT]"),
            List.of(
                "Prints the file as it was deployed. The settings, URLs, notes and later changes precede"
                    + " it as comments, so you can save the output and deploy it.",
                "Secret values are masked."),
            kind.examples("show", "", "--revision 3"))
        .addPositional(kind.argument())
        .addOption(
            CliOptions.value(
                "REVISION", "Revision to show (default: the running one)", "--revision"));
  }

  @Override
  public ApiCall<NoBody, StackDetails> request(ParseResult args) {
    StackName name = StackChangeFlow.parseName(args.matchedPositionalValue(0, ""));
    return StackRollbackCommand.withRevision(
        ApiEndpoints.GET_STACK.with(ApiParameters.STACK, name), args, "--revision");
  }

  @Override
  public List<TextTable> tables(StackDetails details) {
    StackHistory.Revision revision = details.revision();
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("# Name:", details.name().value()));
    rows.add(List.of("# Revision:", revision.number() + " (" + revision.cause() + ")"));
    rows.add(List.of("# Status:", StateLabels.ofConstant(revision.status().name())));
    rows.add(
        List.of("# Created:", StackHistoryCommand.createdAt(revision) + " by " + revision.by()));
    if (kind == StackKind.STACK) {
      rows.add(List.of("# File:", revision.file()));
    }
    details.urls().forEach(url -> rows.add(List.of("# URL:", url)));
    details.ports().forEach(port -> rows.add(List.of("# Port:", port)));
    details
        .settings()
        .forEach(
            (name, value) ->
                rows.add(List.of("# Setting:", name + "=" + value.replace("\n", "\\n"))));
    details
        .overrides()
        .forEach(
            (service, change) -> {
              change
                  .replicas()
                  .ifPresent(count -> rows.add(override(service, "replicas: " + count)));
              change.image().ifPresent(image -> rows.add(override(service, "image: " + image)));
            });
    if (ComposeYaml.settings(details.text(), VariableValues.NONE).stream()
        .anyMatch(StackSetting::isPassword)) {
      rows.add(List.of("# Note:", "To read its passwords: pcctl stack password " + details.name()));
    }
    details.notes().stream()
        .flatMap(String::lines)
        .forEach(line -> rows.add(List.of("# Note:", line)));
    return List.of(
        new TextTable(rows), new TextTable(details.text().lines().map(List::of).toList()));
  }

  private static List<String> override(ServiceName service, String value) {
    return List.of("# Override:", "service " + service + " has " + value + " (not in the file)");
  }
}
