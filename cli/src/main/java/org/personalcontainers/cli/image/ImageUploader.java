package org.personalcontainers.cli.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.workload.ImageList;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.disk.IoErrorText;

/** Sends an image of the local Docker Engine to the cluster. */
public record ImageUploader(ApiClient client, CliConsole console) {
  private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(30);

  private record Slice(Path file, long offset) {
    byte[] read() throws IOException {
      try (InputStream in = Files.newInputStream(file)) {
        in.skipNBytes(offset);
        return in.readNBytes(PushedImage.CHUNK_BYTES);
      }
    }
  }

  /** Returns the image's name in the cluster, when the nodes that are up have it. */
  public ImageReference push(String local, String name, boolean dryRun) {
    return push(
        local,
        archive -> run(List.of("docker", "save", "--output", archive.toString(), "--", local)),
        name,
        dryRun);
  }

  /** Pushes the image that the function saves to a file, like docker save. */
  public ImageReference push(String local, Consumer<Path> save, String name, boolean dryRun) {
    try {
      // /tmp is often in memory.
      Path directory =
          Files.createTempDirectory(
              Path.of(console.environment().variable("TMPDIR").orElse("/var/tmp")), "pcctl-image-");
      try {
        Path archive = directory.resolve("archive.tar");
        save.accept(archive);
        run(List.of("tar", "-xf", archive.toString(), "-C", directory.toString()));
        Files.delete(archive);
        Map<ContentHash, Slice> chunks = new HashMap<>();
        PushedImage image = read(directory, repository(name), chunks);
        if (!dryRun) {
          upload(image, chunks);
          awaitNodes(image.reference());
        }
        return image.reference();
      } finally {
        run(List.of("rm", "-rf", directory.toString()));
      }
    } catch (IOException e) {
      throw CliException.failed("cannot read image " + local + ": " + IoErrorText.of(e));
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(local + ": " + e.getMessage());
    }
  }

  /** Turns any name into a valid name of an image. */
  public static String repository(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", " ").strip().replace(' ', '-');
  }

  /** Passes the output to standard error, because standard output is for the result. */
  public void run(List<String> command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      process.getInputStream().transferTo(console.err());
      if (process.onExit().join().exitValue() != 0) {
        throw CliException.failed(
            String.join(" ", command.subList(0, 2)) + " failed; see its output above");
      }
    } catch (IOException e) {
      throw CliException.failed("cannot run " + command.getFirst() + ": " + e.getMessage())
          .withHint("install it on this machine");
    }
  }

  private static PushedImage read(Path directory, String name, Map<ContentHash, Slice> chunks)
      throws IOException {
    if (JsonText.parse(Files.readAllBytes(directory.resolve("manifest.json")))
            instanceof JsonValue.Items(var all)
        && all.size() == 1
        && all.getFirst() instanceof JsonValue.Fields(var manifest)
        && manifest.get("Config") instanceof JsonValue.Text(String config)
        && manifest.get("Layers") instanceof JsonValue.Items(var files)
        && JsonText.parse(Files.readAllBytes(directory.resolve(config)))
            instanceof JsonValue.Fields(var settings)
        && settings.get("architecture") instanceof JsonValue.Text(String architecture)) {
      List<List<ContentHash>> layers = new ArrayList<>();
      long bytes = 0;
      for (JsonValue file : files) {
        Path layer = directory.resolve(((JsonValue.Text) file).value());
        layers.add(split(layer, chunks));
        bytes += Files.size(layer);
      }
      return new PushedImage(
          name, architecture, bytes, split(directory.resolve(config), chunks), layers);
    }
    throw new IOException("docker save did not write exactly one image");
  }

  private static List<ContentHash> split(Path file, Map<ContentHash, Slice> chunks)
      throws IOException {
    List<ContentHash> hashes = new ArrayList<>();
    for (long offset = 0; offset < Files.size(file); offset += PushedImage.CHUNK_BYTES) {
      Slice slice = new Slice(file, offset);
      hashes.add(ContentHash.of(slice.read()));
      chunks.put(hashes.getLast(), slice);
    }
    return hashes;
  }

  private void upload(PushedImage image, Map<ContentHash, Slice> chunks) throws IOException {
    long sent = 0;
    List<ContentHash> missing;
    do {
      missing = client.send(WorkloadApi.PUSH_IMAGE.call(image)).chunks();
      for (ContentHash hash : missing) {
        byte[] content =
            Optional.ofNullable(chunks.remove(hash))
                .orElseThrow(() ->
                    CliException.failed("a node lacks a part of the image that was already sent")
                        .withHint("try again"))
                .read();
        client.send(
            WorkloadApi.PUSH_IMAGE_CHUNK.call(new PushedImage.Chunk(GzipCodec.encode(content))));
        sent += content.length;
        if (sent % (32 << 20) < content.length) {
          console.err().println(image.name() + ": " + ByteSizes.format(sent) + " sent so far");
        }
      }
    } while (!missing.isEmpty());
    console
        .err()
        .println(
            "%s: sent %s of %s"
                .formatted(
                    image.name(),
                    ByteSizes.format(Math.min(sent, image.bytes())),
                    ByteSizes.format(image.bytes())));
  }

  private void awaitNodes(ImageReference name) {
    Instant deadline = Instant.now().plus(LOAD_TIMEOUT);
    while (Instant.now().isBefore(deadline)) {
      ImageList list = client.send(WorkloadApi.LIST_IMAGES);
      List<NodeName> loaded = new ArrayList<>();
      boolean waiting = false;
      for (var node : list.nodes().entrySet()) {
        Optional<ImageList.Image> image = list.find(node.getKey(), name);
        switch (image.map(ImageList.Image::state).orElse(ImageList.State.LOADING)) {
          case LOADED -> loaded.add(node.getKey());
          case LOADING -> {
            node.getValue()
                .error()
                .ifPresent(
                    error -> console.warnOnce(node.getKey() + " gets the image later: " + error));
            waiting |= node.getValue().error().isEmpty();
          }
          case OTHER_ARCHITECTURE ->
              console.warnOnce(
                  node.getKey()
                      + " has another architecture and cannot run the image\nKeep the service off it with a placement constraint.");
          case FAILED ->
              console.warnOnce(
                  node.getKey()
                      + " cannot load the image: "
                      + image.flatMap(ImageList.Image::error).orElse("")
                      + "\nIt tries again every five minutes. To free space, run: pcctl image prune");
        }
      }
      if (!waiting && !list.nodes().isEmpty()) {
        if (loaded.isEmpty()) {
          throw CliException.failed("no node has loaded the image")
              .withHint("fix the cause, and push it again");
        }
        console
            .err()
            .println(
                "Loaded on "
                    + loaded.stream().map(NodeName::value).collect(Collectors.joining(", "))
                    + ".");
        return;
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
    throw CliException.failed("the nodes have not loaded " + name + " yet")
        .withHint("for their progress, run: pcctl image ls");
  }
}
