package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.partition.impl.RaftNamespaces;
import io.atomix.raft.storage.RaftStorage;
import io.atomix.raft.storage.system.Configuration;
import io.atomix.raft.storage.system.MetaStore;
import io.atomix.utils.serializer.Serializer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;

/**
 * A durable copy of the Raft configuration and the member addresses. Atomix overwrites its own copy
 * in place, so a power cut can corrupt it, and Atomix would then assume that it is the only member.
 */
final class MembershipFiles {
  private static final Serializer SERIALIZER = Serializer.using(RaftNamespaces.RAFT_STORAGE);

  private final Path configuration;
  private final Path addresses;

  MembershipFiles(Path directory) {
    configuration = directory.resolve("members");
    addresses = directory.resolve("addresses");
  }

  void save(Configuration members) throws IOException {
    Configuration copy =
        new Configuration(
            members.index(), members.term(), members.time(), new ArrayList<>(members.members()));
    AtomicFiles.write(configuration, SERIALIZER.encode(copy));
  }

  Optional<Configuration> loadConfiguration() throws IOException {
    return Files.exists(configuration)
        ? Optional.of(SERIALIZER.decode(Files.readAllBytes(configuration)))
        : Optional.empty();
  }

  /**
   * Restores the Atomix configuration from the copy if it is older or unreadable.
   *
   * @param used whether the member has ever written anything
   * @throws IOException if no configuration is left
   */
  void repair(RaftStorage storage, boolean used) throws IOException {
    Optional<Configuration> saved = loadConfiguration();
    try (MetaStore meta = storage.openMetaStore()) {
      if (saved.isPresent() && index(meta) < saved.get().index()) {
        meta.storeConfiguration(saved.get());
      }
      if (used && index(meta) < 0) {
        throw new RaftDataLostException(
            "the Raft configuration in "
                + storage.directory()
                + " is lost; remove this member and let it rejoin with an empty disk");
      }
    }
  }

  private static long index(MetaStore meta) {
    try {
      return Optional.ofNullable(meta.loadConfiguration()).map(Configuration::index).orElse(-1L);
    } catch (RuntimeException e) {
      return -1;
    }
  }

  void save(Map<MemberId, MemberAddress> entries) throws IOException {
    StringBuilder text = new StringBuilder();
    new TreeMap<>(entries).forEach((member, address) -> text.append(member + " " + address + "\n"));
    AtomicFiles.write(addresses, text.toString().getBytes(StandardCharsets.UTF_8));
  }

  SortedMap<MemberId, MemberAddress> loadAddresses() throws IOException {
    SortedMap<MemberId, MemberAddress> entries = new TreeMap<>();
    if (Files.exists(addresses)) {
      for (String line : Files.readAllLines(addresses)) {
        int space = line.indexOf(' ');
        entries.put(
            MemberId.parse(line.substring(0, space)),
            MemberAddress.parse(line.substring(space + 1)));
      }
    }
    return entries;
  }
}
