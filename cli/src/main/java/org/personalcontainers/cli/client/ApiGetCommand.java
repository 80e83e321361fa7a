package org.personalcontainers.cli.client;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** A command that sends one GET request and prints the response. */
public interface ApiGetCommand<T> extends CliCommand {
  ApiCall<NoBody, T> request(ParseResult args);

  List<TextTable> tables(T response);

  default T send(ApiClient client, ApiCall<NoBody, T> request) {
    return client.send(request);
  }

  default ExitCode exitCode(T response) {
    return ExitCode.SUCCESS;
  }

  @Override
  default ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      ApiCall<NoBody, T> request = request(args);
      T response = send(client, request);
      new ResponseOutput<>(
              JsonCodec.large(request.endpoint().responseType()), response, tables(response))
          .print(console.out(), format);
      return exitCode(response);
    }
  }

  /** Returns a help page with the options that all query commands share. */
  static CommandSpec helpPage(String synopsis, List<String> description, List<String> examples) {
    return HelpPage.of(synopsis, description, examples)
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }
}
