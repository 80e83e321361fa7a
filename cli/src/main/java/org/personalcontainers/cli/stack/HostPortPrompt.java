package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NetworkAttachments;

/**
 * Prompts for the port of a {@code --domain} on the host's network, where a file lists no ports.
 */
final class HostPortPrompt {
  private HostPortPrompt() {}

  /** Returns the values with complete routes. Any other mistake is left to the validation. */
  static VariableValues complete(
      ComposeInput compose, VariableValues values, VariableValues stored, Invocation cli) {
    String routes = values.find(VariableName.DOMAINS).map(VariableValue::reveal).orElse("");
    if (routes.isEmpty()
        || !cli.console().isTerminal()
        || cli.isSet(CliOptions.YES)
        || parse(compose, VariableValues.merge(values, stored)).isPresent()) {
      return values;
    }
    List<String> onHost =
        parse(compose, VariableValues.merge(domains(""), values, stored)).stream()
            .flatMap(file ->
                file.services().values().stream()
                    .filter(it -> NetworkAttachments.sharedNetworks(file, it).contains("host")))
            .map(service -> service.name().value())
            .toList();
    String completed =
        Stream.of(routes.split(",", -1))
            .map(route -> withPort(route, onHost, cli.console()))
            .collect(Collectors.joining(","));
    return VariableValues.merge(domains(completed), values);
  }

  private static String withPort(String route, List<String> onHost, CliConsole console) {
    String[] parts = route.split("=", 2);
    String service = parts.length > 1 ? parts[1] : String.join(",", onHost);
    if (!onHost.contains(service)) {
      return route;
    }
    return new SettingPrompts(console)
        .promptVisible("Port on which service " + service + " answers for " + parts[0])
        .map(port -> parts[0] + "=" + service + ":" + port.strip())
        .orElse(route);
  }

  private static VariableValues domains(String routes) {
    return VariableValues.plain(Map.of(VariableName.DOMAINS.value(), routes));
  }

  private static Optional<ComposeFile> parse(ComposeInput compose, VariableValues values) {
    return ComposeYaml.parse(compose.label(), compose.bytes(), values)
            instanceof ComposeParseResult.Parsed(var file, _)
        ? Optional.of(file)
        : Optional.empty();
  }
}
