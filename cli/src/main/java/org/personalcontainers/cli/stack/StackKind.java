package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.output.StateLabels;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The command group of a command that works the same for stacks and apps. */
public enum StackKind {
  STACK("stack", "blog"),
  APP("app", "podinfo");

  private final String group;
  private final String exampleName;

  StackKind(String group, String exampleName) {
    this.group = group;
    this.exampleName = exampleName;
  }

  String group() {
    return group;
  }

  /** Returns a line such as "pcctl app stop APP [OPTIONS]". */
  String synopsis(String command, String rest) {
    return "pcctl " + group + " " + command + " " + name() + " " + rest;
  }

  /** Returns a line such as "pcctl app stop podinfo" for each list of further arguments. */
  List<String> examples(String command, String... rests) {
    return Stream.of(rests)
        .map(rest -> String.join(" ", "pcctl", group, command, exampleName, rest).strip())
        .toList();
  }

  PositionalParamSpec argument() {
    return CliOptions.positional(0, "1", name(), StateLabels.of(group) + " name");
  }
}
