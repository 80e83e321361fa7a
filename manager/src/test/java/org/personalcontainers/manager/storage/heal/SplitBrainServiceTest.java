package org.personalcontainers.manager.storage.heal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.storage.SplitBrainResolution;
import org.personalcontainers.core.api.storage.SplitBrainResolution.Keep;
import org.personalcontainers.core.operation.SplitBrainChoice;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.core.status.BrickFileReport.Attributes;
import org.personalcontainers.core.status.BrickFileReport.ChangeType;
import org.personalcontainers.core.status.BrickFileReport.Copy;
import org.personalcontainers.core.status.BrickFileReport.FileType;
import org.personalcontainers.core.status.BrickFileReport.Outdated;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.VolumeFilePath;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.transport.agent.AgentEndpoints;

class SplitBrainServiceTest {
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final List<String> NODES = List.of("pi1", "pi2", "pi3");

  private final Map<String, List<Copy>> bricks = new HashMap<>();
  private final Set<String> emptyIndexes = new HashSet<>();
  private ApiFixture api = ApiFixture.of("nothing-to-do");
  private long freeBytes = 1000;

  private SplitBrainService service() {
    api.agents()
        .on(
            AgentEndpoints.READ_BRICK_FILES,
            (node, call) -> report(node, call.body().orElseThrow()));
    return new SplitBrainService(api.context());
  }

  private BrickFileReport report(NodeSpec node, BrickFileReport.Query query) {
    return new BrickFileReport(
        node.name().value(),
        freeBytes,
        bricks.getOrDefault(node.name().value(), List.of()).stream()
            .filter(copy ->
                query.files().isEmpty()
                    ? !copy.outdated().isEmpty() && !emptyIndexes.contains(node.name().value())
                    : query.files().contains(copy.parent().orElse(copy.gfid())))
            .toList(),
        true);
  }

  private static Gfid gfid(int number) {
    return new Gfid(new UUID(1, number).toString());
  }

  private static Attributes attributes(FileType type, long size) {
    return new Attributes(type, size, Instant.ofEpochSecond(1000 - size), "0644", 0, 0);
  }

  private void add(String node, String path, long size, ChangeType change, String... outdated) {
    FileType type = change == ChangeType.ENTRY ? FileType.DIRECTORY : FileType.FILE;
    List<Outdated> marks = Stream.of(outdated).map(other -> new Outdated(other, change)).toList();
    add(
        node,
        new Copy(
            gfid(path.hashCode()),
            Optional.empty(),
            new VolumeFilePath(path),
            attributes(type, size),
            marks));
  }

  private void add(String node, Copy copy) {
    bricks.computeIfAbsent(node, _ -> new ArrayList<>()).add(copy);
  }

  private void addEntry(String node, String path, int id, FileType type) {
    add(
        node,
        new Copy(
            gfid(id),
            Optional.of(gfid("/dir".hashCode())),
            new VolumeFilePath(path),
            attributes(type, id),
            List.of()));
  }

  /** A smaller version is newer. */
  private void diverge(String path, ChangeType change, long... sizes) {
    for (String node : NODES) {
      add(
          node,
          path,
          sizes[NODES.indexOf(node)],
          change,
          NODES.stream().filter(other -> !other.equals(node)).toArray(String[]::new));
    }
  }

  private List<String> list() throws InterruptedException {
    return service().list(DOCKER).files().stream()
        .map(file -> file.path() + " " + file.conflict() + " " + file.versions().size())
        .toList();
  }

  private SplitBrainResolution resolve(Keep keep, String... node) throws InterruptedException {
    return service()
        .resolve(
            RequestContext.of(new Caller("root", UserRole.ADMIN, "local")),
            DOCKER,
            new SplitBrainResolution.Request(
                Optional.empty(), keep, Stream.of(node).map(NodeName::new).findFirst()));
  }

  private void assertRefused(String phrase, Keep keep, String... node) {
    ApiException error = assertThrows(ApiException.class, () -> resolve(keep, node));
    assertTrue(String.valueOf(error.getMessage()).contains(phrase), error.getMessage());
    assertEquals(List.of(), api.context().state().ledger().operations().all());
  }

  @Test
  void listsOnlyFilesThatGlusterCannotHeal() throws InterruptedException {
    diverge("/data", ChangeType.DATA, 1, 2, 3);
    diverge("/mode", ChangeType.METADATA, 1, 1, 1);
    add("pi1", "/outdated", 1, ChangeType.DATA, "pi2", "pi3");
    add("pi2", "/outdated", 1, ChangeType.DATA, "pi1", "pi3");

    assertEquals(List.of("/data DATA 3", "/mode METADATA 3"), list());
  }

  @Test
  void findsFileThatIsMissingFromHealIndexes() throws InterruptedException {
    diverge("/data", ChangeType.DATA, 1, 2, 3);
    emptyIndexes.addAll(List.of("pi2", "pi3"));

    assertEquals(List.of("/data DATA 3"), list());
  }

  @Test
  void findsConflictingEntriesOfDirectory() throws InterruptedException {
    add("pi1", "/dir", 0, ChangeType.ENTRY, "pi2", "pi3");
    add("pi2", "/dir", 0, ChangeType.ENTRY, "pi1");
    add("pi3", "/dir", 0, ChangeType.ENTRY);
    for (String node : NODES) {
      boolean odd = node.equals("pi1");
      addEntry(node, "/dir/same", 1, FileType.FILE);
      addEntry(node, "/dir/file", odd ? 2 : 3, FileType.FILE);
      addEntry(node, "/dir/type", odd ? 4 : 5, odd ? FileType.FILE : FileType.DIRECTORY);
    }
    addEntry("pi1", "/dir/new", 6, FileType.FILE);

    assertEquals(List.of("/dir/file GFID 3", "/dir/type TYPE 3"), list());
    assertEquals("/dir/type", resolve(Keep.LARGEST).skipped().getFirst().path().value());
    assertEquals(
        List.of(
            new SplitBrainChoice(
                new VolumeFilePath("/dir/file"),
                gfid("/dir".hashCode()),
                true,
                new NodeName("pi2"))),
        ((VolumeTask.ResolveSplitBrain)
                api.context().state().ledger().operations().all().getFirst().task())
            .files());
  }

  @ParameterizedTest
  @CsvSource({"NEWEST, pi2, pi1 pi3", "LARGEST, pi3, pi1 pi2"})
  void savesVersionsThatAreNotKept(Keep keep, String kept, String saved)
      throws InterruptedException {
    diverge("/data", ChangeType.DATA, 2, 1, 3);

    SplitBrainResolution resolution = resolve(keep);

    assertEquals(kept, resolution.kept().getFirst().version().node().value());
    assertEquals(
        List.of(saved.split(" ")),
        resolution.savedIn().stream().map(place -> place.node().value()).toList());
  }

  @Test
  void neverChoosesArbiter() throws InterruptedException {
    api = ApiFixture.of("arbiter-removed-from-spec");
    diverge("/data", ChangeType.DATA, 2, 1, 0);

    assertEquals(List.of("/data DATA 2"), list());
    assertRefused("pi3 is the arbiter", Keep.NODE, "pi3");
  }

  @Test
  void refusesBadRequestsBeforeAnyChange() {
    assertRefused("has no files in split-brain", Keep.NEWEST);
    diverge("/data", ChangeType.DATA, 5, 5, 1);
    assertRefused("have the same size", Keep.LARGEST);
    assertRefused("pi9 has no brick", Keep.NODE, "pi9");
    freeBytes = 4;
    assertRefused("not enough space on pi1", Keep.NEWEST);
    api = ApiFixture.of("brick-process-killed");
    assertRefused("must be online", Keep.NEWEST);
    api = ApiFixture.of("local-driver-after-growth");
    assertRefused("is not replicated", Keep.NEWEST);
  }

  @Test
  void limitsSizeOfOperation() throws InterruptedException {
    IntStream.range(0, 400).forEach(i -> diverge("/data-" + i, ChangeType.DATA, 0, 0, 1));

    SplitBrainResolution resolution = resolve(Keep.LARGEST);

    assertTrue(resolution.remaining() > 0);
    assertEquals(400, resolution.kept().size() + resolution.remaining());
  }
}
