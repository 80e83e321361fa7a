package org.personalcontainers.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.block.LoopDevices;
import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.agent.jobs.FileFenceStore;
import org.personalcontainers.agent.jobs.RevokedKeysFile;
import org.personalcontainers.agent.join.MembershipState;
import org.personalcontainers.agent.join.MembershipStore;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * Reads state files that earlier versions wrote. Never edit or regenerate a sample: add a default
 * instead. The keys in the samples were generated for this test.
 */
final class AgentStateSamplesTest {
  private static final Path SAMPLES = Path.of("src/test/resources/stored-state/v1");

  private static MembershipState membership(String file) throws IOException {
    return MembershipStore.load(SAMPLES.resolve(file), () -> 0, _ -> {}).state();
  }

  @Test
  void readsEveryStateFile() throws IOException {
    assertEquals(
        Optional.of(new FenceStore.SignedFence(new Fence(1, 7, 3), Optional.of("c2lnbmVk"))),
        FileFenceStore.open(SAMPLES.resolve("fence.json")).highestSigned());
    assertEquals(
        List.of("0123456789abcdef", "fedcba9876543210"),
        RevokedKeysFile.open(SAMPLES.resolve("revoked"), Assertions::fail).keys().keys());
    assertInstanceOf(MembershipState.Member.class, membership("membership.json"));
    assertInstanceOf(MembershipState.Claimed.class, membership("membership-claimed.json"));
    assertTrue(TlsIdentity.load(SAMPLES).orElseThrow().member().isPresent());
    byte[] job = Files.readAllBytes(SAMPLES.resolve("job-result.json"));
    assertEquals(
        new JobStatus.Succeeded(new EncodedJobResult("done")),
        JsonCodec.stored(JobStatus.class).read(job));
    byte[] bundle = Files.readAllBytes(SAMPLES.resolve("ingress.json"));
    assertEquals(1, JsonCodec.stored(CertificateBundle.class).read(bundle).certificates().size());
    byte[] blocks = Files.readAllBytes(SAMPLES.resolve("blocks.json"));
    assertEquals(
        7, JsonCodec.stored(LoopDevices.BlockState.class).read(blocks).fence().generation());
    byte[] image = Files.readAllBytes(SAMPLES.resolve("image.json"));
    assertEquals(
        "998b9d810839875d4410cf920d28381b",
        JsonCodec.stored(PushedImage.class).read(image).reference().tag());
    byte[] share = Files.readAllBytes(SAMPLES.resolve("share.json"));
    assertEquals("nas", JsonCodec.stored(ShareSpec.class).read(share).url().server());
    byte[] vip = Files.readAllBytes(SAMPLES.resolve("vip.json"));
    assertEquals(
        "192.168.1.10", JsonCodec.stored(FloatingAddress.class).read(vip).address().value());
    // Deployed services refer to a grant by its ID.
    byte[] grant = Files.readAllBytes(SAMPLES.resolve("grant.json"));
    assertEquals(
        "a4449a8002c62942a8f1ce2c",
        JsonCodec.stored(HostAccessStatus.Grant.class).read(grant).access().id());
    byte[] internal = Files.readAllBytes(SAMPLES.resolve("internal-ingress.json"));
    assertEquals(
        "10.12.0.1 port 8443", JsonCodec.stored(InternalIngress.class).read(internal).toString());
  }

  @Test
  void everyStateFileHasSample() throws IOException {
    Set<String> writers = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String code = Files.readString(file);
        if (code.contains("new DurableFile(") || code.contains("JsonCodec.stored(")) {
          writers.add(String.valueOf(file.getFileName()).replace(".java", ""));
        }
      }
    }
    // Their files are not parsed, are temporary, or are written by the operator.
    writers.removeAll(
        Set.of(
            "HaproxyConfigEndpoint",
            "HaproxyUiBackend",
            "IncompleteSwarmInitDetector",
            "JoinFileLoader",
            "JoinService"));
    assertEquals(
        Set.of(
            "BackupJobs",
            "DatabaseContainer",
            "FileFenceStore",
            "ImageLoader",
            "InternalIngressForwarder",
            "JobFiles",
            "KeepalivedUnit",
            "ShareUnits",
            "LoopDevices",
            "MembershipStore",
            "RevokedKeysFile",
            "RuntimeWrapper",
            "TraefikConfigWriter"),
        writers,
        "add a sample to " + SAMPLES + " and read it in this test");
  }
}
