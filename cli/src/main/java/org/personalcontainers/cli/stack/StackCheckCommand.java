package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliMessageFormatter;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.DeployStackRequest;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack check}. */
final class StackCheckCommand implements CliCommand {
  @Override
  public String name() {
    return "check";
  }

  @Override
  public String summary() {
    return "Validate a compose file";
  }

  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        HelpPage.of(
            this,
            "pcctl stack check FILE|DIRECTORY|STACK|URL|- [OPTIONS]",
            List.of(
                "Lists errors and unsupported keys without contacting a cluster. Exits with 0 if"
                    + " the file is valid."),
            List.of(
                "pcctl stack check blog.yml", "pcctl stack check . --set DOMAIN=blog.example.org"));
    return VariableOptions.addTo(spec)
        .addOption(OutputFormat.option())
        .addPositional(
            CliOptions.positional(
                0,
                "1",
                "FILE",
                "Compose file, directory, https:// URL, built-in stack, or - for standard input"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    ComposeInput compose = ComposeInput.of(args.matchedPositionalValue(0, ""), console.in());
    ValidatedStack stack = ValidatedStack.of(compose, ComposeVariables.resolve(args, compose));
    String message = describe(stack, stack.toRequest(console));
    stack.notices().stream().map(CliMessageFormatter::describe).forEach(console::warn);
    MessageOutput.of("file", compose.label(), message).print(console.out(), format);
    return ExitCode.SUCCESS;
  }

  private static String describe(ValidatedStack stack, DeployStackRequest request) {
    int fileCount = request.files().size();
    return "%s is valid: %s%s"
        .formatted(
            stack.compose().label(),
            count(stack.file().services().size(), "service"),
            fileCount == 0 ? "" : ", " + count(fileCount, "file") + " referenced");
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
