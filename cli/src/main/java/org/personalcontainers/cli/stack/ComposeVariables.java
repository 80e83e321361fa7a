package org.personalcontainers.cli.stack;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.ingress.AccessChange;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;

/** Collects the values of compose variables from the command line and from env files. */
public final class ComposeVariables {
  private static final String DEFAULT_ENV_FILE = ".env";
  private static final String[] NONE = {};

  private ComposeVariables() {}

  /**
   * Later options override earlier ones, and all options override the .env file. Of the shell's
   * variables, only COMPOSE_PROFILES is read.
   */
  public static VariableValues resolve(Invocation cli, ComposeInput compose) {
    List<VariableValues> layers = new ArrayList<>();
    layers.add(profiles(String.join(",", cli.option(VariableOptions.PROFILE, NONE))));
    layers.add(domains(cli.option(VariableOptions.DOMAIN, NONE)));
    layers.add(
        AccessOptions.read(
                cli,
                AccessOptions.choice(
                    cli, VariableOptions.AUTH, AccessChange.CLUSTER, AccessChange.NONE))
            .toValues());
    layers.add(storage(cli.option(VariableOptions.STORAGE, NONE)));
    layers.add(parseAssignments(cli.option(VariableOptions.SET, NONE)));
    layers.add(
        profiles(cli.console().environment().variable(VariableName.PROFILES.value()).orElse("")));
    for (String file : List.of(cli.option(VariableOptions.FILE, NONE)).reversed()) {
      layers.add(EnvFileLoader.read(file, merge(layers)));
    }
    compose
        .directory()
        .map(directory -> directory.resolve(DEFAULT_ENV_FILE))
        .filter(Files::exists)
        .ifPresent(envFile -> layers.add(EnvFileLoader.read(envFile.toString(), merge(layers))));
    layers.add(compose.defaults());
    return merge(layers);
  }

  private static VariableValues domains(String... routes) {
    String text = String.join(",", routes);
    return text.isEmpty()
        ? VariableValues.NONE
        : VariableValues.plain(
            Map.of(VariableName.DOMAINS.value(), text.equals("none") ? "" : text));
  }

  private static VariableValues storage(String... choices) {
    String text =
        Stream.of(choices)
            .map(it -> it.contains("=") ? it : it + "=auto")
            .collect(Collectors.joining(","));
    return CliOptions.parse(
        text,
        it ->
            StorageChoices.of(VariableValues.plain(Map.of(VariableName.STORAGE.value(), it)))
                .toValues());
  }

  private static VariableValues profiles(String names) {
    return names.isEmpty()
        ? VariableValues.NONE
        : VariableValues.plain(Map.of(VariableName.PROFILES.value(), names));
  }

  private static VariableValues merge(List<VariableValues> layers) {
    return VariableValues.merge(layers.toArray(VariableValues[]::new));
  }

  private static VariableValues parseAssignments(String... assignments) {
    SortedMap<VariableName, VariableValue> values = new TreeMap<>();
    for (String assignment : assignments) {
      int separator = assignment.indexOf('=');
      if (separator < 1) {
        throw CliException.invalidInput(
            "invalid value for "
                + VariableOptions.SET
                + ": \""
                + assignment
                + "\": expected NAME=VALUE");
      }
      VariableName name = parseName(assignment.substring(0, separator));
      String text = assignment.substring(separator + 1);
      values.put(name, name.toValue(text));
    }
    return new VariableValues(values);
  }

  private static VariableName parseName(String text) {
    try {
      return new VariableName(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(VariableOptions.SET + ": " + invalid.getMessage());
    }
  }
}
