package org.personalcontainers.cli.context;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.client.ContextStore;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.output.YamlOutputPrinter;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl context ls}. */
final class ContextListCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl context ls [--output FORMAT]",
            List.of(
                "On a manager node, pcctl uses the local cluster regardless of the current"
                    + " context."),
            List.of("pcctl context ls"))
        .addOption(OutputFormat.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    ContextStore contexts = ContextStore.of(console.environment());
    switch (format) {
      case TABLE -> table(contexts).print(console.out());
      case JSON -> console.out().print(JsonText.pretty(data(contexts)));
      case YAML -> console.out().print(YamlOutputPrinter.format(data(contexts)));
    }
    return ExitCode.SUCCESS;
  }

  private static TextTable table(ContextStore contexts) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("CURRENT", "NAME", "MANAGER"));
    Optional<ClusterContext> current = contexts.current();
    for (ClusterContext context : contexts.all()) {
      String mark = current.filter(context::equals).isPresent() ? "*" : "";
      rows.add(List.of(mark, context.name(), context.url()));
    }
    return new TextTable(rows);
  }

  private static JsonValue data(ContextStore contexts) {
    SequencedMap<String, Object> all = new LinkedHashMap<>();
    contexts.current().ifPresent(context -> all.put("current", context.name()));
    SequencedMap<String, String> urls = new LinkedHashMap<>();
    contexts.all().forEach(context -> urls.put(context.name(), context.url()));
    all.put("contexts", urls);
    return JsonValue.of(all);
  }
}
