package org.personalcontainers.core.compose.rendered;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Converts file content to and from gzip in base64, the form in which large files are sent. */
public final class GzipCodec {
  /** Docker accepts no larger config. */
  public static final int MAX_BYTES = 1024 * 1024;

  private GzipCodec() {}

  public static String encode(byte[] content) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(compressed.toByteArray());
  }

  /** Throws {@link IllegalArgumentException} if the text is invalid or expands beyond the limit. */
  public static byte[] decode(String text) {
    try (GZIPInputStream gzip =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
      byte[] content = gzip.readNBytes(MAX_BYTES + 1);
      if (content.length > MAX_BYTES) {
        throw new IllegalArgumentException("it is larger than " + MAX_BYTES + " bytes");
      }
      return content;
    } catch (IOException e) {
      throw new IllegalArgumentException("it is not valid gzip", e);
    }
  }
}
