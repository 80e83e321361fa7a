package org.personalcontainers.agent.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.workload.AgentUploadRequest;
import org.personalcontainers.core.api.workload.UploadPiece;
import org.personalcontainers.core.api.workload.UploadPiece.UploadEntry;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.api.workload.UploadResult.UploadState;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests uploads into a directory that simulates the cluster volume. */
class UploadEndpointTest {
  private static final HostPath VOLUME = new HostPath("/opt/docker");
  private static final String ID = "a".repeat(32);
  private static final UploadEntry ROOT = new UploadEntry("", 0755, 0, Optional.empty());

  private final SortedMap<HostPath, MountStatus> mounts = new TreeMap<>();
  @TempDir Path root;
  private Path html;
  private Path uploads;

  @BeforeEach
  void mount() throws IOException {
    html = Files.createDirectories(root.resolve("opt/docker/services")).resolve("blog/html");
    uploads = Files.createDirectories(root.resolve("opt/docker/private")).resolve(".uploads");
    mounts.put(
        VOLUME,
        new MountStatus(
            new MountStatus.Source.Directory(VOLUME),
            MountStatus.Health.RESPONSIVE,
            MountStatus.Tree.COMPLETE));
  }

  private static UploadEntry file(String path, long offset, String text) {
    return new UploadEntry(
        path,
        0750,
        offset,
        Optional.of(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
  }

  private static UploadPiece piece(String id, boolean first, boolean last, UploadEntry... entries) {
    return new UploadPiece(
        BindSourcePath.of("html"), id, first, last, List.of(entries), UploadPiece.Mode.CREATE);
  }

  private static String json(UploadPiece piece) {
    AgentUploadRequest request =
        new AgentUploadRequest(VOLUME, VOLUME.resolve("services/blog/html"), Optional.of(piece));
    return new String(
        JsonCodec.of(AgentUploadRequest.class).write(request), StandardCharsets.UTF_8);
  }

  private ServerResponse post(String json) throws InterruptedException {
    return new UploadEndpoint(root, () -> Fact.known(mounts))
        .route()
        .handle(
            new ServerRequest(
                "POST",
                "/v1/uploads",
                new TreeMap<>(),
                json.getBytes(StandardCharsets.UTF_8),
                new RemotePeer.LocalUser("root", "root")));
  }

  private UploadState send(boolean first, boolean last, UploadEntry... entries)
      throws InterruptedException {
    ServerResponse response = post(json(piece(ID, first, last, entries)));
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    return JsonCodec.of(UploadResult.class).read(response.body()).state();
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> children = Files.list(directory)) {
      return children.toList();
    }
  }

  @Test
  void contentAppearsOnlyWithLastPiece() throws Exception {
    assertEquals(UploadState.PENDING, send(true, false, ROOT, file("a b+%.sh", 0, "he")));
    assertEquals(UploadState.PENDING, send(false, false, file("a b+%.sh", 2, "ll")));
    assertEquals(
        UploadState.PENDING, send(false, false, file("a b+%.sh", 2, "ll")), "a repeated piece");
    assertFalse(Files.exists(html.getParent()));

    assertEquals(UploadState.UPLOADED, send(false, true, file("a b+%.sh", 4, "o")));

    assertEquals("hello", Files.readString(html.resolve("a b+%.sh")));
    assertEquals(
        PosixFilePermissions.fromString("rwxr-x---"),
        Files.getPosixFilePermissions(html.resolve("a b+%.sh")));
    assertEquals(List.of(), list(uploads));
  }

  @Test
  void keepsNonAsciiNames() throws Exception {
    send(true, true, ROOT, file("café", 0, "x"));
    assertTrue(list(html).getFirst().toUri().toString().endsWith("/caf%C3%A9"));
  }

  @Test
  void uploadsSingleFile() throws Exception {
    assertEquals(UploadState.UPLOADED, send(true, true, file("", 0, "data")));
    assertEquals("data", Files.readString(html));
  }

  @Test
  void keepsDataThatAppearedDuringUpload() throws Exception {
    send(true, false, ROOT, file("index.html", 0, "local"));
    Files.writeString(Files.createDirectories(html).resolve("index.html"), "live");

    assertEquals(UploadState.EXISTS, send(false, true));

    assertEquals("live", Files.readString(html.resolve("index.html")));
    assertEquals(List.of(), list(uploads));
  }

  @Test
  void doesNotFollowSymbolicLinkInTargetPath() throws Exception {
    Path outside = Files.createDirectory(root.resolve("etc"));
    send(true, false, ROOT);
    Files.createSymbolicLink(html.getParent(), outside);

    assertEquals(UploadState.EXISTS, send(false, true, file("x", 0, "x")));
    assertEquals(List.of(), list(outside));
  }

  @ParameterizedTest
  @CsvSource({
    "NAME, ../../../../../x",
    "NAME, /etc/x",
    "NAME, a/../../x",
    "488, 2536",
    "aaaaaaaa, ../../..",
    "services/blog/html, private/x",
    "services/blog/html, services/../../x"
  })
  void rejectsTraversalAndSetuid(String valid, String invalid) throws Exception {
    String json = json(piece(ID, true, true, ROOT, file("NAME", 0, "x")));
    assertEquals(400, post(json.replace(valid, invalid)).status());
    assertFalse(Files.exists(uploads));
  }

  @Test
  void deletesInterruptedUploadAndDoesNotResumeIt() throws Exception {
    send(true, false, ROOT, file("x", 0, "x"));
    Files.setLastModifiedTime(uploads.resolve(ID + "/active"), FileTime.from(Instant.EPOCH));
    String other = "b".repeat(32);
    post(json(piece(other, true, false, ROOT)));

    assertEquals(List.of(uploads.resolve(other)), list(uploads));
    assertEquals(503, post(json(piece(ID, false, true))).status());
    assertFalse(Files.exists(html));
  }

  @Test
  void writesNothingWhileVolumeIsNotMounted() throws Exception {
    mounts.clear();
    assertEquals(503, post(json(piece(ID, true, true, ROOT))).status());
    assertFalse(Files.exists(uploads));
  }

  @Test
  void overwritesWithoutFollowingLinksOrDeletingFiles() throws Exception {
    send(true, true, ROOT, file("index", 0, "long old text"), file("other", 0, "kept"));
    Path outside = Files.writeString(root.resolve("shadow"), "secret");
    Files.createSymbolicLink(html.resolve("link"), outside);
    Files.createSymbolicLink(html.resolve("directory"), root);

    for (String path : List.of("index", "link", "directory/shadow")) {
      var piece =
          new UploadPiece(
              BindSourcePath.of("html"),
              ID,
              true,
              true,
              List.of(file(path, 0, "new")),
              UploadPiece.Mode.OVERWRITE);
      assertEquals(path.contains("/") ? 503 : 200, post(json(piece)).status());
    }

    assertEquals("new", Files.readString(html.resolve("index")));
    assertEquals("kept", Files.readString(html.resolve("other")));
    assertEquals("secret", Files.readString(outside));
  }
}
