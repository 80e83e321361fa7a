package org.personalcontainers.manager.control.agents;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ObserveResult;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RevokedKeys;

class AgentClientTest {
  private static final Fence OWN_FENCE = new Fence(2, 7, 3);
  private static final FenceSigner SIGNER = FenceSignerTest.signer();

  @TempDir private Path directory;

  private ObserveResult observe(Fence reported, Optional<String> signature) throws IOException {
    ObserveResponse observed =
        new ObserveResponse(
            "a", Optional.of(reported), signature, FreshNodes.observation(new NodeName("pi1")));
    Path socket = directory.resolve("agent.sock");
    try (BoundedHttpServer _ =
            BoundedHttpServer.unix(
                socket,
                PosixFilePermissions.fromString("rw-------"),
                ServerLimits.forDaemon(),
                request -> ServerResponse.json(AgentMessageCodec.write(observed)));
        BoundedHttpClient client = BoundedHttpClient.unix(socket)) {
      return AgentClient.observe(
          client,
          OWN_FENCE,
          0,
          false,
          RevokedKeys.NONE,
          SIGNER,
          new DiskRollbackDetector(() -> {}));
    }
  }

  /** The step may have run, so a retry would use one approval twice. */
  @Test
  void doesNotRetryDestructiveStepAfterLostResponse() throws IOException {
    assertInstanceOf(StepResult.Retry.class, dispatch(new TreeSet<>()));
    assertInstanceOf(
        StepResult.Blocked.class, dispatch(new TreeSet<>(Set.of(new VolumeName("docker")))));
  }

  private StepResult dispatch(SortedSet<VolumeName> volumes) throws IOException {
    Path socket = directory.resolve("agent.sock");
    NodeStep step = new GlusterdStep.ResetPeer(new NodeName("pi1"), new PeerId("one"), volumes);
    try (BoundedHttpServer _ =
            BoundedHttpServer.unix(
                socket,
                PosixFilePermissions.fromString("rw-------"),
                ServerLimits.forDaemon(),
                request -> ServerResponse.text(200, "truncated"));
        BoundedHttpClient client = BoundedHttpClient.unix(socket)) {
      return AgentClient.dispatch(client, OWN_FENCE, step, StepPayload.NONE);
    }
  }

  /** Otherwise a single node could supersede every leader permanently. */
  @Test
  void rejectsHigherFenceWithoutValidSignature() throws IOException {
    Fence higher = new Fence(3, 1, 1);
    assertInstanceOf(ObserveResult.Success.class, observe(higher, SIGNER.sign(higher)));
    assertInstanceOf(ObserveResult.Failure.class, observe(higher, Optional.empty()));
    assertInstanceOf(ObserveResult.Failure.class, observe(higher, SIGNER.sign(new Fence(2, 9, 1))));
    assertInstanceOf(ObserveResult.Success.class, observe(OWN_FENCE, Optional.empty()));
  }
}
