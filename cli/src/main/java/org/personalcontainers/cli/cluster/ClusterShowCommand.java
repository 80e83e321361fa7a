package org.personalcontainers.cli.cluster;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.SpecRevision;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ValueOrigins;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Implements {@code pcctl cluster show}. With {@code --file}, it needs no daemon. */
final class ClusterShowCommand implements CliCommand {
  private static final String FILE = "--file";

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl cluster show [--file FILE] [--output FORMAT]",
            List.of(
                "Shows the source of each value: a line in the file or a default.",
                "If the file is invalid, all errors are listed.",
                "Without --file, shows the current cluster.yml. With --file, no cluster is"
                    + " contacted."),
            List.of(
                "pcctl cluster show",
                "pcctl cluster show --file cluster.yml",
                "pcctl cluster show --file cluster.yml --output yaml > full.yml",
                "pcctl cluster show --file - --output json < cluster.yml"))
        .addOption(
            OptionSpec.builder("-f", FILE)
                .type(String.class)
                .arity("1")
                .paramLabel("FILE")
                .description("The cluster.yml to read, or - for standard input")
                .build())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    ClusterSpecFile file =
        args.hasMatchedOption(FILE)
            ? ClusterSpecFile.load(args.matchedOptionValue(FILE, "-"), console.in())
            : fetchSpec(args, console);
    return switch (file.parse()) {
      case ClusterSpecResult.Valid valid -> {
        new ResolvedSpecPrinter(valid.spec(), valid.origins()).print(console.out(), format);
        yield ExitCode.SUCCESS;
      }
      case ClusterSpecResult.Invalid(List<FileProblem> problems) ->
          throw CliException.invalidFile(file.name(), problems);
    };
  }

  private static ClusterSpecFile fetchSpec(ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      SpecRevision current = client.send(ApiEndpoints.GET_SPEC);
      return ClusterSpecFile.ofText("revision " + current.revision(), current.yaml());
    }
  }

  /** Prints a cluster spec with all defaults, and the origin of each value. */
  private record ResolvedSpecPrinter(ClusterSpec spec, ValueOrigins origins) {
    void print(PrintStream out, OutputFormat format) {
      switch (format) {
        case TABLE -> table().print(out);
        case JSON -> out.print(JsonText.pretty(data()));
        case YAML -> out.print(ClusterYaml.print(spec, origins));
      }
    }

    private TextTable table() {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("PATH", "VALUE", "SOURCE"));
      addLeaves(KeyPath.ROOT, specData(), rows);
      return new TextTable(rows);
    }

    private void addLeaves(KeyPath path, Object value, List<List<String>> rows) {
      switch (value) {
        case Map<?, ?> fields when !fields.isEmpty() ->
            fields.forEach((name, field) -> addLeaves(path.key(name.toString()), field, rows));
        case List<?> items when !items.isEmpty() -> {
          for (int index = 0; index < items.size(); index++) {
            addLeaves(path.item(index), items.get(index), rows);
          }
        }
        default -> rows.add(List.of(path.toString(), value.toString(), origin(path)));
      }
    }

    private String origin(KeyPath path) {
      return origins.of(path).map(Object::toString).orElse("");
    }

    private JsonValue data() {
      SequencedMap<String, String> originsByPath = new LinkedHashMap<>();
      origins
          .byPath()
          .forEach((path, origin) -> originsByPath.put(path.toString(), origin.toString()));
      SequencedMap<String, Object> all = new LinkedHashMap<>();
      all.put("spec", specData());
      all.put("origins", originsByPath);
      return JsonValue.of(all);
    }

    /** Parses the printed YAML, so that all output formats show the same data. */
    private Object specData() {
      return new Yaml().load(ClusterYaml.print(spec));
    }
  }
}
