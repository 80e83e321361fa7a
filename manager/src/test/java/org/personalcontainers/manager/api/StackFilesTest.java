package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.UploadPiece;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.http.ServerLimits;

/** Tests stacks with large files, and who can upload files. */
@ResourceLock("StackFileWriter.LOCK")
class StackFilesTest {
  private static final StackName SHOP = new StackName("shop");

  private final StackApiFixture stacks = new StackApiFixture();
  private final UserApiFixture users = stacks.users();

  /** Returns 300 kB, of which the given number of bytes cannot be compressed. */
  private static byte[] content(int seed, int randomBytes) {
    byte[] random = new byte[randomBytes];
    new Random(seed).nextBytes(random);
    return Arrays.copyOf(random, 300_000);
  }

  private static ApiCall<?, DeployStackResult> deployment(String image, List<byte[]> contents) {
    StringBuilder text = new StringBuilder("services: {web: {image: '" + image + "'}}\nconfigs:\n");
    SortedMap<LocalFilePath, String> files = new TreeMap<>();
    for (byte[] content : contents) {
      String name = "c" + (char) ('A' + files.size() / 10) + files.size() % 10;
      text.append("  %s: {file: %1$s}\n".formatted(name));
      files.put(LocalFilePath.of(name), GzipCodec.encode(content));
    }
    return WorkloadApi.DEPLOY_STACK
        .call(
            new DeployStackRequest(
                "shop.yml",
                text.toString(),
                new TreeMap<>(),
                files,
                Optional.empty(),
                Optional.of(DeployStackRequest.Compression.GZIP),
                Optional.empty()))
        .with(ApiParameters.STACK, SHOP);
  }

  private List<DocumentName> storedFiles() {
    return stacks.cluster().documents().keySet().stream()
        .filter(name -> name.value().startsWith("stack-file/"))
        .toList();
  }

  private void assertPayload(List<byte[]> expected) {
    RenderedStack payload =
        new StackRepository(stacks.cluster().documents())
            .payload(SHOP, stacks.desired("shop").content())
            .orElseThrow();
    assertEquals(
        expected.stream().map(Base64.getEncoder()::encodeToString).toList(),
        payload.configs().values().stream().map(SwarmConfigOrSecret::base64).toList());
    assertTrue(
        JsonCodec.of(RenderedStack.class).write(payload).length
            < ServerLimits.forDaemon().bodyBytes());
  }

  @Test
  void deploysSeveralMegabytesAndSharesThemBetweenRevisions() throws InterruptedException {
    List<byte[]> dashboards =
        IntStream.range(0, 12).mapToObj(seed -> content(seed, 45_000)).toList();
    users.ok(UserApiFixture.ROOT, deployment("a:1", dashboards).dryRun());
    assertEquals(List.of(), storedFiles());

    users.ok(UserApiFixture.ROOT, deployment("a:1", dashboards));
    users.ok(UserApiFixture.ROOT, deployment("a:2", dashboards));

    assertPayload(dashboards);
    assertEquals(12, storedFiles().size());
    assertTrue(storedFiles().stream().allMatch(StoreEncryption::encrypts));
  }

  @Test
  void rollbackRestoresFileThatIsLargerThanOneDocument() throws InterruptedException {
    users.ok(UserApiFixture.ROOT, deployment("a", List.of(content(1, 300_000))));
    users.ok(UserApiFixture.ROOT, deployment("a", List.of(content(2, 300_000))));
    stacks.rollBackUnobserved("shop");
    assertPayload(List.of(content(1, 300_000)));
  }

  @Test
  void deletesFilesWithTheirLastRevision() throws InterruptedException {
    for (int seed = 0; seed < 7; seed++) {
      users.ok(UserApiFixture.ROOT, deployment("a", List.of(content(seed, 10_000))));
    }
    assertEquals(stacks.storedRevisions("shop").size(), storedFiles().size());

    stacks.remove("shop");

    assertEquals(List.of(), storedFiles());
  }

  @Test
  void filesCountTowardQuota() throws InterruptedException {
    stacks.fillQuota(100_000);
    assertEquals(
        409, users.status(UserApiFixture.ROOT, deployment("a", List.of(content(1, 100_000)))));
    assertEquals(List.of(), storedFiles());
  }

  @Test
  void rejectsContentThatExpandsBeyondLimits() throws InterruptedException {
    String total =
        UserApiFixture.text(
            users.send(
                UserApiFixture.ROOT, deployment("a", Collections.nCopies(9, new byte[1_000_000]))));
    assertTrue(total.contains("the stack is too large"), total);
    String single =
        UserApiFixture.text(
            users.send(UserApiFixture.ROOT, deployment("a", List.of(new byte[2_000_000]))));
    assertTrue(single.contains("larger than 1048576 bytes"), single);
  }

  @Test
  void rejectsBindMountThatRequestDoesNotDescribe() throws InterruptedException {
    String text = "services: {web: {image: a, volumes: ['./app.conf:/c']}}";
    assertEquals(400, stacks.submit("shop", text, Map.of()).status());
  }

  @ParameterizedTest
  @CsvSource({"shop, 200", "core, 403", "traefik, 403", "privileged, 403"})
  void deployerUploadsOnlyToPathsThatItCanMount(String stack, int status)
      throws InterruptedException {
    stacks.deploy(
        "core",
        "services: {web: {image: a, volumes: ['/opt/docker/services/traefik:/t']}}",
        Map.of());
    stacks.deploy("privileged", "services: {web: {image: a, cap_add: [SYS_ADMIN]}}", Map.of());
    UploadPiece piece =
        new UploadPiece(
            BindSourcePath.of("data"),
            "a".repeat(32),
            true,
            true,
            List.of(new UploadPiece.UploadEntry("", 0755, 0, Optional.empty())),
            UploadPiece.Mode.CREATE);
    assertEquals(
        status,
        users.status(
            users.add("anna", UserRole.DEPLOYER),
            WorkloadApi.UPLOAD_BIND_SOURCE
                .call(piece)
                .with(ApiParameters.STACK, new StackName(stack))));
  }
}
