package org.personalcontainers.core.compose.rendered;

import java.util.Base64;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A config or secret to create in the swarm.
 *
 * @param content the content in base64; empty if it is compressed
 * @param templateDriver the driver that expands the content as a template on each node
 * @param compressed the content of a large object
 */
public record SwarmConfigOrSecret(
    String content,
    SortedMap<String, String> labels,
    Optional<String> templateDriver,
    Optional<Compressed> compressed) {
  private static final int MAX_UNCOMPRESSED_BYTES = 4096;

  public SwarmConfigOrSecret {
    labels = SortedCopies.copy(labels);
  }

  public SwarmConfigOrSecret(
      String content, SortedMap<String, String> labels, Optional<String> templateDriver) {
    this(content, labels, templateDriver, Optional.empty());
  }

  /**
   * Content in the format of {@link GzipCodec}.
   *
   * @param hash the hash of the text
   * @param length the length of the text
   * @param text absent in a stored revision if the text is stored in separate documents
   */
  public record Compressed(ContentHash hash, int length, Optional<String> text) {
    @Override
    public String toString() {
      return "Compressed[***]";
    }
  }

  public static SwarmConfigOrSecret of(
      byte[] content, SortedMap<String, String> labels, Optional<String> templateDriver) {
    if (content.length <= MAX_UNCOMPRESSED_BYTES) {
      return new SwarmConfigOrSecret(
          Base64.getEncoder().encodeToString(content), labels, templateDriver);
    }
    String text = GzipCodec.encode(content);
    ContentHash hash = ContentHash.of(text);
    return new SwarmConfigOrSecret(
        "",
        labels,
        templateDriver,
        Optional.of(new Compressed(hash, text.length(), Optional.of(text))));
  }

  /** Adds or removes the text of compressed content. */
  public SwarmConfigOrSecret withCompressedText(Optional<String> text) {
    return new SwarmConfigOrSecret(
        content,
        labels,
        templateDriver,
        compressed.map(old -> new Compressed(old.hash(), old.length(), text)));
  }

  /** Returns the uncompressed content in base64. */
  public String base64() {
    return compressed
        .map(found ->
            Base64.getEncoder().encodeToString(GzipCodec.decode(found.text().orElseThrow())))
        .orElse(content);
  }

  /** Returns the size of the content in a step request. */
  public int encodedLength() {
    return compressed.map(Compressed::length).orElse(content.length());
  }

  @Override
  public String toString() {
    return "SwarmConfigOrSecret[***]";
  }
}
