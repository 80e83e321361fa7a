package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class TcpForwarderTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private static TcpForwarder forwarder(ServerSocket target, boolean isAllowed) throws IOException {
    return new TcpForwarder(
        new InetSocketAddress(LOOPBACK, 0),
        _ -> isAllowed,
        () -> Optional.of(new InetSocketAddress(LOOPBACK, target.getLocalPort())));
  }

  @Test
  void forwardsResponseAfterClientStopsSending() throws IOException {
    byte[] request = new byte[20_000];
    new Random(1).nextBytes(request);
    try (ServerSocket target = new ServerSocket(0, 1, LOOPBACK);
        TcpForwarder forwarder = forwarder(target, true);
        Socket client = new Socket(LOOPBACK, forwarder.port())) {
      client.getOutputStream().write(request);
      client.shutdownOutput();
      try (Socket server = target.accept()) {
        server.getOutputStream().write(server.getInputStream().readAllBytes());
      }
      assertArrayEquals(request, client.getInputStream().readAllBytes());
    }
  }

  @Test
  void closesRejectedConnectionsAndFreesTheirSlots() throws IOException {
    try (ServerSocket target = new ServerSocket(0, 1, LOOPBACK);
        TcpForwarder forwarder = forwarder(target, false)) {
      for (int i = 0; i < 300; i++) {
        try (Socket client = new Socket(LOOPBACK, forwarder.port())) {
          client.setSoTimeout(10_000);
          assertEquals(-1, client.getInputStream().read());
        }
      }
    }
  }
}
