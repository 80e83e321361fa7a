package org.personalcontainers.transport.identity;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Encodes the DER (X.690) types that a certificate needs. The JDK does the parsing. */
final class DerEncoder {
  private static final int LONG_FORM = 0x80;
  private static final Instant END_OF_UTC_TIME = Instant.parse("2050-01-01T00:00:00Z");

  private DerEncoder() {}

  static byte[] sequence(byte[]... parts) {
    return tagged(0x30, parts);
  }

  static byte[] set(byte[] element) {
    return tagged(0x31, element);
  }

  static byte[] integer(BigInteger value) {
    return tagged(0x02, value.toByteArray());
  }

  static byte[] booleanTrue() {
    return tagged(0x01, new byte[] {(byte) 0xff});
  }

  static byte[] utf8String(String text) {
    return tagged(0x0c, text.getBytes(StandardCharsets.UTF_8));
  }

  static byte[] octets(byte[] octets) {
    return tagged(0x04, octets);
  }

  /** Encodes a BIT STRING with the given number of unused bits in the last octet. */
  static byte[] bits(int unused, byte... octets) {
    return tagged(0x03, new byte[] {(byte) unused}, octets);
  }

  /** Encodes a primitive value as [number] IMPLICIT. */
  static byte[] implicit(int number, byte[] content) {
    return tagged(0x80 | number, content);
  }

  /** Encodes a value as [number] EXPLICIT, or the elements of a sequence as [number] IMPLICIT. */
  static byte[] explicit(int number, byte[]... value) {
    return tagged(0xa0 | number, value);
  }

  /** Uses a two-digit year through 2049 and a four-digit year after that, as RFC 5280 requires. */
  static byte[] time(Instant time) {
    boolean utc = time.isBefore(END_OF_UTC_TIME);
    String pattern = (utc ? "yy" : "yyyy") + "MMddHHmmss'Z'";
    String text =
        DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC).format(time);
    return tagged(utc ? 0x17 : 0x18, text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Encodes an OID in dotted notation, such as 2.5.29.19. */
  static byte[] oid(String dotted) {
    List<Long> arcs = Arrays.stream(dotted.split("\\.", -1)).map(Long::valueOf).toList();
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    writeBase128(content, arcs.get(0) * 40 + arcs.get(1));
    arcs.stream().skip(2).forEach(arc -> writeBase128(content, arc));
    return tagged(0x06, content.toByteArray());
  }

  private static void writeBase128(ByteArrayOutputStream out, long value) {
    if (value >= LONG_FORM) {
      writeContinuation(out, value >> 7);
    }
    out.write((int) (value & 0x7f));
  }

  private static void writeContinuation(ByteArrayOutputStream out, long value) {
    if (value >= LONG_FORM) {
      writeContinuation(out, value >> 7);
    }
    out.write((int) (value & 0x7f) | LONG_FORM);
  }

  private static byte[] tagged(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream all = new ByteArrayOutputStream(length + 6);
    all.write(tag);
    writeLength(all, length);
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  private static void writeLength(ByteArrayOutputStream out, int length) {
    if (length < LONG_FORM) {
      out.write(length);
      return;
    }
    byte[] octets = BigInteger.valueOf(length).toByteArray();
    int from = octets[0] == 0 ? 1 : 0;
    out.write(LONG_FORM | (octets.length - from));
    out.write(octets, from, octets.length - from);
  }
}
