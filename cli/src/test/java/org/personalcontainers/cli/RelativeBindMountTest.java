package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.workload.UploadPiece;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.api.workload.UploadResult.UploadState;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Tests bind mounts of local paths against the real API, with an agent that records the pieces. */
final class RelativeBindMountTest extends ShopStackFixture {
  private static final String BASE = "/opt/docker/services/shop";

  private final List<UploadPiece> pieces = new CopyOnWriteArrayList<>();
  private final Set<HostPath> existing = ConcurrentHashMap.newKeySet();

  @BeforeEach
  void startAgent() {
    fixture
        .apiFixture()
        .setUploadSink((_, request) -> {
          if (existing.contains(request.path())) {
            return new UploadResult(request.path(), UploadState.EXISTS);
          }
          request.piece().ifPresent(pieces::add);
          boolean done =
              request.piece().filter(UploadPiece::last).isPresent() && existing.add(request.path());
          return new UploadResult(
              request.path(), done ? UploadState.UPLOADED : UploadState.PENDING);
        });
  }

  private CliResult deploy(String volumes, String option) throws IOException {
    String compose =
        file("shop/compose.yml", "services: {web: {image: a, volumes: [" + volumes + "]}}");
    return fixture.run("stack", "deploy", compose, option);
  }

  private String uploaded(String path) {
    return pieces.stream()
        .flatMap(piece -> piece.entries().stream())
        .filter(entry -> entry.path().equals(path))
        .map(entry ->
            new String(
                Base64.getDecoder().decode(entry.content().orElseThrow()), StandardCharsets.UTF_8))
        .collect(Collectors.joining());
  }

  @Test
  void dryRunShowsMappingAndUploadsNothing() throws IOException {
    file("shop/html/index.html", "hello");
    file("shop/app.conf", "a=1");
    file("shop/acme.json", "");
    file("shop/state.db", "rows");
    file("home/music/a.mp3", "la");

    CliResult result =
        deploy(
            "'./html:/h', './app.conf:/c', './acme.json:/a', './state.db:/s:rw', '~/music:/m',"
                + " '../up:/u:ro'",
            "--dry-run");

    assertEquals(
        """
        SERVICE  CHANGE
        web      Create

        Changes to service web:
          + image: a

        MOUNT        ON THE CLUSTER                         ACTION
        ../up        /opt/docker/services/shop/_parent/up   Create directory if missing
        ./acme.json  /opt/docker/services/shop/acme.json    Upload
        ./app.conf   read-only config                       Deploy with the stack
        ./html       /opt/docker/services/shop/html         Upload
        ./state.db   /opt/docker/services/shop/state.db     Upload
        ~/music      /opt/docker/services/shop/_home/music  Upload

        SERVICE  PATH  STORAGE  SOURCE                                 SURVIVES NODE LOSS
        web      /h    Shared   /opt/docker/services/shop/html         Yes
        web      /a    Shared   /opt/docker/services/shop/acme.json    Yes
        web      /s    Shared   /opt/docker/services/shop/state.db     Yes
        web      /m    Shared   /opt/docker/services/shop/_home/music  Yes
        web      /u    Shared   /opt/docker/services/shop/_parent/up   Yes

        Reachable at:  No address. To add one, use --domain HOST
        Fails over:    Yes
        Backed up:     No, backups are not set up or are paused. See pcctl backup init --help
        """,
        result.out(),
        result.err());
    assertEquals(List.of(), pieces);
  }

  @Test
  void rendersConfigsAndVolumePaths() throws IOException {
    Files.setPosixFilePermissions(
        Path.of(file("shop/run.sh", "true")), PosixFilePermissions.fromString("rwx------"));

    CliResult result =
        deploy(
            "'./a:/a:ro', {type: bind, source: 'b c', target: /b, read_only: true}, './run.sh:/run.sh'",
            "--no-wait");

    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    RenderedStack stack =
        new StackRepository(cluster.documents()).revisions(SHOP).getFirst().stack();
    for (String part :
        List.of(
            BASE + "/a:/a:ro",
            BASE + "/b_c-",
            "target: /run.sh",
            "mode: 0555",
            stack.configs().firstKey().value())) {
      assertTrue(stack.compose().contains(part), stack.compose());
    }
    assertInstanceOf(
        ComposeParseResult.Parsed.class,
        ComposeYaml.parse("-", stack.compose(), VariableValues.NONE));
  }

  @Test
  void changedFileUpdatesService() throws IOException {
    file("shop/app.conf", "a=1");
    deploy("'./app.conf:/c'", "--yes");
    file("shop/app.conf", "a=2");
    String plan = deploy("'./app.conf:/c'", "--dry-run").out();
    assertTrue(plan.contains("Update") && plan.contains("~ configs[app.conf-"), plan);
  }

  @Test
  void uploadsDirectoryInPiecesWithoutSymbolicLinks() throws IOException {
    String large =
        IntStream.range(0, 150_000).mapToObj(Integer::toString).collect(Collectors.joining());
    file("shop/html/sub/large.txt", large);
    for (int i = 0; i < 60; i++) {
      file("shop/html/" + i, "file " + i);
    }
    Files.createSymbolicLink(directory.resolve("shop/html/link"), Path.of(file("key", "private")));

    CliResult result = deploy("'./html:/h'", "--no-wait");

    assertTrue(result.out().contains("Uploaded ./html (61 files)"), result.out() + result.err());
    assertTrue(result.err().contains("are not uploaded: link"), result.err());
    assertEquals(large, uploaded("sub/large.txt"));
    assertEquals("file 59", uploaded("59"));
    assertEquals("", uploaded("link"));
    assertEquals(1, pieces.stream().filter(UploadPiece::first).count());
    assertTrue(pieces.getLast().last());
  }

  @Test
  void redeploymentReportsThatContentIsNotUploaded() throws IOException {
    file("shop/html/index.html", "one");
    deploy("'./html:/h'", "--yes");
    file("shop/html/index.html", "two");

    CliResult again = deploy("'./html:/h'", "--yes");

    assertEquals(ExitCode.SUCCESS, again.code(), again.err());
    assertTrue(
        again.err().contains("./html is not uploaded because " + BASE + "/html already exists"),
        again.err());
    assertEquals("one", uploaded("index.html"));
  }

  @Test
  void failedUploadDeploysNothing() throws IOException {
    file("shop/html/index.html", "one");
    fixture
        .apiFixture()
        .setUploadSink((_, request) -> {
          if (request.piece().isPresent()) {
            throw new IOException("no space left on device");
          }
          return new UploadResult(request.path(), UploadState.PENDING);
        });

    CliResult result = deploy("'./html:/h'", "--yes");

    assertTrue(result.err().contains("no space left on device"), result.err());
    assertEquals(Optional.empty(), desiredStack());
  }

  @Test
  void doesNotUploadWholeHomeDirectory() throws IOException {
    file("home/.ssh/key", "private");
    CliResult result = deploy("'~:/h', '..:/p'", "--no-wait");
    assertTrue(result.err().contains("contains your home directory"), result.err());
    assertEquals(List.of(), pieces);
  }

  @Test
  void pipedFileCannotMountOutsideTheCurrentDirectory() throws IOException {
    file("home/.ssh/key", "private");
    String compose = "services: {web: {image: a, volumes: ['~/.ssh:/keys']}}";

    CliResult result = fixture.piped(compose, "stack", "deploy", "-", "--name=shop", "--no-wait");

    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.err());
    assertTrue(result.err().contains("outside the current directory"), result.err());
    assertEquals(List.of(), pieces);
  }

  @Test
  void checkRejectsFilesThatExceedLimitAfterCompression() throws IOException {
    byte[] noise = new byte[400_000];
    new Random(1).nextBytes(noise);
    String compose =
        file("compose.yml", "services: {web: {image: a, volumes: ['./a:/a', './b:/b']}}");
    Files.write(directory.resolve("a"), noise);
    Files.write(directory.resolve("b"), noise);

    CliResult result = fixture.run("stack", "check", compose);

    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains("after compression, the limit is 800000"), result.err());
  }
}
