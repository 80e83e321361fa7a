package org.personalcontainers.manager.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.NodeName;

class VersionedStoreTest {
  private static final MemberId PI1 = new MemberId(new NodeName("pi1"), "0123456789abcdef");

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore raw = group.bootstrap(PI1, new MemberAddress("192.0.2.1", 7673));
  private final List<String> messages = new ArrayList<>();

  /** Not idempotent, so that a second application shows. */
  private static StateSchema.Migration append(String suffix) {
    return new StateSchema.Migration() {
      @Override
      public DocumentContent migrate(StoredDocument document) {
        return document.name().value().startsWith("note/")
            ? DocumentContent.of(document.content().text() + suffix)
            : document.content();
      }

      @Override
      public DocumentContent revert(StoredDocument document) {
        return DocumentContent.of(document.content().text().replaceFirst(suffix + "$", ""));
      }
    };
  }

  /** Starts a manager that has these migrations, as the leader of a new term. */
  private VersionedStore manager(StateSchema.Migration... migrations) {
    group.elect(PI1);
    return new VersionedStore(raw, new StateSchema(List.of(migrations)), messages::add);
  }

  private StoreResult put(DocumentStore store, String name) {
    DocumentWrite write =
        new DocumentWrite.Put(
            new DocumentName(name), DocumentWrite.ABSENT, DocumentContent.of("x"));
    return store.commit(raw.role().term(), List.of(write));
  }

  private StoreResult confirm(DocumentStore store) {
    return store.confirmLeadership(raw.role().term());
  }

  private StoreResult migrate(VersionedStore store) {
    return store.migrate(raw.role().term());
  }

  private String text(String name) {
    return raw.get(new DocumentName(name)).orElseThrow().content().text();
  }

  @Test
  void newStoreGetsCurrentVersionWithoutMigration() {
    DocumentStore store = manager(append("2"));
    confirm(store);
    assertTrue(raw.all().isEmpty());
    put(store, "note/a");
    confirm(manager(append("2")));
    assertEquals("{\"version\":2}", text("schema"));
    assertEquals("x", text("note/a"));
  }

  @Test
  void appliesMigrationsInOrderAndOnce() {
    DocumentStore old = manager();
    put(old, "note/a");
    put(old, "other");
    migrate(manager(append("2"), append("3")));
    put(manager(append("2"), append("3")), "note/b");
    migrate(manager(append("2"), append("3")));
    assertEquals(List.of("x23", "x", "x"), List.of(text("note/a"), text("note/b"), text("other")));
    assertEquals(
        List.of(
            "migrated the cluster state to schema version 2",
            "migrated the cluster state to schema version 3"),
        messages);
  }

  @Test
  void nextLeaderContinuesInterruptedMigration() {
    DocumentStore old = manager();
    put(old, "note/a");
    put(old, "note/b");
    group.dropResponses(true);
    assertInstanceOf(StoreResult.Unknown.class, migrate(manager(append("2"))));
    assertEquals(List.of("x2", "x"), List.of(text("note/a"), text("note/b")));
    group.dropResponses(false);
    assertEquals(
        List.of("x2", "x2"),
        manager(append("2")).all().values().stream()
            .limit(2)
            .map(it -> it.content().text())
            .toList());
    assertInstanceOf(StoreResult.Incompatible.class, put(manager(), "note/c"));
    assertInstanceOf(StoreResult.Committed.class, confirm(manager(append("2"))));
    assertEquals(List.of("x2", "x2"), List.of(text("note/a"), text("note/b")));
  }

  @Test
  void rejectsWritesToNewerSchema() {
    put(manager(append("2")), "note/a");
    var before = raw.all();
    assertEquals(
        new StoreResult.Incompatible(
            "the cluster state has schema version 2, but this manager supports only version 1;"
                + " upgrade personal-containers-manager on this node"),
        put(manager(), "note/b"));
    assertEquals(before, raw.all());
  }

  @Test
  void failingMigrationNamesDocument() {
    put(manager(), "note/a");
    VersionedStore store =
        manager(_ -> {
          throw new IllegalStateException("bad field");
        });
    String reason = migrate(store).describe();
    assertTrue(
        reason.startsWith("cannot migrate document note/a to schema version 2: bad"), reason);
    assertEquals("{\"version\":1}", text("schema"));
  }

  @Test
  void oldAndNewManagersTakeTurnsUntilTheMigration() {
    put(manager(), "note/a");
    DocumentStore upgraded = manager(append("2"), append("3"));
    upgraded.commit(
        raw.role().term(),
        List.of(
            new DocumentWrite.Put(
                new DocumentName("note/b"), DocumentWrite.ABSENT, DocumentContent.of("y23"))));

    assertEquals("x23", upgraded.get(new DocumentName("note/a")).orElseThrow().content().text());
    assertEquals(List.of("x", "y"), List.of(text("note/a"), text("note/b")));
    assertInstanceOf(StoreResult.Committed.class, put(manager(), "note/c"));
  }

  @Test
  void packageDeclaresItsSchemaVersion() throws IOException {
    assertTrue(
        Files.readAllLines(Path.of("src/deb/control/control"))
            .contains(
                "Provides: personal-containers-schema (= %d)"
                    .formatted(StateSchema.CURRENT.version())));
  }
}
