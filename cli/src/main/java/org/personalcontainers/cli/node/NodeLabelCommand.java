package org.personalcontainers.cli.node;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApplySpecResult;
import org.personalcontainers.core.api.NodeLabelChange;
import org.personalcontainers.core.spec.LabelName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node label}. */
final class NodeLabelCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl node label NODE NAME=VALUE... NAME-... [OPTIONS]",
            List.of("To remove a label, append a hyphen to its name."),
            List.of("pcctl node label pi2 media=true disk=ssd", "pcctl node label pi2 media-"))
        .addPositional(NodeChangeRunner.nodeArgument())
        .addPositional(CliOptions.positionals(1, "NAME=VALUE | NAME-", "Labels to set or remove"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    ApiCall<NodeLabelChange, ApplySpecResult> request =
        NodeChangeRunner.call(ApiEndpoints.LABEL_NODE, args);
    NodeLabelChange labels = parseLabels(args.matchedPositionalValue(1, new String[0]));
    return NodeChangeRunner.execute(request.withBody(labels), args, console);
  }

  private static NodeLabelChange parseLabels(String... arguments) {
    TreeMap<LabelName, String> set = new TreeMap<>();
    TreeSet<LabelName> remove = new TreeSet<>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      if (equals > 0) {
        set.put(parseName(argument.substring(0, equals)), argument.substring(equals + 1));
      } else if (argument.endsWith("-")) {
        remove.add(parseName(argument.substring(0, argument.length() - 1)));
      } else {
        throw CliException.invalidInput(
            "invalid label \""
                + argument
                + "\": use NAME=VALUE to set a label, or NAME- to remove it");
      }
    }
    return new NodeLabelChange(set, remove);
  }

  private static LabelName parseName(String text) {
    try {
      return new LabelName(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(String.valueOf(invalid.getMessage()));
    }
  }
}
