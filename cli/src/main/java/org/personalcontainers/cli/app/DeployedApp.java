package org.personalcontainers.cli.app;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.core.api.StackSource;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.spec.DomainName;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.ParseResult;

/**
 * The deployed stack with an app's name.
 *
 * @param file the name of its compose file; empty if there is no such stack
 * @param app includes a scale or an automatic image update; empty if there is no such stack, or if
 *     it was deployed from a compose file
 */
record DeployedApp(StackName name, String file, Optional<AppSpec> app) {
  static DeployedApp none(StackName name) {
    return new DeployedApp(name, "", Optional.empty());
  }

  static DeployedApp fetch(StackName name, ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      StackSource source = StackChangeFlow.fetchSource(client, name);
      return new DeployedApp(
          name,
          source.file(),
          source.file().startsWith(AppComposeFile.FILE_PREFIX)
              ? AppComposeFile.parse(name, source.text()).map(app -> app.with(source.overrides()))
              : Optional.empty());
    }
  }

  /** Returns the app, or fails if there is none. */
  AppSpec require() {
    return app.orElseThrow(
        () ->
            CliException.invalidInput(
                file.isEmpty()
                    ? "no such app: " + name + "\nTo list apps, run: pcctl app ls"
                    : "stack "
                        + name
                        + " is not an app: it was deployed from "
                        + file
                        + "\nEdit that file, then run: pcctl stack deploy "
                        + file));
  }

  List<BasicAuthLogin> logins() {
    return app.map(AppSpec::logins).orElse(List.of());
  }

  /** Returns a line to append to a message, or nothing if the app does not exist. */
  String updateHint() {
    return app.isPresent()
        ? "\nTo change some options and keep the others, run: pcctl app update " + name + " OPTIONS"
        : "";
  }

  /**
   * Fails if the deployment would overwrite a stack or drop a domain or volume. The name defaults
   * to the image name, so it can collide by accident.
   */
  void checkNothingLost(List<String> retained) {
    if (!file.isEmpty() && app.isEmpty()) {
      throw CliException.invalidInput(
          "stack "
              + name
              + " already exists and is not an app\n"
              + "Use --name NAME to choose another name, or --name "
              + name
              + " to replace that stack.");
    }
    Stream<String> existing =
        Stream.concat(
            app.stream().flatMap(current -> current.mounts().stream()).map(AppSpec.Mount::source),
            app.flatMap(AppSpec::web).stream()
                .flatMap(web -> web.domains().stream())
                .map(DomainName::value));
    String lost =
        existing.filter(entry -> !retained.contains(entry)).collect(Collectors.joining(", "));
    if (!lost.isEmpty()) {
      throw CliException.invalidInput(
          "app "
              + name
              + " already exists, and this deployment would remove these domains or mounts from it:"
              + " "
              + lost
              + "\nUse --name NAME to deploy a second app, or --name "
              + name
              + " to change the existing one."
              + updateHint());
    }
  }
}
