package org.personalcontainers.manager.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.manager.cluster.membership.MemberCommand;
import org.personalcontainers.manager.cluster.membership.RaftGroupNames;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.atomix.AtomixStore;
import org.personalcontainers.manager.store.atomix.FatalErrorHandler;
import org.personalcontainers.manager.store.atomix.RaftDataLostException;
import org.personalcontainers.manager.store.atomix.RaftSettings;
import org.personalcontainers.manager.store.atomix.TlsRaftTransport;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.disk.FileTrees;

/** Creates this manager's Raft store, or reopens the one on disk. */
final class RaftStoreFactory {
  private static final JsonCodec<RaftGroupFile> GROUP_FILE_CODEC =
      JsonCodec.stored(RaftGroupFile.class);

  /** The size of a full store with two snapshots, its log and the exported documents. */
  private static final long REQUIRED_BYTES = 32 * 1024 * 1024;

  private final ManagerPaths paths;
  private final ManagerIdentity identity;
  private final RaftSettings.Timing timing;
  private final FatalErrorHandler fatalHandler;
  private final Runnable onDiskRollback;
  private final EncryptionKeyring keyring;

  /** Whether the Raft directory exists, but has lost so much that the store cannot be opened. */
  private volatile boolean lost;

  /**
   * A running store.
   *
   * @param encryption encrypts the store's secret documents
   */
  record OpenStore(DocumentStore store, StoreEncryption encryption, String group) {}

  /**
   * Creates the factory.
   *
   * @param onDiskRollback called when this manager's disk was rolled back to an older image
   */
  RaftStoreFactory(
      ManagerPaths paths,
      ManagerIdentity identity,
      RaftSettings.Timing timing,
      FatalErrorHandler fatalHandler,
      Runnable onDiskRollback)
      throws IOException {
    this.paths = paths;
    this.identity = identity;
    this.timing = timing;
    this.fatalHandler = fatalHandler;
    this.onDiskRollback = onDiskRollback;
    this.keyring = EncryptionKeyring.load(paths.keyringFile());
  }

  EncryptionKeyring keyring() {
    return keyring;
  }

  boolean hasDamagedLog() {
    return lost || AtomixStore.hasDamagedLog(paths.raftDirectory());
  }

  StoreRebuilder rebuilder() {
    return new StoreRebuilder(paths, keyring);
  }

  Set<MemberId> knownMembers() throws IOException {
    return AtomixStore.knownMembers(paths.raftDirectory());
  }

  int port() {
    return paths.ports().raft();
  }

  /** Returns empty if there is no store, or if only its export is left. */
  Optional<OpenStore> open() throws IOException {
    rebuilder().install(groupFilePath());
    lost = false;
    if (!AtomixStore.existsIn(paths.raftDirectory())) {
      lost = hasExport();
      return Optional.empty();
    }
    RaftGroupFile groupFile = readGroupFile();
    TlsRaftTransport transport = openTransport();
    AtomixStore store;
    try {
      store = AtomixStore.open(settings(groupFile), transport, fatalHandler);
    } catch (RaftDataLostException e) {
      transport.close();
      if (!hasExport()) {
        throw e;
      }
      System.err.println("cannot open the Raft store: " + e.getMessage());
      lost = true;
      return Optional.empty();
    }
    // To the other managers, a damaged log looks like a disk rollback.
    if (!hasDamagedLog()) {
      store.onDiskRollback(onDiskRollback);
    }
    return Optional.of(open(store, groupFile.group()));
  }

  private boolean hasExport() {
    return rebuilder().newestVersion(new TreeMap<>()).isPresent();
  }

  private RaftGroupFile readGroupFile() throws IOException {
    return GROUP_FILE_CODEC.read(Files.readAllBytes(groupFilePath()));
  }

  /**
   * Builds a store in a new Raft group from the documents. It replaces the current store at the
   * next {@link #open}.
   */
  void rebuild(DocumentSet documents) throws IOException, InterruptedException {
    ClusterState state =
        ClusterStateDocument.read(
            Objects.requireNonNull(documents.all().get(ClusterStateDocument.NAME)));
    IpAddress address = Objects.requireNonNull(state.spec().nodes().get(identity.node())).address();
    String group = RaftGroupNames.afterRecovery(readGroupFile().group(), state.epoch());
    RaftGroupFile groupFile = new RaftGroupFile(address, port(), group);
    Path staging = rebuilder().staging();
    delete(staging);
    checkFreeSpace();
    InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (TlsRaftTransport transport =
            TlsRaftTransport.open(loopback, identity::tls, TlsRaftTransport.Limits.DEFAULT);
        AtomixStore store =
            AtomixStore.bootstrap(settings(groupFile, staging), group, transport, fatalHandler)) {
      rebuilder().fill(store, documents);
    }
    new DurableFile(staging.resolve(groupFilePath().getFileName()))
        .write(GROUP_FILE_CODEC.write(groupFile));
    rebuilder().markComplete();
  }

  private OpenStore open(DocumentStore store, String group) {
    StoreEncryption encryption = new StoreEncryption(store, keyring);
    return new OpenStore(encryption.store(), encryption, group);
  }

  /** Creates a store with this manager as its only member. */
  OpenStore bootstrap(IpAddress address) throws IOException {
    RaftGroupFile groupFile = writeGroupFile(address, RaftGroupNames.first());
    return open(
        create(transport ->
            AtomixStore.bootstrap(settings(groupFile), groupFile.group(), transport, fatalHandler)),
        groupFile.group());
  }

  /** Creates a store that joins an existing group as soon as the leader adds it. */
  OpenStore join(MemberCommand.Join command) throws IOException {
    keyring.add(command.encryptionKeys().keys());
    RaftGroupFile groupFile = writeGroupFile(command.address(), command.group());
    SortedMap<MemberId, MemberAddress> known = new TreeMap<>();
    command.members().forEach(other -> known.put(other.member(), other.address()));
    return open(
        create(transport ->
            AtomixStore.join(
                settings(groupFile), groupFile.group(), known, transport, fatalHandler)),
        groupFile.group());
  }

  private interface StoreCreator {
    AtomixStore create(TlsRaftTransport transport) throws IOException;
  }

  /**
   * On failure, releases the port and deletes the new data for the next attempt. This is safe,
   * because the member has not sent anything yet.
   */
  private AtomixStore create(StoreCreator creator) throws IOException {
    boolean isNew = !AtomixStore.existsIn(paths.raftDirectory());
    TlsRaftTransport transport = openTransport();
    try {
      return creator.create(transport);
    } catch (IOException | RuntimeException e) {
      transport.close();
      if (isNew) {
        delete(paths.raftDirectory());
      }
      throw new IOException(paths.raftDirectory() + ": " + e.getMessage(), e);
    }
  }

  private RaftGroupFile writeGroupFile(IpAddress address, String group) throws IOException {
    RaftGroupFile groupFile = new RaftGroupFile(address, paths.ports().raft(), group);
    Files.createDirectories(paths.stateDirectory());
    checkFreeSpace();
    Path temporary = groupFilePath().resolveSibling("raft-group.json.new");
    try (FileChannel file =
        FileChannel.open(
            temporary,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(GROUP_FILE_CODEC.write(groupFile)));
      file.force(true);
    }
    Files.move(temporary, groupFilePath(), StandardCopyOption.ATOMIC_MOVE);
    return groupFile;
  }

  /** Fails early, because Atomix leaks threads in every attempt that fails on a full disk. */
  private void checkFreeSpace() throws IOException {
    long free = Files.getFileStore(paths.stateDirectory()).getUsableSpace();
    if (free < REQUIRED_BYTES) {
      throw new IOException(
          "%s has %d bytes free, but the Raft store needs %d; free up disk space"
              .formatted(paths.stateDirectory(), free, REQUIRED_BYTES));
    }
  }

  /**
   * Deletes the store and its keys after this manager has left the group. The store must be closed.
   */
  void discard() throws IOException {
    keyring.deleteAll();
    Path trash = paths.raftDirectory().resolveSibling("raft.deleted");
    delete(trash);
    if (Files.exists(paths.raftDirectory())) {
      Files.move(paths.raftDirectory(), trash, StandardCopyOption.ATOMIC_MOVE);
    }
    delete(trash);
    lost = false;
  }

  private static void delete(Path tree) throws IOException {
    if (!Files.notExists(tree)) {
      FileTrees.delete(tree);
    }
  }

  private Path groupFilePath() {
    return paths.stateDirectory().resolve("raft-group.json");
  }

  private RaftSettings settings(RaftGroupFile groupFile) {
    return settings(groupFile, paths.raftDirectory());
  }

  private RaftSettings settings(RaftGroupFile groupFile, Path directory) {
    MemberAddress address = new MemberAddress(groupFile.address().value(), groupFile.port());
    return new RaftSettings(
        identity.member(), address, directory, timing, RaftSettings.DiskLimits.DEFAULT);
  }

  private TlsRaftTransport openTransport() throws IOException {
    return TlsRaftTransport.open(
        paths.raftAddress(), identity::tls, TlsRaftTransport.Limits.DEFAULT);
  }

  /**
   * The initial Raft address of this manager and the name of its group. The JSON file is written
   * before the store is created and has no meaning without it. The store itself holds the current
   * address.
   */
  public record RaftGroupFile(IpAddress address, int port, String group) {}
}
