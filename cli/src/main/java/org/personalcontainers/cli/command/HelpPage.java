package org.personalcontainers.cli.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Builds the help page of a command: description, options, examples and exit codes. */
public final class HelpPage {
  private static final int MAX_LINE = 79;

  private HelpPage() {}

  /** Returns a spec with only the help option. The command adds its own options. */
  public static CommandSpec of(String synopsis, List<String> description, List<String> examples) {
    CommandSpec spec = CommandSpec.create();
    spec.usageMessage()
        .customSynopsis(synopsis)
        .description(descriptionLines(description))
        .parameterListHeading("%nArguments:%n")
        .optionListHeading("%nOptions:%n")
        .exitCodeListHeading("%nExit codes:%n")
        .exitCodeList(exitCodes())
        .footerHeading("%nExamples:%n")
        .footer(examples.stream().map(example -> "  " + escape(example)).toArray(String[]::new));
    return spec.addOption(help());
  }

  /** Returns the complete spec of a command. Its description starts with the summary. */
  public static CommandSpec withSummary(String name, String summary, CliCommand command) {
    CommandSpec spec = command.spec().name(name);
    List<String> lines = new ArrayList<>(List.of("", escape(summary) + "."));
    lines.addAll(List.of(spec.usageMessage().description()));
    spec.usageMessage().description(lines.toArray(String[]::new));
    return spec;
  }

  /** Joins the sentences into paragraphs. An empty string starts a new paragraph. */
  private static String[] descriptionLines(List<String> sentences) {
    List<String> lines = new ArrayList<>();
    if (!sentences.isEmpty()) {
      for (String paragraph : String.join("\n", sentences).split("\n\n", -1)) {
        lines.add("");
        lines.addAll(wrap(paragraph));
      }
    }
    return lines.stream().map(HelpPage::escape).toArray(String[]::new);
  }

  /** Breaks only between words. Picocli would also break inside a name such as cluster.yml. */
  private static List<String> wrap(String paragraph) {
    List<String> lines = new ArrayList<>();
    for (String word : paragraph.split("\\s+", -1)) {
      boolean fits = !lines.isEmpty() && lines.getLast().length() + 1 + word.length() <= MAX_LINE;
      lines.add(fits ? lines.removeLast() + " " + word : word);
    }
    return lines;
  }

  /** Picocli treats each line as a format string. */
  private static String escape(String line) {
    return line.replace("%", "%%");
  }

  private static Map<String, String> exitCodes() {
    Map<String, String> lines = new LinkedHashMap<>();
    for (ExitCode code : ExitCode.values()) {
      lines.put(" " + code.number(), code.description());
    }
    return lines;
  }

  private static OptionSpec help() {
    return OptionSpec.builder("-h", "--help")
        .usageHelp(true)
        .type(boolean.class)
        .arity("0")
        .description("Show help")
        .build();
  }
}
