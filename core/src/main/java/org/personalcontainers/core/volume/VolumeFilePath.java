package org.personalcontainers.core.volume;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StringValue;

/**
 * A path that starts at the root of a volume. Containers can use any bytes in a file name, so a
 * backslash, a control character or invalid UTF-8 is written as {@code \xHH}. The value is safe to
 * print.
 */
public record VolumeFilePath(String value) implements StringValue<VolumeFilePath> {
  private static final Pattern TOKEN = Pattern.compile("(?s)\\\\x(\\p{XDigit}{2})|.");

  public VolumeFilePath {
    byte[] bytes = decode(value);
    String raw = new String(bytes, StandardCharsets.ISO_8859_1);
    if (!raw.startsWith("/") || raw.contains("\0") || (raw + "/").contains("/../")) {
      throw new InvalidValueException(
          "invalid path " + InvalidValueException.quoted(value),
          "use a path that starts at the root of the volume, such as /config/app.yml");
    }
    value = encode(bytes);
  }

  public static VolumeFilePath of(byte[] bytes) {
    return new VolumeFilePath(encode(bytes));
  }

  public byte[] bytes() {
    return decode(value);
  }

  /** Returns the last element as a path, such as {@code /app.yml}. */
  public VolumeFilePath name() {
    return new VolumeFilePath(value.substring(value.lastIndexOf('/')));
  }

  public VolumeFilePath append(VolumeFilePath child) {
    return value.equals("/") ? child : new VolumeFilePath(value + child.value);
  }

  private static byte[] decode(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Matcher token = TOKEN.matcher(text); token.find(); ) {
      bytes.writeBytes(
          token.group(1) == null
              ? token.group().getBytes(StandardCharsets.UTF_8)
              : HexFormat.of().parseHex(token.group(1)));
    }
    return bytes.toByteArray();
  }

  private static String encode(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < bytes.length; ) {
      int leadingOnes = Integer.numberOfLeadingZeros(~bytes[i] & 0xff) - 24;
      int length = Math.clamp(leadingOnes, 1, bytes.length - i);
      int character = new String(bytes, i, length, StandardCharsets.UTF_8).codePointAt(0);
      if (isPrintable(character)) {
        text.appendCodePoint(character);
        i += length;
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(bytes[i++]));
      }
    }
    return text.toString();
  }

  /** Invalid UTF-8 is decoded as U+FFFD. */
  private static boolean isPrintable(int character) {
    return character != '\\'
        && character != 0xfffd
        && !Character.isISOControl(character)
        && Character.getType(character) != Character.FORMAT;
  }

  @Override
  public String toString() {
    return value;
  }
}
