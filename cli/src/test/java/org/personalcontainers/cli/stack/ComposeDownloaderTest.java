package org.personalcontainers.cli.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.value.StackName;

/** Tests downloading compose files from a real HTTPS server. */
class ComposeDownloaderTest {
  private static final String TEXT = "services: {web: {image: nginx}}\n";

  @TempDir private Path directory;
  private HttpsServer server;
  private ComposeDownloader downloader;

  @BeforeEach
  void serve() throws Exception {
    SSLContext tls = SelfSignedTls.forLocalhost(directory);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    respond("/blog/compose.yml", 200, TEXT);
    respond("/large.yml", 200, "x".repeat(ComposeInput.MAX_BYTES + 1));
    respond("/gone.yml", 404, "no");
    server.start();
    downloader = new ComposeDownloader(tls.getSocketFactory());
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void respond(String path, int status, String text) {
    server.createContext(
        path,
        exchange -> {
          byte[] body = text.getBytes(UTF_8);
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
  }

  private String url(String path) {
    return "https://localhost:" + server.getAddress().getPort() + path;
  }

  private String errorOf(ComposeDownloader client, String address) {
    return String.valueOf(
        assertThrows(CliException.class, () -> client.download(address)).getMessage());
  }

  @Test
  void downloadsFileAndDerivesStackName() {
    ComposeInput file = downloader.download(url("/blog/compose.yml"));
    assertEquals(TEXT, file.text());
    assertEquals(new StackName("blog"), file.name(Optional.empty()));
  }

  @Test
  void doesNotReadLocalFiles() {
    ComposeInput file = downloader.download(url("/blog/compose.yml"));
    String error =
        String.valueOf(
            assertThrows(
                    CliException.class,
                    () ->
                        file.read(
                            new RequiredFile(
                                new LocalFilePath("pom.xml"), RequiredFile.Use.CONFIG)))
                .getMessage());
    assertTrue(
        error.contains(
            "references ./pom.xml, but a downloaded compose file cannot use local" + " files"),
        error);
    assertEquals(Optional.empty(), file.directory());
  }

  @Test
  void rejectsInvalidDownloadsWithReason() {
    assertTrue(errorOf(downloader, url("/gone.yml")).contains("server returned 404"));
    assertTrue(
        errorOf(downloader, url("/large.yml")).contains("exceeds the maximum compose file size"));
    assertTrue(errorOf(downloader, "http://localhost/a.yml").contains("Use an https:// URL"));
    assertTrue(errorOf(downloader, "https:///a.yml").contains("Use an https:// URL"));
    assertTrue(errorOf(downloader, "https://a b/").contains("invalid URL"));
  }

  @Test
  void rejectsUntrustedCertificate() throws IOException {
    assertTrue(
        errorOf(new ComposeDownloader(), url("/blog/compose.yml")).contains("cannot download"));
  }
}
