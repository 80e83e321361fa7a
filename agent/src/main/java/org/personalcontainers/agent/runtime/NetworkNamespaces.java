package org.personalcontainers.agent.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.system.NodeFileSystem;

/**
 * Offers the network namespace of a healthy owner to the runtime wrapper, and restarts the
 * containers that are in that of its predecessor. See ADR 96.
 */
public final class NetworkNamespaces {
  /** The wrapper writes the owner's container ID to owners/NAME and to joined/NAME/CONTAINER. */
  private static final String ROOT = "/run/personal-containers-networks/";

  private static final String OWNERS = ROOT + "owners/";
  private static final String READY = ROOT + "ready/";
  private static final String JOINED = ROOT + "joined/";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final NodeFileSystem files;
  private final DockerApiClient docker;
  private final ContainerStopper containers;
  private final Consumer<String> log;

  /** The containers that are being stopped, which can take their whole grace period. */
  private final Set<String> stopping = ConcurrentHashMap.newKeySet();

  public NetworkNamespaces(NodeFileSystem files, Path dockerSocket, Consumer<String> log) {
    this.files = files;
    this.docker = new DockerApiClient(dockerSocket, TIMEOUT);
    this.containers = new ContainerStopper(dockerSocket);
    this.log = log;
  }

  /** Returns the names of the namespaces that a container can join. */
  static List<String> ready(NodeFileSystem files) throws IOException {
    List<String> names = new ArrayList<>(files.list(OWNERS));
    names.removeIf(name -> !files.exists(READY + name));
    return names.stream().sorted().toList();
  }

  /** Sends no request while each owner is ready and has its members. */
  public void run() throws IOException {
    for (String name : files.list(OWNERS)) {
      String owner = files.read(OWNERS + name).orElse("").strip();
      if (!owner.isEmpty() && (isOffered(name, owner) || offer(name, owner))) {
        restartOutdated(name, owner);
      }
    }
  }

  private boolean isOffered(String name, String owner) throws IOException {
    return files.read(READY + name).filter(text -> text.startsWith(owner + "\n")).isPresent();
  }

  /** A VPN has set up its kill switch when it is healthy. Swarm replaces an unhealthy owner. */
  private boolean offer(String name, String owner) throws IOException {
    files.remove(READY + name);
    if (!(docker.get("/containers/" + owner + "/json")
            instanceof DockerApiResponse.Ok(JsonNode json))
        || !json.at("/State/Running").asBoolean()
        || !json.at("/State/Health/Status").asText("healthy").equals("healthy")) {
      return false;
    }
    files.write(
        READY + name,
        Stream.of(
                "/Id",
                "/NetworkSettings/SandboxKey",
                "/ResolvConfPath",
                "/HostsPath",
                "/HostnamePath")
            .map(field -> json.at(field).asText() + "\n")
            .collect(Collectors.joining()));
    return true;
  }

  private void restartOutdated(String name, String owner) throws IOException {
    for (String id : files.list(JOINED + name)) {
      if (files
          .read(JOINED + name + "/" + id)
          .filter(it -> !it.strip().equals(owner))
          .isPresent()) {
        containers.running().stream()
            .filter(container -> container.id().equals(id) && stopping.add(id))
            .forEach(container -> Thread.startVirtualThread(() -> restart(container)));
      }
    }
  }

  private void restart(ContainerStopper.Container container) {
    try {
      log.accept(
          "restarting " + container.name() + ", because the owner of its network was replaced");
      containers.stop(List.of(container));
      containers.resume(List.of(container));
    } finally {
      stopping.remove(container.id());
    }
  }
}
