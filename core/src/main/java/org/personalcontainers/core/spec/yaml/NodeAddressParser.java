package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.spec.InvalidValueException.quoted;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.spec.tree.YamlScalars;

/** Parses a node's address, which must be reachable from the other nodes. */
final class NodeAddressParser {
  private static final Pattern PADDED = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");

  /** Matches 192.168.1.11:7670, [fd00::11] and [fd00::11]:7670. */
  private static final Pattern WITH_PORT =
      Pattern.compile("(?=.{1,60}$)\\[?([0-9a-fA-F.]+|(?<=\\[)[0-9a-fA-F.:]+)\\]?(?::[0-9]+)?");

  private static final Pattern HOST_NAME =
      Pattern.compile("(?=.*[A-Za-z])[A-Za-z0-9]([A-Za-z0-9.-]{0,250}[A-Za-z0-9])?\\.?");

  private static final List<Range> UNREACHABLE =
      List.of(
          new Range("127.0.0.0/8", "is a loopback address"),
          new Range("::1/128", "is a loopback address"),
          new Range("0.0.0.0/8", "is not a host address"),
          new Range("::/128", "is not a host address"),
          new Range(
              "169.254.0.0/16",
              "is a link-local address, which a machine assigns itself when DHCP fails"),
          new Range("fe80::/10", "is a link-local address, which is only valid with an interface"),
          new Range("224.0.0.0/3", "is not a host address"),
          new Range("ff00::/8", "is a multicast address"));

  /** Limits how often the user has to wait for an unresponsive name server. */
  private static final int MAX_LOOKUPS = 8;

  private final HostNameResolver resolver;
  private int lookups;

  NodeAddressParser(HostNameResolver resolver) {
    this.resolver = resolver;
  }

  ScalarType<IpAddress> parser() {
    return ScalarTypes.custom("192.168.1.11", this::parse);
  }

  static boolean isAddress(String text) {
    try {
      new IpAddress(text);
      return true;
    } catch (InvalidValueException invalid) {
      return false;
    }
  }

  private IpAddress parse(String text) {
    if (!isAddress(text)) {
      throw invalid(text);
    }
    IpAddress address = new IpAddress(text);
    unreachable(address)
        .ifPresent(
            range -> {
              throw new InvalidValueException(
                  address + " " + range.reason(),
                  "use the address at which the other nodes reach this node");
            });
    return address;
  }

  private static Optional<Range> unreachable(IpAddress address) {
    return UNREACHABLE.stream().filter(range -> range.contains(address)).findFirst();
  }

  private InvalidValueException invalid(String text) {
    Matcher withPort = WITH_PORT.matcher(text);
    if (withPort.matches() && isAddress(withPort.group(1))) {
      return new InvalidValueException(
          quoted(text) + " must not include a port or brackets",
          "use " + YamlScalars.format(withPort.group(1)));
    }
    int slash = text.indexOf('/');
    if (slash > 0 && isAddress(text.substring(0, slash))) {
      return new InvalidValueException(
          quoted(text) + " must not include a prefix length", "use " + text.substring(0, slash));
    }
    if (PADDED.matcher(text).matches() && isAddress(text.replaceAll("\\b0+(?=[0-9])", ""))) {
      return new InvalidValueException(
          quoted(text) + " has leading zeros", "use " + text.replaceAll("\\b0+(?=[0-9])", ""));
    }
    return HOST_NAME.matcher(text).matches() ? hostName(text) : notAnAddress(text);
  }

  /**
   * Does not suggest loopback addresses, because a machine's hosts file often maps its own name to
   * 127.0.1.1.
   */
  private InvalidValueException hostName(String name) {
    String message = "expected an IP address, found host name " + quoted(name);
    Optional<IpAddress> resolved =
        lookups++ < MAX_LOOKUPS ? resolver.resolve(name) : Optional.empty();
    return resolved
        .filter(address -> unreachable(address).isEmpty())
        .map(
            address ->
                new InvalidValueException(
                    message,
                    "use the node's current IP address "
                        + address
                        + ", and reserve that address in your router's DHCP settings"))
        .orElse(
            new InvalidValueException(
                message,
                "use the address that \"hostname -I\" prints on that node, and reserve it in your"
                    + " router's DHCP settings"));
  }

  private static InvalidValueException notAnAddress(String text) {
    return new InvalidValueException(
        "invalid IP address " + quoted(text), "use an address such as 192.168.1.11 or fd00::11");
  }

  private record Range(Subnet subnet, String reason) {
    Range(String subnet, String reason) {
      this(Subnet.parse(subnet), reason);
    }

    boolean contains(IpAddress address) {
      return subnet.contains(address);
    }
  }
}
