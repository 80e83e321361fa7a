package org.personalcontainers.cli.context;

import java.util.List;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.client.ContextStore;
import org.personalcontainers.cli.client.EnrollmentClient;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.identity.CertificateRole;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl context add}. */
final class ContextAddCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl context add NAME https://MANAGER:7670 [OPTIONS]",
            List.of(
                "Prompts for the code from pcctl user add or pcctl user enroll, or reads it from"
                    + " standard input.",
                "The private key is generated locally and never leaves this machine.",
                "The enrollment code is not sent either; pcctl and the manager only prove to each"
                    + " other that they have it.",
                "With --dry-run, no manager is contacted and the code stays valid."),
            List.of("pcctl context add home https://pi1:7670"))
        .addPositional(CliOptions.positional(0, "1", "NAME", "Context name"))
        .addPositional(CliOptions.positional(1, "1", "URL", "URL of a manager"))
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    ContextStore contexts = ContextStore.of(console.environment());
    String name = args.matchedPositionalValue(0, "");
    String url = args.matchedPositionalValue(1, "");
    contexts.checkAvailable(name);
    ClusterContext.validateUrl(url);
    EnrollmentCode code = readCode(console);
    if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
      String directory = contexts.directory(name).toString();
      ContextMessages.of(
              name, url, "Would connect to " + url + " and store the credentials in " + directory)
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
    ClusterContext context = EnrollmentClient.enroll(contexts, name, url, code);
    activate(contexts, context, console).print(console.out(), OutputFormat.of(args));
    return ExitCode.SUCCESS;
  }

  /** Makes the context the current one, unless its role can only read metrics. */
  private static MessageOutput activate(
      ContextStore contexts, ClusterContext context, CliConsole console) {
    if (context.role() == CertificateRole.METRICS) {
      return ContextMessages.of(
          context,
          "To read the cluster's metrics, use the key and certificates in\n"
              + context.identityFile());
    }
    contexts.use(context);
    context.discoverManagers(console);
    return ContextMessages.switchedTo(context, console);
  }

  private static EnrollmentCode readCode(CliConsole console) {
    if (console.isTerminal()) {
      console.err().print("Enrollment code from pcctl user add: ");
      console.err().flush();
    }
    try {
      return EnrollmentCode.parse(console.readLine().orElse(""));
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(String.valueOf(invalid.getMessage()));
    }
  }
}
