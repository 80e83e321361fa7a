package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.api.cluster.DynamicDnsStatus;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.api.workload.Catalogue;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.api.workload.StackOwners;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;
import org.personalcontainers.manager.access.UserRecord;
import org.personalcontainers.manager.cluster.join.AdmissionRecord;
import org.personalcontainers.manager.cluster.join.JoinKeyRecord;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.monitoring.alerts.AlertRepository;
import org.personalcontainers.manager.monitoring.health.OpenFindingsRecord;
import org.personalcontainers.manager.monitoring.health.check.AlertFailure;
import org.personalcontainers.manager.monitoring.health.check.MaintenanceRecord;
import org.personalcontainers.manager.storage.backup.BackupRecords;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StateSchema;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.VersionedStore;
import org.personalcontainers.manager.store.encryption.StoreEncryption.EncryptionMarker;
import org.personalcontainers.manager.store.events.EventWriter.EventRepository;
import org.personalcontainers.manager.store.secret.SecretRecord;
import org.personalcontainers.manager.workload.certificates.AcmeAccountRecord;
import org.personalcontainers.manager.workload.certificates.AcmeOrderRecord;
import org.personalcontainers.manager.workload.certificates.CertificateRecord;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.manager.workload.registry.ImageUpdateRecord;
import org.personalcontainers.manager.workload.stack.IngressNetworkAssignments;
import org.personalcontainers.manager.workload.stack.SourceRecord;
import org.personalcontainers.manager.workload.stack.StackPasswords;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.VerificationRecord;
import org.personalcontainers.manager.workload.stack.VolumePins;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * Reads state that earlier versions stored. Never edit or regenerate a sample: add a default or a
 * migration instead. The keys in the samples were generated for this test.
 */
final class StoredStateSamplesTest {
  private static final Path SAMPLES = Path.of("src/test/resources/stored-state");

  /** The reader of each kind of document. The kind is the first segment of the name. */
  static final Map<String, Consumer<DocumentContent>> READERS =
      Map.ofEntries(
          json("acme-account", AcmeAccountRecord.class),
          json("admission", AdmissionRecord.class),
          json("alert-failure", AlertFailure.class),
          json("alert-mutes", AlertRepository.StoredMutes.class),
          json("alerts", AlertRepository.SentAlerts.class),
          text("authority", ClusterCa::fromPem),
          json("backup/access", RepositoryAccess.class),
          json("backup/results", BackupRecords.Results.class),
          json("certificate", CertificateRecord.class),
          json("certificate-order", AcmeOrderRecord.class),
          json("cluster", ClusterState.class),
          text("dismissed", MemberId::parse),
          json("events", EventRepository.Segment.class),
          json("findings", OpenFindingsRecord.class),
          json("history", RevisionList.Revision.class),
          json("image-update", ImageUpdateRecord.class),
          json("ingress-network", IngressNetworkAssignments.Assignment.class),
          text("invited", MemberId::parse),
          json("jobs", JobList.class),
          json("catalogue", Catalogue.Directory.class),
          json("key", JoinKeyRecord.class),
          json("maintenance", MaintenanceRecord.class),
          json("verification", VerificationRecord.class),
          json("dynamic-dns", DynamicDnsStatus.class),
          json("registry", RegistryLoginRecord.class),
          text("revoked-keys", RevokedKeys::parse),
          json("schema", StateSchema.StoredVersion.class),
          json("secret", SecretRecord.class),
          json("source", SourceRecord.class),
          json("stack", StackRevision.class),
          text("stack-file", GzipCodec::decode),
          json("stack-import", PendingImport.class),
          json("stack-owners", StackOwners.class),
          json("stack-passwords", StackPasswords.Retained.class),
          json("stack-pending", StackRevision.class),
          json("ui-route", UiRoute.class),
          json("user", UserRecord.class),
          json("vault", EncryptionMarker.class),
          json("volume-pins", VolumePins.StoredPins.class));

  private static final Pattern CREATES_NAME =
      Pattern.compile("new DocumentName\\(|DocumentName\\.of\\(");

  /** A literal in a document name, or a constant of a class that creates such names. */
  private static final Pattern KIND =
      Pattern.compile(
          "(?:DocumentName(?:\\.of)?\\(\\s*|static final String (?!\\w+_LANE)\\w+"
              + " =\\s*)\"([a-z][a-z-]*)[\"/]");

  private static Map.Entry<String, Consumer<DocumentContent>> text(
      String kind, Consumer<String> parser) {
    return Map.entry(kind, content -> parser.accept(content.text()));
  }

  private static <T> Map.Entry<String, Consumer<DocumentContent>> json(String kind, Class<T> type) {
    return Map.entry(kind, new JsonDocumentReader<>(kind, type));
  }

  record JsonDocumentReader<T>(String kind, Class<T> type) implements Consumer<DocumentContent> {
    @Override
    public void accept(DocumentContent content) {
      JsonCodec<T> codec = JsonCodec.stored(type);
      assertRetained(
          kind, JsonText.parse(content.bytes()), codec.toTree(codec.read(content.bytes())));
    }
  }

  /** Finds a renamed optional field, which would be read without an error but lose its value. */
  static void assertRetained(String path, JsonValue sample, JsonValue written) {
    if (sample instanceof JsonValue.Fields(var old)
        && written instanceof JsonValue.Fields(var now)) {
      old.forEach((name, value) ->
          assertRetained(path + "." + name, value, now.getOrDefault(name, new JsonValue.Null())));
    } else if (sample instanceof JsonValue.Items(var old)
        && written instanceof JsonValue.Items(var now)
        && old.size() == now.size()) {
      for (int i = 0; i < old.size(); i++) {
        assertRetained(path + "[" + i + "]", old.get(i), now.get(i));
      }
    } else {
      assertEquals(sample, written, path);
    }
  }

  /** Each directory has the documents of one store, including its schema version. */
  static List<Path> stores() throws IOException {
    try (Stream<Path> files = Files.list(SAMPLES)) {
      return files.filter(Files::isDirectory).sorted().toList();
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("stores")
  void readsEveryDocumentAfterMigration(Path directory) throws IOException {
    DocumentStore store =
        new InMemoryRaftGroup()
            .bootstrap(MemberId.parse("pi1.0123456789abcdef"), new MemberAddress("pi1", 7673));
    long term = store.role().term();
    for (Path file : files(directory)) {
      DocumentName name = new DocumentName(directory.relativize(file).toString());
      DocumentContent content = DocumentContent.of(Files.readAllBytes(file));
      store.commit(term, List.of(new DocumentWrite.Put(name, DocumentWrite.ABSENT, content)));
    }
    assertInstanceOf(
        StoreResult.Committed.class,
        new VersionedStore(store, StateSchema.CURRENT, _ -> {}).migrate(term));
    for (StoredDocument document : store.all().values()) {
      String kind = document.name().value().split("/", 2)[0];
      Objects.requireNonNull(
              READERS.get(kind.equals("backup") ? document.name().value() : kind),
              "no reader for " + kind)
          .accept(document.content());
    }
  }

  @Test
  void everyKindOfDocumentHasSample() throws IOException {
    Set<String> inSources = new TreeSet<>();
    for (Path file : files(Path.of("src/main/java"))) {
      String code = Files.readString(file);
      if (CREATES_NAME.matcher(code).find()) {
        KIND.matcher(code).results().forEach(match -> inSources.add(match.group(1)));
      }
    }
    Set<String> inSamples = new TreeSet<>();
    for (Path store : stores()) {
      files(store).forEach(file -> inSamples.add(store.relativize(file).getName(0).toString()));
    }
    assertEquals(inSources, inSamples, "add a sample to " + SAMPLES);
  }

  /** The archive has a manager's identity, keyring, Raft snapshot and Raft log. */
  @Test
  void startsFromStateDirectoryOfEarlierVersion(@TempDir Path directory) throws Exception {
    SingleManagerFixture manager = new SingleManagerFixture(directory);
    try (ZipInputStream zip =
        new ZipInputStream(Files.newInputStream(SAMPLES.resolve("manager-v1.zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = manager.paths().stateDirectory().resolve(entry.getName());
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.copy(zip, file);
      }
    }
    try (ClusterLifecycle lifecycle = manager.start()) {
      DocumentName last = new DocumentName("secret/in-log");
      eventually("the log is applied", () -> lifecycle.documents().containsKey(last));
      for (DocumentName name : List.of(new DocumentName("secret/in-snapshot"), last)) {
        String text = Objects.requireNonNull(lifecycle.documents().get(name)).content().text();
        assertTrue(text.contains("\"salt\""), name + " is decrypted");
      }
      assertTrue(manager.identity().identity().member().isPresent(), "it has its certificate");
    }
  }
}
