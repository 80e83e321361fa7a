package org.personalcontainers.cli.node;

import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ApplySpecResult;
import org.personalcontainers.core.spec.NodeName;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** Shared code of the commands that change one node's entry in cluster.yml. */
final class NodeChangeRunner {
  private NodeChangeRunner() {}

  static PositionalParamSpec nodeArgument() {
    return CliOptions.positional(0, "1", "NODE", "Node name");
  }

  /** Returns a call for the node that the first argument names. */
  static <Q, R> ApiCall<Q, R> call(ApiEndpoint<Q, R> endpoint, ParseResult args) {
    return endpoint.with(ApiParameters.NODE, name(args.matchedPositionalValue(0, "")));
  }

  static NodeName name(String name) {
    try {
      return new NodeName(name);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(invalid.getMessage() + "\nTo list nodes, run: pcctl node ls");
    }
  }

  static ExitCode execute(
      ApiCall<?, ApplySpecResult> request, ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return new SpecChangeFlow(client, args, console).execute(request);
    }
  }
}
