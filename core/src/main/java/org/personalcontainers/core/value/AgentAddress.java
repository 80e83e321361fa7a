package org.personalcontainers.core.value;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host name or IP address and the port of an agent that accepts join requests.
 *
 * @param host a host name or IP address; this class never resolves it
 */
public record AgentAddress(String host, int port) implements Comparable<AgentAddress> {
  /** The default port of agents. */
  public static final int AGENT_PORT = 7671;

  private static final Pattern HOST =
      Pattern.compile(
          "(?=.{1,253}$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*");

  private static final Pattern NUMBERS = Pattern.compile("[0-9.]*");
  private static final Pattern WITH_PORT =
      Pattern.compile("(?:\\[([0-9A-Fa-f:.]{2,45})\\]|([^:\\[\\]]{1,253}))(?::([0-9]{1,5}))?");

  public AgentAddress {
    if (port < 1 || port > 65_535) {
      throw new InvalidValueException("invalid port " + port, "omit the port, or use 1 to 65535");
    }
    host = canonical(host.toLowerCase(Locale.ROOT));
  }

  private static String canonical(String host) {
    if (host.indexOf(':') >= 0 || NUMBERS.matcher(host).matches()) {
      return new IpAddress(host).value();
    }
    if (!HOST.matcher(host).matches()) {
      throw invalid(host);
    }
    return host;
  }

  /** Parses forms such as pi1.local, 192.168.1.11, fd00::11, pi1.local:7671 and [fd00::11]:7671. */
  public static AgentAddress parse(String text) {
    if (text.chars().filter(c -> c == ':').count() > 1 && !text.startsWith("[")) {
      return new AgentAddress(text, AGENT_PORT);
    }
    Matcher parts = WITH_PORT.matcher(text);
    if (!parts.matches()) {
      throw invalid(text);
    }
    String host = Optional.ofNullable(parts.group(1)).orElseGet(() -> parts.group(2));
    return new AgentAddress(
        host, Optional.ofNullable(parts.group(3)).map(Integer::parseInt).orElse(AGENT_PORT));
  }

  private static InvalidValueException invalid(String text) {
    return new InvalidValueException(
        "invalid host name or IP address " + InvalidValueException.quoted(text),
        "use a value such as pi1.local or 192.168.1.11");
  }

  @Override
  public int compareTo(AgentAddress other) {
    int hosts = host.compareTo(other.host);
    return hosts != 0 ? hosts : Integer.compare(port, other.port);
  }

  @Override
  public String toString() {
    String formatted = host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    return port == AGENT_PORT ? host : formatted + ":" + port;
  }
}
