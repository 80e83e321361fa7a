package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.index.ApiEndpoints;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.StepEnvelope;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.manager.cluster.membership.MemberCommand;
import org.personalcontainers.manager.cluster.peer.PeerBroadcast;
import org.personalcontainers.manager.cluster.peer.PeerRequest;
import org.personalcontainers.manager.server.StoredStateSamplesTest.JsonDocumentReader;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StateSchema;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Reads the JSON documents and messages of each release. The first line of a file is its schema
 * version. Each other line has the name of a format, a tab and a sample. See CONTRIBUTING.md.
 */
final class ReleasedFormatsTest {
  private static final Path SAMPLES = Path.of("src/test/resources/released-formats");
  private static final String RELEASE = "formats.release";
  private static final String DOCUMENT = "document ";
  private static final int CANDIDATES = 70;

  /** Returns the current type of each format. The names do not depend on those of the classes. */
  private static Map<String, Class<?>> formats() throws ReflectiveOperationException {
    Map<String, Class<?>> formats = new TreeMap<>();
    ApiEndpoints.all().forEach(endpoint -> add(formats, "api", endpoint));
    for (Field field : AgentEndpoints.class.getFields()) {
      if (field.get(null) instanceof ApiEndpoint<?, ?> endpoint) {
        add(formats, "agent", endpoint);
      }
    }
    add(formats, "agent", MemberCommand.ENDPOINT);
    // These are parts of other formats, whose samples would lack some of their many kinds.
    formats.put("part step", Step.class);
    formats.put("part job", BackgroundJob.class);
    formats.put("part ledger entry", LedgerEntry.class);
    formats.put("part operation", OperationTask.class);

    formats.put("api error", ApiError.class);
    formats.put("backup manifest", BackupManifest.class);
    formats.put("peer request", PeerRequest.class);
    formats.put("peer state", PeerRequest.PeerState.class);
    formats.put("peer response", PeerRequest.ForwardedResponse.class);
    formats.put("peer broadcast", PeerBroadcast.class);
    for (var reader : StoredStateSamplesTest.READERS.values()) {
      if (reader instanceof JsonDocumentReader<?> json) {
        formats.put(DOCUMENT + json.kind(), json.type());
      }
    }
    formats.values().removeAll(List.of(NoBody.class, byte[].class, Object.class));
    return formats;
  }

  private static void add(
      Map<String, Class<?>> formats, String server, ApiEndpoint<?, ?> endpoint) {
    String name = String.join(" ", server, endpoint.method(), endpoint.path());
    formats.put(name + " request", endpoint.requestType());
    formats.put(name + " response", endpoint.responseType());
  }

  static List<Path> releases() throws IOException {
    try (Stream<Path> files = Files.list(SAMPLES)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void readsEverySampleWithoutLosingValues(Path release) throws Exception {
    Map<String, Class<?>> formats = formats();
    List<String> lines = Files.readAllLines(release);
    int schema = Integer.parseInt(lines.getFirst());
    for (String line : lines.subList(1, lines.size())) {
      String name = line.substring(0, line.indexOf('\t'));
      byte[] sample = line.substring(name.length() + 1).getBytes(StandardCharsets.UTF_8);
      byte[] json = name.startsWith(DOCUMENT) ? migrate(name, sample, schema) : sample;
      Class<?> type = Objects.requireNonNull(formats.get(name), name + " no longer exists");
      Object value = assertDoesNotThrow(() -> read(type, json), name);
      StoredStateSamplesTest.assertRetained(
          name, JsonText.parse(json), JsonText.parse(write(type, value)));
    }
  }

  private static byte[] migrate(String format, byte[] sample, int schema) {
    DocumentName name = new DocumentName(format.substring(DOCUMENT.length()));
    DocumentContent content = DocumentContent.of(sample);
    for (var migration : StateSchema.CURRENT.migrations().stream().skip(schema - 1L).toList()) {
      content = migration.migrate(new StoredDocument(name, 1, content));
    }
    return content.bytes();
  }

  /** Keeps the first value of each format, and each one with a new field, kind or constant. */
  @Test
  @EnabledIfSystemProperty(named = RELEASE, matches = ".+")
  void writesSamplesOfNewRelease() throws Exception {
    List<String> lines = new ArrayList<>(List.of(String.valueOf(StateSchema.CURRENT.version())));
    Set<Object> covered = new HashSet<>();
    SampleGenerator generator = new SampleGenerator();
    for (var format : formats().entrySet()) {
      int lastKept = 0;
      for (int i = 0; i < lastKept + CANDIDATES; i++) {
        Object value = generator.of(format.getValue());
        int before = covered.size();
        cover(value, covered);
        if (i == 0 || covered.size() > before) {
          lastKept = i;
          lines.add(
              format.getKey()
                  + "\t"
                  + new String(write(format.getValue(), value), StandardCharsets.UTF_8));
        }
      }
    }
    Files.write(SAMPLES.resolve(System.getProperty(RELEASE) + ".tsv"), lines);
  }

  /**
   * Collects the records, constants and non-empty fields of a value. Returns false if it is empty.
   */
  private static boolean cover(Object value, Set<Object> covered)
      throws ReflectiveOperationException {
    if (value instanceof Optional<?> optional) {
      return optional.isPresent() && cover(optional.get(), covered);
    } else if (value instanceof Map<?, ?> map) {
      return cover(map.keySet(), covered) && cover(map.values(), covered);
    } else if (value instanceof Collection<?> items) {
      for (Object item : items) {
        cover(item, covered);
      }
      return !items.isEmpty();
    } else if (value instanceof Enum<?>) {
      covered.add(value);
    } else if (value.getClass().isRecord()) {
      covered.add(value.getClass());
      for (RecordComponent component : SampleGenerator.components(value.getClass())) {
        if (cover(component.getAccessor().invoke(value), covered)) {
          covered.add(component.getAccessor());
        }
      }
    }
    return true;
  }

  private static Object read(Class<?> type, byte[] json) {
    return type == StepEnvelope.class
        ? AgentMessageCodec.readEnvelope(json)
        : JsonCodec.large(type).read(json);
  }

  private static <T> byte[] write(Class<T> type, Object value) {
    if (value instanceof StepEnvelope(StepRequest.Known request, var payload)) {
      return AgentMessageCodec.write(request, payload);
    }
    return JsonCodec.large(type).write(type.cast(value));
  }
}
