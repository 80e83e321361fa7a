package org.personalcontainers.core.value;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.regex.Pattern;

/** An address range, such as 192.168.1.0/24. The host bits of the base address are zero. */
public record Subnet(IpAddress base, int prefix) implements Comparable<Subnet> {
  /** Caps the number of subranges, which would overflow for a large IPv6 range. */
  private static final int MAX_SUBRANGE_BITS = 30;

  private static final Pattern PREFIX = Pattern.compile("0|[1-9][0-9]{0,2}");

  public Subnet {
    int bits = bits(base);
    if (prefix < 0 || prefix > bits) {
      throw new InvalidValueException("invalid prefix length /" + prefix, "use 0 to " + bits);
    }
    IpAddress lowest =
        toAddress(number(base).shiftRight(bits - prefix).shiftLeft(bits - prefix), bits);
    if (!lowest.equals(base)) {
      throw new InvalidValueException(
          "invalid subnet " + base + "/" + prefix + ": host bits are set",
          "use " + lowest + "/" + prefix);
    }
  }

  public static Subnet parse(String text) {
    int slash = text.indexOf('/');
    if (slash < 0 || !PREFIX.matcher(text.substring(slash + 1)).matches()) {
      throw new InvalidValueException(
          "invalid subnet " + InvalidValueException.quoted(text),
          "use CIDR notation, such as 172.20.20.0/24");
    }
    IpAddress base = new IpAddress(text.substring(0, slash));
    return new Subnet(base, Integer.parseInt(text.substring(slash + 1)));
  }

  public boolean contains(IpAddress address) {
    byte[] own = base.bytes();
    byte[] other = address.bytes();
    int fullBytes = prefix / 8;
    return own.length == other.length
        && Arrays.equals(own, 0, fullBytes, other, 0, fullBytes)
        && (prefix % 8 == 0
            || ((own[fullBytes] ^ other[fullBytes]) & 0xff) >> (8 - prefix % 8) == 0);
  }

  public boolean contains(Subnet other) {
    return other.prefix >= prefix && contains(other.base);
  }

  public boolean overlaps(Subnet other) {
    return contains(other) || other.contains(this);
  }

  /** Returns the lowest address. In IPv4 it is the network address and cannot be assigned. */
  public IpAddress first() {
    return base;
  }

  /** Returns the highest address. In IPv4 it is the broadcast address. */
  public IpAddress last() {
    BigInteger size = BigInteger.ONE.shiftLeft(hostBits());
    return toAddress(number(base).add(size).subtract(BigInteger.ONE), bits(base));
  }

  /** Returns the number of addresses. */
  public BigInteger size() {
    return BigInteger.ONE.shiftLeft(hostBits());
  }

  /**
   * Returns the capped number of subranges with the given prefix length, or 0 if that prefix is
   * shorter.
   */
  public int subrangeCount(int longerPrefix) {
    return longerPrefix < prefix ? 0 : 1 << Math.min(longerPrefix - prefix, MAX_SUBRANGE_BITS);
  }

  /** Returns the subrange with the given prefix length and index. */
  public Subnet subrange(int longerPrefix, int index) {
    if (index < 0 || index >= subrangeCount(longerPrefix)) {
      throw new IllegalArgumentException(
          this + " has no /" + longerPrefix + " subrange with index " + index);
    }
    int bits = bits(base);
    BigInteger offset = BigInteger.valueOf(index).shiftLeft(bits - longerPrefix);
    return new Subnet(toAddress(number(base).add(offset), bits), longerPrefix);
  }

  private int hostBits() {
    return bits(base) - prefix;
  }

  private static int bits(IpAddress address) {
    return address.bytes().length * 8;
  }

  private static BigInteger number(IpAddress address) {
    return new BigInteger(1, address.bytes());
  }

  private static IpAddress toAddress(BigInteger number, int bits) {
    byte[] wide = number.toByteArray();
    byte[] exact = new byte[bits / 8];
    int length = Math.min(wide.length, exact.length);
    System.arraycopy(wide, wide.length - length, exact, exact.length - length, length);
    return IpAddress.of(exact);
  }

  @Override
  public int compareTo(Subnet other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public String toString() {
    return base + "/" + prefix;
  }
}
