package org.personalcontainers.manager.monitoring.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.spec.AlertsSpec.Channel;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.server.SMTPServer;

/** Sends with the real curl to real HTTP and SMTP servers. */
class AlertSenderTest {
  private static final String PASSWORD = " p\"a\\s:s;w ö";
  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
  private static final String TEXT = "Größe of \"a\\b\"; <!channel> @file\n.\noutput = x";
  private static final AlertNotification MESSAGE = notification(TEXT);

  @TempDir static Path directory;
  private static SSLContext tls;

  private final StackApiFixture api = new StackApiFixture();
  private final WebhookReceiver http = new WebhookReceiver();
  private final List<byte[]> mails = new CopyOnWriteArrayList<>();
  private final List<SMTPServer> mailServers = new ArrayList<>();
  private AlertSender sender =
      new AlertSender(
          new ProcessCommandRunner(
              List.of("env", "CURL_CA_BUNDLE=" + directory.resolve("ca.pem"))));

  AlertSenderTest() throws IOException {}

  private static AlertNotification notification(String text) {
    Finding finding =
        new Finding(
            FindingCode.DISK_FULL,
            Severity.CRITICAL,
            EventSubject.node(ApiFixture.PI1),
            NOW,
            text,
            "Free some space.");
    return AlertNotification.of(
        new ClusterName("home"),
        NOW,
        Optional.of(HealthState.CRITICAL),
        List.of(finding),
        List.of());
  }

  @BeforeAll
  static void createCertificateForLocalhost() throws Exception {
    Path file = directory.resolve("server.p12");
    String options =
        "-genkeypair -keyalg EC -alias a -dname CN=localhost -ext san=dns:localhost -storepass secret -keystore "
            + file;
    new ProcessCommandRunner(List.of(System.getProperty("java.home") + "/bin/keytool"))
        .run(Duration.ofMinutes(2), List.of(options.split(" ")));
    KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
    Files.writeString(
        directory.resolve("ca.pem"),
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(
                Base64.getMimeEncoder().encodeToString(store.getCertificate("a").getEncoded())));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "secret".toCharArray());
    tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
  }

  @AfterEach
  void stop() {
    http.close();
    mailServers.forEach(SMTPServer::stop);
  }

  private Optional<String> send(Channel channel, String yaml, AlertNotification message)
      throws Exception {
    api.applySpec("alerts:\n  " + channel.label() + ": " + yaml + "\n");
    return sender.send(
        api.cluster().state().orElseThrow().spec().alerts().orElseThrow(),
        channel,
        message,
        new SecretRepository(api.cluster().documents()));
  }

  /** Starts a server that requires a login, and returns its port. */
  private int startMailServer(String mode) throws InterruptedException {
    api.storeSecret("smtp", PASSWORD + "\n");
    SMTPServer.Builder builder =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .hostName("localhost")
            .requireAuth()
            .authenticationHandlerFactory(
                new EasyAuthenticationHandlerFactory((user, password, _) -> {
                  if (!user.equals("anna") || !password.equals(PASSWORD)) {
                    throw new LoginFailedException();
                  }
                }))
            .messageHandler((_, _, _, data) -> mails.add(data));
    switch (mode) {
      case "starttls" -> builder.requireTLS().startTlsSocketFactory(tls, false);
      case "implicit" -> builder.serverSocketFactory(tls);
      default -> {}
    }
    mailServers.add(builder.build());
    mailServers.getLast().start();
    return mailServers.getLast().getPortAllocated();
  }

  private Optional<String> mail(String server, String mode) throws Exception {
    return send(
        Channel.EMAIL,
        "{to: [a@example.org, b@example.org], server: '%s', tls: %s, user: anna, password: secret:smtp}"
            .formatted(server, mode),
        MESSAGE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"starttls", "implicit"})
  void sendsMailWithTlsAndLogin(String mode) throws Exception {
    assertEquals(Optional.empty(), mail("localhost:" + startMailServer(mode), mode));

    MimeMessage mail =
        new MimeMessage(
            Session.getInstance(new Properties()), new ByteArrayInputStream(mails.getFirst()));
    assertEquals("home: DISK_FULL node/pi1", mail.getSubject());
    assertEquals(2, mail.getAllRecipients().length);
    assertEquals(NOW, mail.getSentDate().toInstant());
    assertEquals(
        MESSAGE.text() + "\n",
        ((Multipart) mail.getContent()).getBodyPart(0).getContent().toString().replace("\r", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"starttls", "implicit"})
  void rejectsWrongHostNameAndUnknownCa(String mode) throws Exception {
    int port = startMailServer(mode);
    String wrongName = mail("127.0.0.1:" + port, mode).orElseThrow();
    sender = new AlertSender();
    String unknownCa = mail("localhost:" + port, mode).orElseThrow();

    assertTrue(wrongName.contains("subject name"), wrongName);
    assertTrue(unknownCa.contains("certificate"), unknownCa);
    assertEquals(List.of(), mails);
  }

  @Test
  void sendsNoPasswordToServerWithoutStartTls() throws Exception {
    assertEquals(
        Optional.of("STARTTLS not supported"),
        mail("localhost:" + startMailServer("none"), "starttls"));
  }

  @Test
  void reportsWrongPassword() throws Exception {
    int port = startMailServer("starttls");
    api.storeSecret("smtp", "wrong");
    assertEquals(Optional.of("Login denied"), mail("localhost:" + port, "starttls"));
  }

  @Test
  void sendsShortenedTextWithTokenToNtfy() throws Exception {
    api.storeSecret("token", "tk_1\n");
    String yaml = "{url: '" + http.url("/home") + "', token: secret:token}";
    send(Channel.NTFY, yaml, MESSAGE);
    send(Channel.NTFY, yaml, notification("ö".repeat(3000)));

    WebhookReceiver.Received first = http.received("/home").getFirst();
    assertEquals(MESSAGE.text(), first.body());
    assertEquals("Bearer tk_1", first.headers().getFirst("Authorization"));
    assertEquals("high", first.headers().getFirst("Priority"));
    assertTrue(http.received("/home").get(1).body().getBytes(StandardCharsets.UTF_8).length < 4096);
  }

  @Test
  void sendsJsonAndSlackWebhooks() throws Exception {
    api.storeSecret("url", http.url("/hook"));
    send(Channel.WEBHOOK, "{url: secret:url}", MESSAGE);
    send(Channel.WEBHOOK, "{url: secret:url, format: slack}", MESSAGE);

    assertEquals(MESSAGE, hookBody(0, AlertNotification.class));
    String slack = hookBody(1, AlertSender.SlackMessage.class).text();
    assertTrue(slack.startsWith(MESSAGE.title()) && slack.contains("&lt;!channel&gt;"), slack);
  }

  private <T> T hookBody(int index, Class<T> type) {
    String body = http.received("/hook").get(index).body();
    return JsonCodec.of(type).read(body.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http://u:canary@canary.localhost:1/canary", "file:///canary", "canary\ncanary"})
  void errorOmitsSecretUrl(String url) throws Exception {
    api.storeSecret("url", url);
    String error = send(Channel.HEARTBEAT, "secret:url", MESSAGE).orElseThrow();
    assertFalse(error.contains("canary"), error);
  }
}
