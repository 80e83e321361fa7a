package org.personalcontainers.manager.store.atomix;

import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;

/** Raft members in one JVM, each with its own directory, connected by the chaos network. */
final class TestRaftGroup implements AutoCloseable {
  /** For tests that provoke elections. A busy machine can make the leader step down. */
  static final RaftSettings.Timing FAST_ELECTIONS =
      new RaftSettings.Timing(
          Duration.ofMillis(800),
          Duration.ofMillis(80),
          Duration.ofMillis(400),
          Duration.ofSeconds(5));

  /** For groups of real members. A disk that stalls for a second does not cause an election. */
  static final RaftSettings.Timing NORMAL_ELECTIONS =
      new RaftSettings.Timing(
          Duration.ofSeconds(2),
          Duration.ofMillis(80),
          Duration.ofMillis(400),
          Duration.ofSeconds(10));

  /** For tests in which the first leader must stay, however busy the machine is. */
  static final RaftSettings.Timing STABLE_LEADER =
      new RaftSettings.Timing(
          Duration.ofSeconds(10),
          Duration.ofMillis(80),
          Duration.ofMillis(400),
          Duration.ofSeconds(10));

  static final RaftSettings.DiskLimits SMALL_LIMITS =
      new RaftSettings.DiskLimits(1024 * 1024, 1000, 1024 * 1024);

  private final Path directory;
  private final ChaosNetwork network;
  private final RaftSettings.DiskLimits limits;
  private final RaftSettings.Timing timing;
  private final Map<MemberId, AtomixStore> stores = new ConcurrentHashMap<>();
  private final SortedMap<MemberId, MemberAddress> started = new TreeMap<>();
  private final Collection<String> fatalErrors = new ConcurrentLinkedQueue<>();
  private int copies;

  TestRaftGroup(Path directory, long seed) {
    this(directory, seed, SMALL_LIMITS);
  }

  TestRaftGroup(Path directory, long seed, RaftSettings.DiskLimits limits) {
    this(directory, seed, limits, NORMAL_ELECTIONS);
  }

  TestRaftGroup(
      Path directory, long seed, RaftSettings.DiskLimits limits, RaftSettings.Timing timing) {
    this.timing = timing;
    this.directory = directory;
    this.network = new ChaosNetwork(seed);
    this.limits = limits;
  }

  static MemberId member(int number) {
    return new MemberId(new NodeName("pi" + number), "0123456789abcdef");
  }

  static MemberAddress address(MemberId member) {
    return new MemberAddress(member.node().value(), 7673);
  }

  ChaosNetwork network() {
    return network;
  }

  /** Returns the fatal errors that members have reported. */
  Collection<String> fatalErrors() {
    return fatalErrors;
  }

  Path directory(MemberId member) {
    return directory.resolve(member.toString());
  }

  RaftSettings settings(MemberId member) {
    return new RaftSettings(member, address(member), directory(member), timing, limits);
  }

  private FatalErrorHandler fatalHandler(MemberId member) {
    return (message, cause) -> fatalErrors.add(member + ": " + message + ": " + cause);
  }

  AtomixStore bootstrap(MemberId member) {
    started.put(member, address(member));
    return put(
        member,
        () ->
            AtomixStore.bootstrap(
                settings(member), "g1", network.endpoint(member), fatalHandler(member)));
  }

  AtomixStore join(MemberId member) {
    SortedMap<MemberId, MemberAddress> known = new TreeMap<>(started);
    return join(member, known);
  }

  AtomixStore join(MemberId member, SortedMap<MemberId, MemberAddress> known) {
    started.put(member, address(member));
    return put(
        member,
        () ->
            AtomixStore.join(
                settings(member), "g1", known, network.endpoint(member), fatalHandler(member)));
  }

  AtomixStore open(MemberId member) {
    return open(member, RaftSafetyInterceptor.ALL_RULES);
  }

  AtomixStore open(MemberId member, Set<RaftSafetyInterceptor.Rule> rules) {
    return put(
        member,
        () ->
            AtomixStore.open(
                settings(member), network.endpoint(member), fatalHandler(member), rules));
  }

  private interface Opener {
    AtomixStore run() throws IOException;
  }

  private AtomixStore put(MemberId member, Opener opener) {
    try {
      AtomixStore store = opener.run();
      stores.put(member, store);
      return store;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a group of the given size and waits until all members know each other. */
  AtomixStore growTo(int count) {
    AtomixStore first = bootstrap(member(1));
    eventually("the first member is the leader", () -> isLeader(first));
    for (int i = 2; i <= count; i++) {
      MemberId next = member(i);
      join(next);
      eventually(
          next + " joins",
          () -> leader().add(next, address(next)) instanceof StoreResult.Committed);
    }
    eventually(
        "all members know each other",
        () -> stores.values().stream().allMatch(store -> store.members().size() == count));
    return first;
  }

  Optional<AtomixStore> store(MemberId member) {
    return Optional.ofNullable(stores.get(member));
  }

  Collection<AtomixStore> stores() {
    return stores.values();
  }

  AtomixStore leader() {
    return Optional.ofNullable(stores.get(leaderId())).orElseThrow();
  }

  MemberId leaderId() {
    List<MemberId> found = new ArrayList<>();
    eventually(
        "a leader is elected",
        () -> {
          stores.entrySet().stream()
              .filter(entry -> isLeader(entry.getValue()))
              .map(Map.Entry::getKey)
              .forEach(found::add);
          return !found.isEmpty();
        });
    return found.getFirst();
  }

  static boolean isLeader(DocumentStore store) {
    return store.role() instanceof RaftRole.Leader;
  }

  /** Stops a member cleanly, and keeps its export. */
  void stop(MemberId member) {
    Optional.ofNullable(stores.remove(member)).orElseThrow().close();
  }

  /** Stops a member like kill -9, between two tasks of its Raft thread. Unwritten data is lost. */
  void kill(MemberId member) {
    AtomixStore store = Optional.ofNullable(stores.remove(member)).orElseThrow();
    Path copy = directory.resolve("copy-" + ++copies);
    store.node().halt(() -> copy(directory(member), copy));
    store.close();
    delete(directory(member));
    try {
      Files.move(copy, directory(member));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether all running members have the same state. */
  boolean isConsistent() {
    return stores.values().stream().map(store -> store.node().state()).distinct().count() == 1;
  }

  /** Stops a member and deletes its disk. */
  void destroy(MemberId member) {
    Optional.ofNullable(stores.remove(member)).ifPresent(AtomixStore::close);
    started.remove(member);
    delete(directory(member));
  }

  /** Copies a data directory without the export, which is not part of the Raft state. */
  static void copy(Path from, Path to) {
    try (Stream<Path> children = Files.list(from)) {
      Files.createDirectories(to);
      for (Path child : children.filter(child -> !child.endsWith("export")).toList()) {
        copyTree(from, child, to);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void copyTree(Path from, Path child, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(child)) {
      for (Path file : files.toList()) {
        if (!AtomicFiles.isTemporary(file)) {
          Files.copy(file, to.resolve(from.relativize(file).toString()));
        }
      }
    }
  }

  static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList().reversed()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    List.copyOf(stores.values()).forEach(AtomixStore::close);
    network.close();
  }
}
