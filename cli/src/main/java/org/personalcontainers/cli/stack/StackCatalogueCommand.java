package org.personalcontainers.cli.stack;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.compose.StackCatalogue;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack catalogue}. */
final class StackCatalogueCommand implements CliCommand {
  private static final String COMPOSE = "--compose";

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl stack catalogue [ENTRY] [OPTIONS]",
            List.of(
                "With a name, prints the stack's README, which lists its settings.",
                "To deploy a built-in stack, pass its name to pcctl stack deploy."),
            List.of(
                "pcctl stack catalogue",
                "pcctl stack catalogue core",
                "pcctl stack catalogue whoami --compose > whoami.yml",
                "pcctl stack deploy core"))
        .addPositional(CliOptions.positional(0, "0..1", "ENTRY", "Name of a built-in stack"))
        .addOption(CliOptions.flag("Print the compose file instead of the README", COMPOSE))
        .addOption(OutputFormat.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    String entry = args.matchedPositionalValue(0, "");
    if (!entry.isEmpty() || CliOptions.isSet(args, COMPOSE)) {
      String compose =
          new String(
              StackCatalogue.find(entry).orElseThrow(() -> notFound(entry)),
              StandardCharsets.UTF_8);
      SequencedMap<String, String> files = new LinkedHashMap<>();
      files.put("readme", StackCatalogue.readme(entry));
      files.put("compose", compose);
      if (format == OutputFormat.TABLE) {
        console.out().print(CliOptions.isSet(args, COMPOSE) ? compose : files.get("readme"));
      } else {
        new KeyValueOutput(files).print(console.out(), format);
      }
      return ExitCode.SUCCESS;
    }
    SequencedMap<String, String> descriptions = new LinkedHashMap<>();
    StackCatalogue.NAMES.forEach(name -> descriptions.put(name, StackCatalogue.description(name)));
    if (format == OutputFormat.TABLE) {
      table(descriptions).print(console.out());
      console.out().print("\nFor the settings of a stack, run: pcctl stack catalogue NAME\n");
    } else {
      new KeyValueOutput(descriptions).print(console.out(), format);
    }
    return ExitCode.SUCCESS;
  }

  private static CliException notFound(String name) {
    return CliException.invalidInput("no built-in stack is named \"" + name + "\"")
        .withHint("use one of: " + String.join(", ", StackCatalogue.NAMES));
  }

  private static TextTable table(SequencedMap<String, String> descriptions) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NAME", "DESCRIPTION"));
    descriptions.forEach((name, description) -> rows.add(List.of(name, description)));
    return new TextTable(rows);
  }
}
