package org.personalcontainers.cli.cert;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.CertificateList;
import org.personalcontainers.core.api.NoBody;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cert ls}. */
final class CertListCommand implements ApiGetCommand<CertificateList> {
  private static final String NO_EMAIL =
      "no certificates are ordered because ingress.email is not set in cluster.yml; to set it, run:"
          + " pcctl cluster edit";
  private static final String NONE = "-";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl cert ls [--output FORMAT]",
        List.of(
            "A certificate is ordered for each domain in the labels of deployed services,",
            "provided that ingress.email is set in cluster.yml.",
            "A wildcard in ingress.wildcards covers all of its direct subdomains."),
        List.of("pcctl cert ls", "pcctl cert ls --output json"));
  }

  @Override
  public ApiCall<NoBody, CertificateList> request(ParseResult args) {
    return ApiEndpoints.LIST_CERTIFICATES.call();
  }

  @Override
  public List<TextTable> tables(CertificateList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NAME", "STATUS", "EXPIRES", "INSTALLED", "NEXT ORDER", "MESSAGE"));
    response.certificates().forEach(certificate -> rows.add(row(certificate)));
    List<TextTable> tables = new ArrayList<>(List.of(new TextTable(rows)));
    if (!response.emailConfigured()) {
      tables.add(new TextTable(List.of(List.of(NO_EMAIL))));
    }
    return tables;
  }

  private static List<String> row(CertificateList.Item certificate) {
    Optional<CertificateList.IssuedCertificate> issued = certificate.issued();
    return List.of(
        certificate.name().value(),
        StateLabels.ofConstant(certificate.state().name()),
        issued
            .map(CertificateList.IssuedCertificate::expires)
            .map(CertListCommand::formatTime)
            .orElse(NONE),
        issued.map(CertListCommand::formatInstalled).orElse(NONE),
        certificate.next().map(CertListCommand::formatTime).orElse(NONE),
        certificate.problem().isEmpty() ? NONE : certificate.problem());
  }

  private static String formatTime(Instant time) {
    return time.truncatedTo(ChronoUnit.MINUTES).toString().replaceFirst(":00Z$", "Z");
  }

  private static String formatInstalled(CertificateList.IssuedCertificate issued) {
    int total = issued.installed().size() + issued.missing().size();
    return issued.installed().size() + "/" + total;
  }
}
