package org.personalcontainers.cli.source;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.workload.SourceList;

/** Formats sources and their stacks. */
final class SourceTables {
  private SourceTables() {}

  static List<TextTable> of(List<SourceList.Source> all) {
    var sources = TextTable.builder("SOURCE", "URL", "BRANCH", "PATH", "COMMIT", "RIGHTS");
    var stacks = TextTable.builder("STACK", "SOURCE", "COMMIT", "STATUS");
    var keys = TextTable.builder("SOURCE", "DEPLOY KEY");
    for (SourceList.Source source : all) {
      String name = source.name().value();
      SourceList.Settings settings = source.settings();
      sources.add(
          name,
          settings.url().value(),
          settings.branch().orElse("(default)"),
          settings.path().orElse("."),
          source.status().commit().map(SourceList::shortCommit).orElse("-"),
          (settings.admin() ? "admin" : "deployer")
              + settings.allowed().stream()
                  .map(it -> ", " + it.kind().label() + "=" + it.name())
                  .collect(Collectors.joining()));
      source
          .status()
          .stacks()
          .forEach((stack, it) ->
              stacks.add(
                  stack,
                  name,
                  SourceList.shortCommit(it.commit()),
                  StateLabels.ofConstant(it.state().name())));
      source.publicKey().ifPresent(key -> keys.add(name, key));
    }
    return Stream.concat(
            Stream.of(sources.build()),
            Stream.of(stacks.build(), keys.build()).filter(table -> table.rows().size() > 1))
        .toList();
  }

  /** Returns each problem with its remedy on a second line. */
  static List<String> problems(SourceList.Source source) {
    List<String> lines = new ArrayList<>();
    source
        .status()
        .problem()
        .ifPresent(
            it -> lines.add("source " + source.name() + ": " + it.message() + "\n" + it.remedy()));
    source
        .status()
        .stacks()
        .forEach((name, stack) ->
            stack
                .problem()
                .ifPresent(
                    it -> lines.add("stack " + name + ": " + it.message() + "\n" + it.remedy())));
    return lines;
  }
}
