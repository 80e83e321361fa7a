package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.join.JoinCoordinator.JoinEndpoints;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.identity.TlsIdentity;

/** TLS accepts any key type, so a client or server can present an RSA key, which no node uses. */
class UnsupportedNodeKeyTest {
  private static final String PASSWORD = "changeit";

  @Test
  void rejectsClientWithRsaKey() throws Exception {
    KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
    rsa.initialize(1024);
    PublicKey key = rsa.generateKeyPair().getPublic();
    RemotePeer client =
        new RemotePeer.Unauthenticated(
            key, KeyFingerprint.of(key), new TlsChannelBinding(new byte[32]));
    JoinServer server =
        new JoinServer(
            FakeJoinNetwork.newKey(),
            _ -> {
              throw new AssertionError("the admission policy must not be called");
            },
            new Random(1));
    for (RequestHandler handler : new JoinEndpoints(server).routes()) {
      ServerRequest request =
          new ServerRequest(
              "POST", AgentEndpoints.JOIN_HELLO.path(), new TreeMap<>(), new byte[0], client);
      assertEquals(400, handler.handle(request).status());
    }
  }

  /** Only this attempt fails. The node retries. */
  @Test
  void rejectsServerWithRsaKey(@TempDir Path directory) throws Exception {
    ClusterTls tls = ClusterTls.of(TlsIdentity.selfSigned("pi1"));
    TlsJoinConnector connector = new TlsJoinConnector(() -> tls, Optional.empty());
    try (SSLServerSocket server = listen(directory.resolve("keys.p12"))) {
      Thread.startVirtualThread(() -> acceptOnce(server));
      AgentAddress contact = new AgentAddress("127.0.0.1", server.getLocalPort());
      IOException error = assertThrows(IOException.class, () -> connector.connect(contact));
      assertTrue(error.toString().contains("presented an unsupported key"), error.toString());
    }
  }

  private static void acceptOnce(SSLServerSocket server) {
    try (SSLSocket node = (SSLSocket) server.accept()) {
      node.getInputStream().readAllBytes();
    } catch (IOException e) {
      // The client closed the connection.
    }
  }

  private static SSLServerSocket listen(Path keys) throws Exception {
    createKeyStore(keys);
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream file = Files.newInputStream(keys)) {
      store.load(file, PASSWORD.toCharArray());
    }
    KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("PKIX");
    keyManagers.init(store, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(keyManagers.getKeyManagers(), null, null);
    return (SSLServerSocket)
        context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  /** Uses the JDK's keytool. */
  private static void createKeyStore(Path keys) throws Exception {
    Path tool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    Process process =
        new ProcessBuilder(
                tool.toString(),
                "-genkeypair",
                "-keyalg",
                "RSA",
                "-keysize",
                "2048",
                "-dname",
                "CN=server",
                "-storepass",
                PASSWORD,
                "-keystore",
                keys.toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertEquals(0, process.waitFor());
  }
}
