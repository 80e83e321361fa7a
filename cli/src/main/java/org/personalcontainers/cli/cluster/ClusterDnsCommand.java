package org.personalcontainers.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.DynamicDnsStatus;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.spec.IpAddress;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster dns}. */
final class ClusterDnsCommand implements ApiGetCommand<DynamicDnsStatus> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl cluster dns [--output FORMAT]",
        List.of(
            "Dynamic DNS keeps the domains at the public address. To turn it on, add ingress.dynamic_dns",
            "to cluster.yml. The exit code is 1 if the last update failed."),
        List.of("pcctl cluster dns"));
  }

  @Override
  public ApiCall<NoBody, DynamicDnsStatus> request(ParseResult args) {
    return ApiEndpoints.GET_DYNAMIC_DNS.call();
  }

  @Override
  public ExitCode exitCode(DynamicDnsStatus status) {
    return status.errors().isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILURE;
  }

  @Override
  public List<TextTable> tables(DynamicDnsStatus status) {
    if (status.equals(DynamicDnsStatus.OFF)) {
      return List.of(
          new TextTable(
              List.of(
                  List.of(
                      "Dynamic DNS is not running. To turn it on, add ingress.dynamic_dns to cluster.yml."))));
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Public address", status.address().map(IpAddress::value).orElse("unknown")));
    status
        .names()
        .forEach(
            (name, state) ->
                rows.add(
                    List.of(
                        name.value(),
                        switch (state) {
                          case CURRENT -> "up to date";
                          case ALIAS -> "not changed: it is a CNAME";
                          case NOT_OWNED ->
                              "not changed: to hand it over, add it to ingress.dynamic_dns.adopt";
                        })));
    status.errors().forEach(error -> rows.add(List.of("Error", error)));
    return List.of(new TextTable(rows));
  }
}
