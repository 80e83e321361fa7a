package org.personalcontainers.core.value;

import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IPv4 or IPv6 address in canonical form. Host names are not accepted, so no lookup ever
 * happens.
 */
public record IpAddress(String value) implements StringValue<IpAddress> {
  /** The JDK also accepts "10.1" and "0x7f.1", which are most likely typing errors. */
  private static final Pattern DOTTED_QUAD =
      Pattern.compile("(0|[1-9][0-9]{0,2})(\\.(0|[1-9][0-9]{0,2})){3}");

  /** The IPv6 input that is passed to the JDK's parser: no zone and no brackets. */
  private static final Pattern COLONS = Pattern.compile("[0-9a-fA-F:.]{2,45}");

  private static final Pattern ZEROS = Pattern.compile("(?<![0-9a-f])0(:0)+(?![0-9a-f])");

  /** The placeholder for an address that is not known yet. */
  public static final IpAddress UNSPECIFIED = new IpAddress("0.0.0.0");

  /**
   * The hosts file address of a lost node, or of a removed node that still has a brick. Gluster
   * needs the name to resolve. Connections to this address fail immediately; with an address that
   * only times out, Gluster would block and report nothing.
   */
  public static final IpAddress UNROUTABLE = new IpAddress("255.255.255.255");

  public IpAddress {
    value = canonical(value);
  }

  public static IpAddress of(byte[] bytes) {
    try {
      return new IpAddress(InetAddress.getByAddress(bytes).getHostAddress());
    } catch (java.net.UnknownHostException e) {
      throw new IllegalArgumentException(
          "an IP address must have 4 or 16 bytes, got " + bytes.length, e);
    }
  }

  public byte[] bytes() {
    return InetAddress.ofLiteral(value).getAddress();
  }

  public boolean isIpv4() {
    return value.indexOf(':') < 0;
  }

  private static String canonical(String text) {
    boolean ipv6 = text.indexOf(':') >= 0 && COLONS.matcher(text).matches();
    if (!ipv6 && !DOTTED_QUAD.matcher(text).matches()) {
      throw invalid(text);
    }
    try {
      return compressZeros(InetAddress.ofLiteral(text).getHostAddress());
    } catch (IllegalArgumentException e) {
      throw invalid(text);
    }
  }

  /** Replaces the first longest run of zeros with "::" (RFC 5952). */
  private static String compressZeros(String full) {
    int start = 0;
    int end = 0;
    Matcher zeros = ZEROS.matcher(full);
    while (full.indexOf(':') >= 0 && zeros.find()) {
      if (zeros.end() - zeros.start() > end - start) {
        start = zeros.start();
        end = zeros.end();
      }
    }
    return end == 0 ? full : joinCompressed(full.substring(0, start), full.substring(end));
  }

  private static String joinCompressed(String before, String after) {
    String head = before.endsWith(":") ? before.substring(0, before.length() - 1) : before;
    String tail = after.startsWith(":") ? after.substring(1) : after;
    return head + "::" + tail;
  }

  private static InvalidValueException invalid(String text) {
    return new InvalidValueException(
        "invalid IP address " + InvalidValueException.quoted(text),
        "use an address such as 192.168.1.11 or fd00::11");
  }

  @Override
  public String toString() {
    return value;
  }
}
