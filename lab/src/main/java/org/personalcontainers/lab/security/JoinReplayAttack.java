package org.personalcontainers.lab.security;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.spec.yaml.JoinFileResult;
import org.personalcontainers.core.spec.yaml.JoinYaml;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinSide;
import org.personalcontainers.transport.join.JoinTranscript;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/**
 * Records a join request with a valid key and replays it, both byte for byte and with the same
 * proof on a new connection. The request uses the name of an existing node, so it is authenticated
 * but not admitted.
 */
final class JoinReplayAttack {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  /** A challenge with its nonce and proof is longer than this. */
  private static final int MIN_RESPONSE_BYTES = 150;

  private final ProgressReporter output;
  private final JoinFile joinFile;
  private final InetSocketAddress server;
  private final TlsIdentity identity = TlsIdentity.selfSigned("pi2");

  JoinReplayAttack(ProgressReporter output, RealNode node) throws IOException {
    this.output = output;
    byte[] bytes = Files.readAllBytes(node.hostPath("/etc/personal-containers/join.yml"));
    if (!(JoinYaml.parse("join.yml", bytes) instanceof JoinFileResult.Valid(JoinFile file))) {
      throw new IllegalStateException("cannot parse the node's join.yml");
    }
    this.joinFile = file;
    this.server = new InetSocketAddress(node.address(), 7671);
  }

  /** Returns a message for each check that failed. */
  List<String> run() throws IOException {
    List<String> failures = new ArrayList<>();
    try (RecordingProxy proxy = new RecordingProxy(server);
        BoundedHttpClient originalClient = connect(proxy.address());
        BoundedHttpClient replayClient = connect(server)) {
      JoinPoll poll = authenticate(originalClient);
      String original = sendPoll(originalClient, poll);
      String replayed = sendPoll(replayClient, poll);
      if (original.equals(replayed) || !replayed.contains("invalid join key proof")) {
        failures.add("original: " + original + "; replayed: " + replayed);
      }
      failures.addAll(replayBytes(proxy));
    }
    return failures;
  }

  private BoundedHttpClient connect(InetSocketAddress address) {
    return BoundedHttpClient.tls(address, () -> ClusterTls.of(identity), new ExpectedPeer.AnyKey());
  }

  private JoinPoll authenticate(BoundedHttpClient client) throws IOException {
    if (!(client.peer(TIMEOUT) instanceof RemotePeer.Unauthenticated serverPeer)) {
      throw new IOException("the join server did not appear as an unauthenticated peer with a key");
    }
    JoinHello hello =
        new JoinHello(
            joinFile.cluster(),
            joinFile.key().id(),
            new JoiningNode(new NodeName("pi2"), new IpAddress("192.0.2.9"), "replay"),
            Nonce.generate(new SecureRandom()));
    ClientResponse response =
        client.call("POST", "/v1/join", JsonCodec.of(JoinHello.class).write(hello), TIMEOUT);
    JoinChallenge challenge = JsonCodec.of(JoinChallenge.class).read(response.body());
    JoinTranscript transcript =
        new JoinTranscript(
            joinFile.cluster(),
            JoinTranscript.binding(serverPeer.exporter()),
            NodePublicKey.of(identity.publicKey()),
            NodePublicKey.of(serverPeer.key()),
            hello.nonce(),
            challenge.nonce(),
            hello.node());
    SecurityAssertions.checkEquals(
        transcript.proof(joinFile.key(), JoinSide.SERVER),
        challenge.proof(),
        "the proof of the join server");
    return new JoinPoll(
        hello,
        transcript.proof(joinFile.key(), JoinSide.CLIENT),
        Optional.empty(),
        Optional.empty());
  }

  private static String sendPoll(BoundedHttpClient client, JoinPoll poll) throws IOException {
    ClientResponse response =
        client.call("POST", "/v1/join/proof", JsonCodec.of(JoinPoll.class).write(poll), TIMEOUT);
    JoinDecision decision = JsonCodec.of(JoinDecision.class).read(response.body());
    return decision.toString();
  }

  /** The server sends its handshake, cannot decrypt the rest, and sends no response. */
  private List<String> replayBytes(RecordingProxy proxy) throws IOException {
    int originalBytes = proxy.receivedBytes();
    int replayed = responseLength(proxy.sentBytes());
    output.report(
        "  the original join request received %d bytes, its exact replay %d"
            .formatted(originalBytes, replayed));
    return replayed < originalBytes - MIN_RESPONSE_BYTES
        ? List.of()
        : List.of(
            "the replay received "
                + replayed
                + " bytes, and the original request "
                + originalBytes);
  }

  /** Returns how many bytes the server sends before it closes the connection. */
  private int responseLength(byte[] recorded) throws IOException {
    int length = 0;
    try (Socket socket = new Socket()) {
      socket.connect(server);
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.getOutputStream().write(recorded);
      InputStream in = socket.getInputStream();
      while (in.read() >= 0) {
        length++;
      }
    } catch (SocketException e) {
      // The server reset the connection.
    }
    return length;
  }
}
