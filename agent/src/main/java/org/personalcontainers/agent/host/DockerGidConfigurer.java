package org.personalcontainers.agent.host;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.GroupId;

/**
 * Manages the GID of the docker group. Each node gets whichever GID was free when Docker was
 * installed. Files on a shared volume carry that GID to nodes where it belongs to another group.
 */
final class DockerGidConfigurer {
  private static final String NAME = "docker";
  private static final String GROUP_FILE = "/etc/group";
  private static final String SOCKET = "/run/docker.sock";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final NodeFileSystem files;
  private final CommandRunner runner;

  DockerGidConfigurer(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
  }

  /** An entry of /etc/group, whose fields are name, password, GID and members. */
  private record GroupEntry(String name, int gid) {
    static Optional<GroupEntry> parse(String text) {
      String[] parts = text.split(":", -1);
      try {
        return parts.length < 3
            ? Optional.empty()
            : Optional.of(new GroupEntry(parts[0], Integer.parseInt(parts[2])));
      } catch (NumberFormatException e) {
        return Optional.empty();
      }
    }
  }

  private List<GroupEntry> entries() throws IOException {
    return files
        .read(GROUP_FILE)
        .orElse("")
        .lines()
        .flatMap(text -> GroupEntry.parse(text).stream())
        .toList();
  }

  Optional<GroupId> observe() throws IOException {
    return entries().stream()
        .filter(entry -> entry.name().equals(NAME))
        .map(entry -> new GroupId(entry.gid()))
        .findFirst();
  }

  /**
   * Changes the socket's group first, because the step is not repeated once the group has the
   * desired GID. Syncs at the end, because groupmod does not, and a power cut would restore the old
   * GID.
   */
  DaemonResult setGid(GroupId desired) throws IOException {
    Optional<GroupId> current = observe();
    if (current.isEmpty()) {
      return new DaemonResult.Rejected("group " + NAME + " does not exist");
    }
    Optional<String> owner = otherGroupWith(desired);
    if (owner.isPresent()) {
      return new DaemonResult.Rejected(
          "GID " + desired + " is already used by group " + owner.get());
    }
    if (files.exists(SOCKET)) {
      runner.runChecked(TIMEOUT, List.of("chgrp", desired.toString(), SOCKET));
    }
    if (!current.get().equals(desired)) {
      runGroupmod(desired);
    }
    runner.runChecked(TIMEOUT, List.of("sync", "--file-system", GROUP_FILE));
    return new DaemonResult.Done();
  }

  /** If groupmod fails, the socket is given back to the docker group with its current GID. */
  private void runGroupmod(GroupId desired) throws IOException {
    try {
      runner.runChecked(TIMEOUT, List.of("groupmod", "-g", desired.toString(), NAME));
    } catch (IOException e) {
      if (files.exists(SOCKET)) {
        runner.runChecked(TIMEOUT, List.of("chgrp", NAME, SOCKET));
      }
      throw e;
    }
  }

  private Optional<String> otherGroupWith(GroupId gid) throws IOException {
    return entries().stream()
        .filter(entry -> entry.gid() == gid.value() && !entry.name().equals(NAME))
        .map(GroupEntry::name)
        .findFirst();
  }
}
