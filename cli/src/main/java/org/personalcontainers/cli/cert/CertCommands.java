package org.personalcontainers.cli.cert;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.CertificateList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.cert.CertificateDomain;

/** The {@code pcctl cert} command group. */
public final class CertCommands {
  private static final String NO_EMAIL =
      "no certificates are ordered because ingress.email is not set in cluster.yml; to set it, run:"
          + " pcctl cluster edit";
  private static final String NONE = "-";

  private CertCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("ls", "List certificates and their order status", CertCommands::listCommand)
        .add("renew", "Order a certificate now", CertCommands::renewCommand);
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl cert ls [--output FORMAT]")
        .description(
            """
            A certificate is ordered for each domain in the labels of deployed services, provided
            that ingress.email is set in cluster.yml. A wildcard in ingress.wildcards covers all of
            its direct subdomains.
            """)
        .examples("pcctl cert ls", "pcctl cert ls --output json")
        .runs(CertCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    CertificateList response = cli.send(WorkloadApi.LIST_CERTIFICATES);
    var rows = TextTable.builder("NAME", "STATUS", "EXPIRES", "INSTALLED", "NEXT ORDER", "MESSAGE");
    response.certificates().forEach(certificate -> rows.add(listRow(certificate)));
    List<TextTable> tables = new ArrayList<>(List.of(rows.build()));
    if (!response.emailConfigured()) {
      tables.add(TextTable.ofRow(NO_EMAIL));
    }
    return cli.print(response, tables);
  }

  private static List<String> listRow(CertificateList.Item certificate) {
    Optional<CertificateList.IssuedCertificate> issued = certificate.issued();
    return List.of(
        certificate.name().value(),
        StateLabels.ofConstant(certificate.state().name()),
        issued
            .map(CertificateList.IssuedCertificate::expires)
            .map(CertCommands::formatTime)
            .orElse(NONE),
        issued.map(CertCommands::formatInstalled).orElse(NONE),
        certificate.next().map(CertCommands::formatTime).orElse(NONE),
        certificate.problem().isEmpty() ? NONE : certificate.problem());
  }

  private static String formatTime(Instant time) {
    return time.truncatedTo(ChronoUnit.MINUTES).toString().replaceFirst(":00Z$", "Z");
  }

  private static String formatInstalled(CertificateList.IssuedCertificate issued) {
    int total = issued.installed().size() + issued.missing().size();
    return issued.installed().size() + "/" + total;
  }

  private static CliCommand renewCommand() {
    return CliCommand.of("pcctl cert renew NAME [--dry-run] [--output FORMAT]")
        .description(
            """
            Certificates are renewed automatically after two thirds of their lifetime. ACME servers
            have rate limits: Let's Encrypt issues five certificates per name per week.
            """)
        .examples("pcctl cert ls", "pcctl cert renew blog.example.org")
        .argument("NAME", "Certificate name")
        .add(CliOptions.dryRun(), OutputFormat.option(), EndpointResolver.option())
        .runs(CertCommands::renew);
  }

  private static ExitCode renew(Invocation cli) {
    CertificateDomain name = name(cli.argument(0));
    boolean dryRun = cli.isDryRun();

    cli.send(
        WorkloadApi.RENEW_CERTIFICATE
            .with(ApiParameters.DOMAIN, name)
            .with(ApiParameters.DRY_RUN, dryRun));
    String result =
        dryRun
            ? " would be ordered."
            : " has been ordered. To check its status, run: pcctl cert ls";
    String message = "A certificate for " + name + result;
    return cli.printMessage("certificate", name.value(), message);
  }

  private static CertificateDomain name(String text) {
    return CliOptions.parse(
        text, CertificateDomain::new, "To list certificates, run: pcctl cert ls");
  }
}
