package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.ExitCode;

/** Tests {@code stack deploy --domain}, and the ports that it replaces. */
final class StackDomainTest extends ShopStackFixture {
  private static final String GIT =
      """
      services:
        web: {image: git, ports: ["3000:3000", "222:22"]}
        db: {image: db, expose: [5432]}
      """;

  private CliResult deploy(String name, String compose, String... options) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of("stack", "deploy", file(name + ".yml", compose), "--yes", "--no-wait"));
    arguments.addAll(List.of(options));
    return fixture.run(arguments.toArray(String[]::new));
  }

  private String succeed(String compose, String... options) throws IOException {
    CliResult result = deploy("shop", compose, options);
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    return result.out();
  }

  @Test
  void routesOnlyHttpPortInsteadOfPublishingIt() throws IOException {
    String output = succeed(GIT, "--domain", "git.example.org");

    assertTrue(output.endsWith("https://git.example.org\nPublished ports: 222/tcp\n"), output);
    assertTrue(documentText("stack/shop/1").contains("shop-web-3000.loadbalancer.server.port"));
  }

  @Test
  void keepsDomainUntilItIsReplacedOrRemoved() throws IOException {
    succeed(GIT, "--domain", "git.example.org");

    assertTrue(
        succeed(GIT.replace("image: git", "image: git:2")).contains("https://git.example.org"));
    assertTrue(documentText("stack/shop/2").contains("Host(`git.example.org`)"));

    succeed(GIT, "--domain", "code.example.org");
    assertFalse(documentText("stack/shop/3").contains("git.example.org"));

    assertTrue(succeed(GIT, "--domain", "none").endsWith("Published ports: 3000/tcp, 222/tcp\n"));
    assertFalse(succeed(GIT).contains("https://"));
  }

  @Test
  void routesTwoPortsOfOneService() throws IOException {
    String output =
        succeed(
            "services: {web: {image: s3}}",
            "--domain=s3.example.org=web:9000",
            "--domain=ui.example.org=web:9001");

    assertTrue(output.endsWith("https://s3.example.org\nhttps://ui.example.org\n"), output);
  }

  @Test
  void routesServiceOnHostNetworkAndSaysThatItsPortStaysOpen() throws IOException {
    CliResult result =
        deploy(
            "shop",
            "services: {web: {image: a, network_mode: host}}",
            "--domain=a.example.org=web:8123");

    assertTrue(result.out().endsWith("https://a.example.org\n"), result.out() + result.err());
    assertTrue(result.err().contains("its own port stays open in the LAN"), result.err());
  }

  @Test
  void asksForPortOfServiceOnHostNetwork() throws IOException {
    String file = file("shop.yml", "services: {web: {image: a, network_mode: host}}");

    CliResult result =
        fixture.atTerminal(
            "8123\ny\n", "stack", "deploy", file, "--domain=a.example.org", "--no-wait");

    assertTrue(result.err().contains("Port on which service web answers"), result.err());
    assertTrue(documentText("stack/shop/1").contains("shop-web-8123.loadbalancer.server.port"));
  }

  @Test
  void warnsThatServiceBypassesNewVpnUntilItIsReplaced() throws IOException {
    succeed("services: {web: {image: a}}");

    CliResult result =
        deploy("shop", "services: {vpn: {image: v}, web: {image: a, network_mode: 'service:vpn'}}");

    assertTrue(result.err().contains("first run: pcctl stack scale shop web=0"), result.err());
  }

  @Test
  void routesLoopbackPortWithoutWarning() throws IOException {
    CliResult result =
        deploy(
            "shop",
            "services: {web: {image: a, ports: ['127.0.0.1:81:8080']}}",
            "--domain=a.example.org");

    assertTrue(result.out().endsWith("https://a.example.org\n"), result.out());
    assertFalse(result.err().contains("localhost"), result.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {a: {image: a, expose: [80]}, b: {image: b, ports: [81]}} | x.org | --domain x.org=a:80, --domain x.org=b:81
          {a: {image: a, ports: [53/udp]}} | x.org | --domain x.org=a:PORT
          {a: {image: a}} | x.org=b | with one of: a
          {a: {image: a}} | x.org=a:0 | invalid port
          {a: {image: a}} | x.org=a:1,x.org=a:2 | is given twice
          {a: {image: a, network_mode: host}} | x.org | --domain x.org=a:PORT
          {a: {image: a, deploy: {labels: [traefik.enable=true]}}} | x.org=a:1 | routes it already
          """)
  void explainsRouteThatCannotBeAdded(String services, String domain, String expected)
      throws IOException {
    CliResult result = deploy("shop", "services: " + services, "--domain", domain);

    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains(expected), result.err());
    assertEquals(Optional.empty(), desiredStack());
  }

  @Test
  void portOfAnotherStackIsErrorThatNamesTheOption() throws IOException {
    String compose = "services: {web: {image: a, ports: ['8080:80']}}";
    succeed(compose);
    succeed(compose.replace("image: a", "image: b"));

    CliResult conflict = deploy("wiki", compose);

    assertEquals(ExitCode.INVALID_INPUT, conflict.code());
    assertTrue(
        conflict.err().contains("port 8080/tcp is already used by stack \"shop\""), conflict.err());
    assertTrue(conflict.err().contains("--domain"), conflict.err());
    assertEquals(ExitCode.SUCCESS, deploy("wiki", compose, "--domain=wiki.example.org").code());
  }
}
