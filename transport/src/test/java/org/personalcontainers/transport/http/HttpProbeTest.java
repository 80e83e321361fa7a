package org.personalcontainers.transport.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class HttpProbeTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String HOST = LOOPBACK.getHostAddress();

  @Test
  void ingressIsUpOnlyIfBothPortsWork() throws IOException {
    HttpServer http = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    http.start();
    try {
      int httpsPort;
      try (ServerSocket https = new ServerSocket(0, 5, LOOPBACK)) {
        httpsPort = https.getLocalPort();
        assertTrue(HttpProbe.isIngressUp(HOST, http.getAddress().getPort(), httpsPort));
      }
      assertFalse(HttpProbe.isIngressUp(HOST, http.getAddress().getPort(), httpsPort));
    } finally {
      http.stop(0);
    }
  }

  @Test
  void ingressThatOnlyAcceptsConnectionsIsDown() throws IOException {
    try (ServerSocket frozen = new ServerSocket(0, 5, LOOPBACK)) {
      assertFalse(HttpProbe.isIngressUp(HOST, frozen.getLocalPort(), frozen.getLocalPort()));
    }
  }
}
