package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.status.AnonymousVolumes;

/** Finds the data that swarm would delete with this node's tasks, and saves it. Thread-safe. */
public final class AnonymousVolumeClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final Duration MAX_AGE = Duration.ofSeconds(30);
  private static final int MAX_VOLUMES = 500;
  private static final String SERVICE_LABEL = "com.docker.swarm.service.name";

  /** Keeps a renamed volume in the list until its task is replaced. */
  private static final String MARKER = "moved-to-";

  private final DockerApiClient api;
  private final Path root;
  private final AtomicLong nextRefresh = new AtomicLong(System.nanoTime());
  private volatile Optional<AnonymousVolumes> latest = Optional.empty();

  public AnonymousVolumeClient(Path socket, Path root) {
    this.api = new DockerApiClient(socket, TIMEOUT);
    this.root = root;
  }

  /** Returns the last list, and reads a new one in the background if that is old. */
  public Optional<AnonymousVolumes> latest() {
    long due = nextRefresh.get();
    long now = System.nanoTime();
    if (now - due >= 0 && nextRefresh.compareAndSet(due, now + MAX_AGE.toNanos())) {
      Thread.startVirtualThread(() -> {
        try {
          list();
        } catch (IOException e) {
          latest = Optional.empty();
        }
      });
    }
    return latest;
  }

  public AnonymousVolumes list() throws IOException {
    Map<String, Path> directories = new HashMap<>();
    String anonymous =
        DockerApiClient.filtered("/volumes", "label", List.of(DockerVolumeReader.ANONYMOUS_LABEL));
    for (JsonNode volume : api.get(anonymous).orThrow().path("Volumes")) {
      directories.put(volume.path("Name").asText(), directory(volume));
    }
    List<AnonymousVolumes.Volume> found = new ArrayList<>();
    if (!directories.isEmpty()) {
      String tasks = DockerApiClient.filtered("/containers/json", "label", List.of(SERVICE_LABEL));
      for (JsonNode container : api.get(tasks).orThrow()) {
        String service = container.path("Labels").path(SERVICE_LABEL).asText();
        for (JsonNode mount : container.path("Mounts")) {
          String id = mount.path("Name").asText();
          Path directory = directories.get(id);
          if (directory != null && SwarmServiceName.isValid(service) && !isEmpty(directory)) {
            for (String path :
                ImageDetails.normalize(List.of(mount.path("Destination").asText()))) {
              found.add(new AnonymousVolumes.Volume(new SwarmServiceName(service), path, id));
            }
          }
        }
      }
    }
    // One stack must not push the volumes of the others out of the list.
    Map<String, Long> counts =
        found.stream().collect(Collectors.groupingBy(it -> stack(it), Collectors.counting()));
    found.sort(Comparator.comparing(it -> counts.getOrDefault(stack(it), 0L)));
    AnonymousVolumes volumes = new AnonymousVolumes(found.stream().limit(MAX_VOLUMES).toList());
    latest = Optional.of(volumes);
    return volumes;
  }

  /**
   * Renames the directory of an anonymous volume to that of a new named volume. The running
   * container keeps writing to it, so nothing has to be stopped or copied.
   */
  public synchronized NoBody rename(AnonymousVolumes.Rename request) throws IOException {
    if (!DataLocation.Local.isValidName(request.id())
        || !DataLocation.Local.isValidName(request.name())) {
      throw new IOException("invalid volume name");
    }
    Path source = directory(api.get("/volumes/" + request.id()).orThrow());
    Path marker = source.resolve(MARKER + request.name());
    ObjectNode definition = DockerApiClient.JSON.createObjectNode().put("Name", request.name());
    definition.putObject("Labels").put(StackServiceJson.STACK_LABEL, request.stack().value());
    JsonNode volume = api.post("/volumes/create", definition).orThrow();
    Path target = directory(volume);
    if (!isEmpty(target) && Files.exists(marker, LinkOption.NOFOLLOW_LINKS)) {
      return NoBody.INSTANCE;
    }
    if (!volume.path("Options").isEmpty() || !isEmpty(target)) {
      throw new IOException("volume " + request.name() + " already exists and has other data");
    }
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    Files.createDirectory(source);
    Files.createFile(marker);
    for (Path renamed : List.of(target, source)) {
      try (FileChannel parent = FileChannel.open(Objects.requireNonNull(renamed.getParent()))) {
        parent.force(true);
      }
    }
    return NoBody.INSTANCE;
  }

  private static String stack(AnonymousVolumes.Volume volume) {
    return volume.service().value().split("_", 2)[0];
  }

  private Path directory(JsonNode volume) {
    return root.resolve(volume.path("Mountpoint").asText().replaceFirst("^/", ""));
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      return !entries.iterator().hasNext();
    } catch (NoSuchFileException removed) {
      return true;
    }
  }
}
