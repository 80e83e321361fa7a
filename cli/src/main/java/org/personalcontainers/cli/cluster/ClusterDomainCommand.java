package org.personalcontainers.cli.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.SetDomainRequest;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.spec.DynamicDnsSpec.Address;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.TsigAlgorithm;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.TsigKeyName;

/** The {@code pcctl cluster domain} command. In a terminal, it prompts for what is missing. */
record ClusterDomainCommand(Invocation cli, DomainName domain, ClusterSpec spec) {
  private static final String PROVIDER = "--provider";
  private static final String ZONE = "--zone";
  private static final String SERVER = "--server";
  private static final String KEY = "--key";
  private static final String TOKEN_STDIN = "--token-stdin";
  private static final String EMAIL = "--email";
  private static final String VIP = "--vip";
  private static final String ADDRESS = "--address";
  private static final String OVERWRITE = "--overwrite";

  static CliCommand command() {
    return CliCommand.change("pcctl cluster domain DOMAIN [OPTIONS]")
        .description(
            """
            Stores the DNS provider's token, orders a wildcard certificate, points the DNS records
            to the cluster, and deploys the ingress. No port needs to be open. A free name at
            duckdns.org needs no --provider. For another domain without --provider, you create the
            records and forward port 80 yourself.
            """)
        .examples(
            "pcctl cluster domain myhome.duckdns.org",
            "pcctl cluster domain myhome.duckdns.org --address public",
            "pcctl cluster domain home.example.org --provider cloudflare")
        .argument("DOMAIN", "The domain below which apps get their host names")
        .option("NAME", "DNS provider: cloudflare, digitalocean or rfc2136", PROVIDER)
        .option("DOMAIN", "The provider's zone (default: the last two labels)", ZONE)
        .option("ADDRESS", "For rfc2136: the name server", SERVER)
        .option("NAME", "For rfc2136: the name of the hmac-sha256 key", KEY)
        .flag("Read the token or key from standard input", TOKEN_STDIN)
        .option("ADDRESS", "Email address for Let's Encrypt, whose terms you accept", EMAIL)
        .option("ADDRESS", "Floating address; a cluster of one node needs none", VIP)
        .option(
            "KIND", "Address of the records: lan (default), or public for the router's", ADDRESS)
        .flag("With --yes, also change DNS records that the cluster did not create", OVERWRITE)
        .runs(ClusterDomainCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    DomainName domain = CliOptions.parse(cli.argument(0).toLowerCase(Locale.ROOT), DomainName::new);
    if (!(ClusterYaml.parse("cluster.yml", cli.send(ControlApi.GET_SPEC).yaml())
        instanceof ClusterSpecResult.Valid(var spec, _))) {
      throw CliException.failed(
          "this version of pcctl cannot read cluster.yml\nRun the command on a manager node.");
    }
    SetDomainRequest request = new ClusterDomainCommand(cli, domain, spec).request();
    ExitCode code = new SpecChangeFlow(cli).execute(ClusterApi.SET_DOMAIN.call(request));
    if (code == ExitCode.SUCCESS && cli.printsTables() && !cli.isDryRun()) {
      cli.out()
          .print(
              """
              Apps can now use host names such as app.%s.
              To see the certificates and the DNS records, run: pcctl cert ls; pcctl cluster dns
              """
                  .formatted(domain));
    }
    return code;
  }

  private SetDomainRequest request() {
    IngressSpec ingress = spec.ingress();
    Optional<DnsProvider> provider = cli.option(PROVIDER).map(this::provider);
    Optional<Address> address = cli.option(ADDRESS).map(ClusterDomainCommand::address);
    boolean hasZone = ingress.dns().flatMap(dns -> dns.zoneOf(domain)).isPresent();
    boolean needsToken =
        provider.isPresent() || (!hasZone && DnsProvider.DuckDns.zoneOf(domain).isPresent());
    Optional<DnsCredential> credential = credential(needsToken);
    Optional<EmailAddress> email =
        value(
            EMAIL, EmailAddress::new, ingress.email().isEmpty(), "Email address for Let's Encrypt");
    Optional<IpAddress> vip =
        value(
            VIP,
            IpAddress::new,
            ingress.vip().isEmpty() && spec.nodes().size() > 1,
            "Floating address (a free address of the LAN, outside the router's DHCP range)");
    return new SetDomainRequest(
        domain,
        provider,
        cli.option(ZONE).map(text -> CliOptions.parse(text, DomainName::new)),
        credential,
        email,
        vip,
        address,
        // Otherwise the user confirms a plan that lists these records.
        cli.isSet(OVERWRITE) || !cli.isSet(CliOptions.YES));
  }

  private DnsProvider provider(String name) {
    return switch (name) {
      case "cloudflare" -> new DnsProvider.Cloudflare();
      case "digitalocean" -> new DnsProvider.DigitalOcean();
      case "duckdns" -> new DnsProvider.DuckDns();
      case "rfc2136" ->
          new DnsProvider.Rfc2136(
              CliOptions.parse(forRfc2136(SERVER), IpAddress::new),
              CliOptions.parse(forRfc2136(KEY), TsigKeyName::new),
              TsigAlgorithm.HMAC_SHA256);
      default ->
          throw CliException.invalidInput(
              "unknown provider \""
                  + name
                  + "\"\nUse cloudflare, digitalocean, duckdns or rfc2136.");
    };
  }

  private String forRfc2136(String option) {
    return cli.option(option)
        .orElseThrow(() -> CliException.invalidInput("--provider rfc2136 requires " + option));
  }

  private static Address address(String kind) {
    return switch (kind) {
      case "lan" -> Address.LAN;
      case "public" -> Address.PUBLIC;
      default ->
          throw CliException.invalidInput("invalid --address \"" + kind + "\"\nUse lan or public.");
    };
  }

  private Optional<DnsCredential> credential(boolean isNeeded) {
    if (!isNeeded && !cli.isSet(TOKEN_STDIN)) {
      return Optional.empty();
    }
    if (!cli.isSet(TOKEN_STDIN) && !cli.console().isTerminal()) {
      throw CliException.invalidInput(
          "the DNS provider's token is missing\nPipe it to the command, and add " + TOKEN_STDIN);
    }
    String text =
        cli.isSet(TOKEN_STDIN)
            ? PasswordPrompt.readStdin(cli.console())
            : PasswordPrompt.read("Token of the DNS provider (input is hidden): ", cli.console());
    try {
      return Optional.of(new DnsCredential(text));
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput("invalid token: " + invalid.getMessage());
    }
  }

  /** Returns the option's value. If there is none, prompts until the input is valid or empty. */
  private <T> Optional<T> value(
      String option, Function<String, T> type, boolean isMissing, String prompt) {
    if (cli.isSet(option)
        || !isMissing
        || !cli.console().isTerminal()
        || cli.isSet(CliOptions.YES)) {
      return cli.option(option).map(text -> CliOptions.parse(text, type));
    }
    while (true) {
      cli.err().print(prompt + ": ");
      cli.err().flush();
      try {
        return cli.console().readLine().map(String::strip).filter(it -> !it.isEmpty()).map(type);
      } catch (IllegalArgumentException invalid) {
        cli.console().error(String.valueOf(invalid.getMessage()));
      }
    }
  }
}
