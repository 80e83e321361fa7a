package org.personalcontainers.agent.upload;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.ImageDirectories;
import org.personalcontainers.core.api.workload.ImageList;
import org.personalcontainers.core.api.workload.ImageList.Image;
import org.personalcontainers.core.api.workload.ImageList.State;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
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
  private final Path root;
  private final Path scratch;
  private final BiConsumer<ImageReference, String> onPlatform;
  private final Map<String, Image> images = new ConcurrentHashMap<>();
  private final Map<String, Instant> retries = new HashMap<>();
  private final Set<ImageReference> toDelete = ConcurrentHashMap.newKeySet();
  private volatile Optional<String> error = Optional.empty();
  private @Nullable Thread worker;

  /**
   * Creates a loader.
   *
   * @param onPlatform receives the platform of each image that it finds, such as linux/arm64
   */
  public ImageLoader(
      UploadEndpoint uploads,
      Path dockerSocket,
      Path root,
      BiConsumer<ImageReference, String> onPlatform) {
    this.onPlatform = onPlatform;
    this.uploads = uploads;
    this.root = root;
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
              .start(() -> {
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
        onPlatform.accept(image.reference(), "linux/" + image.architecture());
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
      if (Files.getFileStore(scratch).getUsableSpace() < 3 * bytes + DataUsage.RESERVE_BYTES) {
        return Optional.of("the system disk has too little free space");
      }
      directory.assemble(image.config(), scratch.resolve("config"));
      List<String> layers =
          IntStream.range(0, image.layers().size()).mapToObj(i -> i + ".tar").toList();
      for (int i = firstLayer; i < layers.size(); i++) {
        directory.assemble(image.layers().get(i), scratch.resolve(layers.get(i)));
      }
      Optional<String> tooLarge = checkUnpackedSize(2 * bytes);
      if (tooLarge.isPresent()) {
        return tooLarge;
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
      String script = "cd \"$0\" && tar -c * | docker load --quiet && rm ./* && sync -f \"$@\"";
      return switch (new ProcessCommandRunner(List.of())
          .run(
              Duration.ofMinutes(30),
              withImageDirectories("sh", "-c", script, scratch.toString()))) {
        case CommandRunner.Exited exited ->
            // With the containerd store, Docker exits with 0 although it could not unpack the
            // image.
            exited.exitCode() != 0
                ? Optional.of(exited.stderr().strip())
                : exited
                    .stdout()
                    .lines()
                    .filter(line -> line.startsWith("Error unpacking"))
                    .findFirst();
        case CommandRunner.Failed failed -> Optional.of(failed.reason());
      };
    } finally {
      UploadStaging.deleteTree(scratch);
    }
  }

  private List<String> withImageDirectories(String... command) throws IOException {
    return Stream.concat(
            Stream.of(command), ImageDirectories.of(docker, root).stream().map(Path::toString))
        .toList();
  }

  /** A layer can be compressed, or have sparse files. Each entry takes at least one block. */
  private Optional<String> checkUnpackedSize(long archiveBytes) throws IOException {

    String script =
"""
set -o pipefail; shopt -s nullglob; cd "$0"
free=$(df --output=avail -B1 "${@:2}" | tail -n +2 | sort -n | sed -n 1p)
for layer in *.tar; do tar --numeric-owner -tvf "$layer" || exit; done |
  awk -v space=$((free - $1)) '(total += $3 + 4096) > space { print "the disk has too little space for the unpacked image"; exit 1 }'
""";
    return switch (new ProcessCommandRunner(List.of())
        .run(
            Duration.ofMinutes(30),
            withImageDirectories(
                "bash",
                "-c",
                script,
                scratch.toString(),
                String.valueOf(archiveBytes + DataUsage.RESERVE_BYTES)))) {
      case CommandRunner.Exited exited ->
          Optional.of((exited.stdout().isBlank() ? exited.stderr() : exited.stdout()).strip())
              .filter(_ -> exited.exitCode() != 0);
      case CommandRunner.Failed failed -> Optional.of(failed.reason());
    };
  }

  /** The pushed images on a volume. A file appears only when it is complete, and never changes. */
  record ImageDirectory(Path volume) {
    private static final JsonCodec<PushedImage> CODEC = JsonCodec.stored(PushedImage.class);
    private static final int MAX_MISSING = 1000;

    /** A newer chunk can belong to a push that is in progress. */
    private static final Duration MIN_CHUNK_AGE = Duration.ofHours(1);

    private Path chunks() {
      return volume.resolve("private/.images/chunks");
    }

    private Path manifests() {
      return volume.resolve("private/.images/manifests");
    }

    void write(PushedImage.Chunk chunk) throws IOException {
      write(
          chunks(),
          ContentHash.of(GzipCodec.decode(chunk.content())).value(),
          Base64.getDecoder().decode(chunk.content()));
    }

    List<ContentHash> write(PushedImage image) throws IOException {
      List<ContentHash> missing =
          image
              .chunks()
              .filter(hash -> !Files.exists(chunks().resolve(hash.value())))
              .limit(MAX_MISSING)
              .toList();
      if (missing.isEmpty()) {
        write(manifests(), image.reference().tag(), CODEC.write(image));
      }
      return missing;
    }

    private void write(Path directory, String name, byte[] content) throws IOException {
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(
            directory,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      Path temporary = Files.createTempFile(chunks(), "", ".tmp");
      try (FileChannel file = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
        Channels.newOutputStream(file).write(content);
        file.force(true);
        Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
    }

    /** Returns when the image with each tag was last pushed. */
    Map<String, Instant> tags() throws IOException {
      return list(manifests());
    }

    private static Map<String, Instant> list(Path directory) throws IOException {
      Map<String, Instant> found = new HashMap<>();
      if (!Files.notExists(directory)) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
          for (Path file : files) {
            found.put(
                String.valueOf(file.getFileName()), Files.getLastModifiedTime(file).toInstant());
          }
        }
      }
      return found;
    }

    PushedImage read(String tag) throws IOException {
      return CODEC.read(Files.readAllBytes(manifests().resolve(tag)));
    }

    /** Docker verifies the result against the hashes in the image's configuration. */
    void assemble(List<ContentHash> parts, Path target) throws IOException {
      try (OutputStream out = Files.newOutputStream(target)) {
        for (ContentHash part : parts) {
          try (InputStream file = Files.newInputStream(chunks().resolve(part.value()));
              InputStream in = new GZIPInputStream(file, 128 * 1024)) {
            in.transferTo(out);
          }
        }
      }
    }

    void delete(List<ImageReference> images, Instant now) throws IOException {
      for (ImageReference image : images) {
        Files.deleteIfExists(manifests().resolve(image.tag()));
      }
      Map<String, Instant> unused = list(chunks());
      unused.values().removeIf(now.minus(MIN_CHUNK_AGE)::isBefore);
      for (String tag : tags().keySet()) {
        read(tag).chunks().forEach(hash -> unused.remove(hash.value()));
      }
      for (String name : unused.keySet()) {
        Files.deleteIfExists(chunks().resolve(name));
      }
    }
  }
}
