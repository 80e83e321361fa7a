package org.personalcontainers.cli.cert;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;

/** The {@code pcctl cert} command group. */
public final class CertCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("ls", "List certificates and their order status", new CertListCommand()),
        new Subcommand<>("renew", "Order a certificate now", new CertRenewCommand()));
  }
}
