package org.personalcontainers.agent.upload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.api.ImageList;
import org.personalcontainers.core.api.ImageList.Image;
import org.personalcontainers.core.api.ImageList.State;
import org.personalcontainers.core.api.PushedImage;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.disk.IoErrorText;

/** Loads the pushed images into the node's Docker Engine, on one background thread. */
public final class ImageLoader {
  private static final Duration RESPONSE_DELAY = Duration.ofSeconds(2);
  private static final Duration RETRY_DELAY = Duration.ofMinutes(5);
  private static final String ARCHITECTURE =
      System.getProperty("os.arch", "").replace("aarch64", "arm64");

  private final UploadEndpoint uploads;
  private final DockerApiClient docker;
  private final Path scratch;
  private final Map<String, Image> images = new ConcurrentHashMap<>();
  private final Map<String, Instant> retries = new HashMap<>();
  private final Set<ImageReference> toDelete = ConcurrentHashMap.newKeySet();
  private volatile Optional<String> error = Optional.empty();
  private @Nullable Thread worker;

  public ImageLoader(UploadEndpoint uploads, Path dockerSocket, Path root) {
    this.uploads = uploads;
    this.docker = new DockerApiClient(dockerSocket, Duration.ofSeconds(30));
    this.scratch = root.resolve("var/lib/personal-containers/agent/image");
  }

  public AgentRoute[] routes() {
    return new AgentRoute[] {
      uploads.inWorker(AgentRoute.of(AgentEndpoints.WRITE_IMAGE, (_, request) -> write(request))),
      AgentRoute.of(
          AgentEndpoints.LOAD_IMAGES,
          (_, request) -> {
            start(request).join(RESPONSE_DELAY);
            return new ImageList.NodeImages(ARCHITECTURE, List.copyOf(images.values()), error);
          })
    };
  }

  private PushedImage.Missing write(PushedImage.Write request) throws IOException {
    ImageDirectory directory = new ImageDirectory(uploads.mounted(request.volume()));
    if (request.chunk().isPresent()) {
      directory.write(request.chunk().get());
    }
    return new PushedImage.Missing(
        request.image().isPresent() ? directory.write(request.image().get()) : List.of());
  }

  private synchronized Thread start(PushedImage.Load request) {
    toDelete.addAll(request.delete());
    if (worker == null || !worker.isAlive()) {
      worker =
          Thread.ofPlatform()
              .name("image-loader")
              .daemon()
              .start(
                  () -> {
                    try {
                      runPass(new ImageDirectory(uploads.mounted(request.volume())));
                      error = Optional.empty();
                    } catch (IOException e) {
                      error = Optional.of(IoErrorText.of(e));
                    } catch (DecodeException e) {
                      error = Optional.of("an image manifest is damaged: " + e.getMessage());
                    }
                  });
    }
    return worker;
  }

  private void runPass(ImageDirectory directory) throws IOException {
    List<ImageReference> deleted = List.copyOf(toDelete);
    if (!deleted.isEmpty()) {
      deleted.forEach(toDelete::remove);
      try {
        directory.delete(deleted, Instant.now());
      } finally {
        deleted.forEach(image -> docker.run(client -> client.removeImageCmd(image.value()).exec()));
      }
    }
    Map<String, Instant> tags = directory.tags();
    images.keySet().retainAll(tags.keySet());
    retries.values().removeIf(Instant.now()::isAfter);
    if (tags.isEmpty()) {
      return;
    }
    Set<String> local = new HashSet<>();
    docker
        .forEach(
            DockerApiClient.filtered(
                "/images/json", "reference", List.of(PushedImage.REGISTRY + "/*")),
            json -> json.path("RepoTags").forEach(tag -> local.add(tag.asText())))
        .orThrow();
    for (var tag : tags.entrySet()) {
      Image known = images.get(tag.getKey());
      if (known == null
          || !known.pushedAt().equals(tag.getValue())
          || (!local.contains(known.name().value()) && !retries.containsKey(tag.getKey()))) {
        PushedImage image = directory.read(tag.getKey());
        State state =
            !image.architecture().equals(ARCHITECTURE)
                ? State.OTHER_ARCHITECTURE
                : local.contains(image.reference().value()) ? State.LOADED : State.LOADING;
        images.put(
            tag.getKey(),
            new Image(image.reference(), image.bytes(), tag.getValue(), state, Optional.empty()));
      }
    }
    for (Image image : newestFirst(State.LOADING)) {
      Optional<String> failure = load(directory, image.name().tag());
      failure.ifPresent(_ -> retries.put(image.name().tag(), Instant.now().plus(RETRY_DELAY)));
      images.put(
          image.name().tag(),
          new Image(
              image.name(),
              image.bytes(),
              image.pushedAt(),
              failure.isEmpty() ? State.LOADED : State.FAILED,
              failure));
    }
  }

  private List<Image> newestFirst(State state) {
    return images.values().stream()
        .filter(it -> it.state() == state)
        .sorted(Comparator.comparing(Image::pushedAt).reversed())
        .toList();
  }

  /**
   * Docker's classic image store does not read the layers that it has. That of containerd needs
   * all.
   */
  private Optional<String> load(ImageDirectory directory, String tag) {
    try {
      PushedImage image = directory.read(tag);
      int known = 0;
      for (Image loaded : newestFirst(State.LOADED)) {
        int first =
            Arrays.mismatch(
                image.layers().toArray(), directory.read(loaded.name().tag()).layers().toArray());
        known = Math.max(known, first < 0 ? image.layers().size() : first);
      }
      return known > 0 && load(directory, image, known).isEmpty()
          ? Optional.empty()
          : load(directory, image, 0);
    } catch (IOException e) {
      return Optional.of(IoErrorText.of(e));
    }
  }

  /** The archive's manifest is written here, so that a client cannot choose the tags. */
  private Optional<String> load(ImageDirectory directory, PushedImage image, int firstLayer)
      throws IOException {
    UploadStaging.deleteTree(scratch);
    Files.createDirectories(scratch);
    try {
      long bytes =
          image.layers().stream().skip(firstLayer).mapToLong(List::size).sum()
              * PushedImage.CHUNK_BYTES;
      // Docker copies the archive, and then unpacks it.
      if (Files.getFileStore(scratch).getUsableSpace() < 3 * bytes + (512 << 20)) {
        return Optional.of("the system disk has too little free space");
      }
      directory.assemble(image.config(), scratch.resolve("config"));
      List<String> layers =
          IntStream.range(0, image.layers().size()).mapToObj(i -> i + ".tar").toList();
      for (int i = firstLayer; i < layers.size(); i++) {
        directory.assemble(image.layers().get(i), scratch.resolve(layers.get(i)));
      }
      DockerApiClient.JSON.writeValue(
          scratch.resolve("manifest.json").toFile(),
          List.of(
              Map.of(
                  "Config",
                  "config",
                  "RepoTags",
                  List.of(image.reference().value()),
                  "Layers",
                  layers)));
      // Without the sync, a power cut would leave an image with empty files.
      String script =
          "cd \"$0\" && tar -c * | docker load --quiet && rm ./* && sync -f \"$(docker info -f '{{.DockerRootDir}}')\"";
      return switch (new ProcessCommandRunner(List.of())
          .run(Duration.ofMinutes(30), List.of("sh", "-c", script, scratch.toString()))) {
        case CommandRunner.Exited exited ->
            Optional.of(exited.stderr().strip()).filter(_ -> exited.exitCode() != 0);
        case CommandRunner.Failed failed -> Optional.of(failed.reason());
      };
    } finally {
      UploadStaging.deleteTree(scratch);
    }
  }
}
