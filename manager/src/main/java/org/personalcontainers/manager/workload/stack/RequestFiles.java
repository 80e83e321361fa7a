package org.personalcontainers.manager.workload.stack;

import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.manager.control.request.ApiException;

/**
 * The files of a deploy request. Each is decoded when it is read, because the heap has no room for
 * all of them. Reading fails once the total exceeds the limit.
 */
public final class RequestFiles extends AbstractMap<LocalFilePath, byte[]> {
  private final DeployStackRequest request;
  private long total;

  public RequestFiles(DeployStackRequest request) {
    this.request = request;
  }

  @Override
  public byte @Nullable [] get(@Nullable Object path) {
    if (!(path instanceof LocalFilePath file)) {
      return null;
    }
    String text = request.files().get(file);
    return text == null ? fromCatalogue(file).orElse(null) : decode(file.value(), text);
  }

  /** A request with the unchanged compose file of a catalogue stack can omit its other files. */
  private Optional<byte[]> fromCatalogue(LocalFilePath path) {
    return StackCatalogue.find(request.file())
        .filter(compose -> new String(compose, StandardCharsets.UTF_8).equals(request.text()))
        .flatMap(_ -> StackCatalogue.file(request.file(), path));
  }

  @Override
  public Set<Map.Entry<LocalFilePath, byte[]>> entrySet() {
    return request.files().entrySet().stream()
        .map(file -> Map.entry(file.getKey(), decode(file.getKey().value(), file.getValue())))
        .collect(Collectors.toSet());
  }

  byte[] decode(String name, String text) {
    byte[] content;
    try {
      content =
          request.compression().isPresent()
              ? GzipCodec.decode(text)
              : Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(
          "cannot decode file " + name + ": " + e.getMessage(),
          "encode the file in base64, after gzip if the request sets compression");
    }
    total += content.length;
    if (total > DeployStackRequest.MAX_FILE_BYTES) {
      throw ApiException.badRequest(
          "the stack is too large: its files exceed "
              + DeployStackRequest.MAX_FILE_BYTES
              + " bytes",
          DeployStackRequest.TOO_LARGE_REMEDY);
    }
    return content;
  }
}
