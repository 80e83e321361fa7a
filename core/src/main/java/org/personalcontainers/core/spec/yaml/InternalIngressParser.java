package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import org.personalcontainers.core.spec.IngressSpec.Challenge;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.spec.tree.YamlScalars;

/** Parses the {@code ingress.internal} section. */
final class InternalIngressParser {
  static final SpecSection<InternalIngress> KEYS = new SpecSection<>();

  private static final SpecKey<Subnet> ADDRESS =
      KEYS.key(
              "address",
              ScalarTypes.custom("192.168.1.11", InternalIngress::parseAddresses)
                  .printedAs(addresses -> YamlScalars.format(InternalIngress.format(addresses))),
              InternalIngress::addresses)
          .required();

  private static final SpecKey<Integer> PORT =
      KEYS.key(
              "port",
              ScalarTypes.custom("8443", InternalIngressParser::port).printedAs(String::valueOf),
              InternalIngress::port)
          .orDefault(InternalIngress.CONTAINER_PORT, "the public ingress uses 443");

  private static final SpecKey<Challenge> CHALLENGE =
      KEYS.key("challenge", ScalarTypes.oneOf(Challenge.values()), InternalIngress::challenge)
          .orDefault(Challenge.DNS, "internal names need no public address");

  private InternalIngressParser() {}

  static Optional<InternalIngress> parse(MappingReader fields) {
    Optional<Subnet> addresses = fields.read(ADDRESS);
    Optional<Integer> port = fields.read(PORT);
    Optional<Challenge> challenge = fields.read(CHALLENGE);
    return addresses.isPresent() && port.isPresent() && challenge.isPresent()
        ? Optional.of(new InternalIngress(addresses.get(), port.get(), challenge.get()))
        : Optional.empty();
  }

  private static int port(String text) {
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw new InvalidValueException(
          "invalid port " + InvalidValueException.quoted(text), "use a port from 1 to 65535");
    }
    return InternalIngress.checkPort(Integer.parseInt(text));
  }
}
