package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.spec.DnsProvider;

/** Creates the zone client for a DNS provider. */
public final class WritableZoneFactory {
  private WritableZoneFactory() {}

  public static WritableZone of(SolverConfig.Dns config) throws IOException {
    return switch (config.provider()) {
      case DnsProvider.Cloudflare _ -> new CloudflareZone(config.zone(), config.credential());
      case DnsProvider.DigitalOcean _ -> new DigitalOceanZone(config.zone(), config.credential());
      case DnsProvider.DuckDns _ -> new DuckDnsZone(config.zone(), config.credential());
      case DnsProvider.Rfc2136(var server, var key, var algorithm) ->
          new Rfc2136Zone(
              config.zone(),
              new InetSocketAddress(
                  InetAddress.ofLiteral(server.value()), AuthoritativeServers.PORT),
              algorithm.algorithmName(),
              key.value(),
              config.credential());
    };
  }
}
