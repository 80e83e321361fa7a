package org.personalcontainers.cli.cert;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.cert.CertificateDomain;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cert renew}. */
final class CertRenewCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl cert renew NAME [--dry-run] [--output FORMAT]",
            List.of(
                "Certificates are renewed automatically after two thirds of their lifetime.",
                "ACME servers have rate limits: Let's Encrypt issues five certificates per name per"
                    + " week."),
            List.of("pcctl cert ls", "pcctl cert renew blog.example.org"))
        .addPositional(CliOptions.positional(0, "1", "NAME", "Certificate name"))
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    CertificateDomain name = name(args.matchedPositionalValue(0, ""));
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);

    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      client.send(
          ApiEndpoints.RENEW_CERTIFICATE
              .with(ApiParameters.DOMAIN, name)
              .with(ApiParameters.DRY_RUN, dryRun));
    }
    String result =
        dryRun
            ? " would be ordered."
            : " has been ordered. To check its status, run: pcctl cert ls";
    String message = "A certificate for " + name + result;
    MessageOutput.of("certificate", name.value(), message).print(console.out(), format);
    return ExitCode.SUCCESS;
  }

  private static CertificateDomain name(String text) {
    try {
      return new CertificateDomain(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(
          invalid.getMessage() + "\nTo list certificates, run: pcctl cert ls");
    }
  }
}
