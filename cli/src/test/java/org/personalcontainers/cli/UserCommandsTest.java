package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests the user and token commands against the real API. */
final class UserCommandsTest {
  @TempDir Path directory;

  private final ApiFixture cluster = ApiFixture.of("nothing-to-do");
  private final ManagerApi api = cluster.api();
  private CliFixture node;
  private BoundedHttpServer https;

  @BeforeEach
  void open() throws IOException {
    node = CliFixture.of(api, "manager.sock", directory);
    https = ContextTest.serve(cluster.identity(), api);
    succeed("user add ci --role deployer");
  }

  @AfterEach
  void close() throws IOException {
    https.close();
    node.close();
  }

  private String succeed(String command) {
    CliResult result = node.run(command.split(" "));
    assertEquals(ExitCode.SUCCESS, result.code(), result.toString());
    return result.out();
  }

  @Test
  void uiAddsAdminOnceAndPrintsLink(@TempDir Path other) throws IOException {
    // The command connects to each manager to read its certificate.
    RequestHandler onLoopback =
        request -> {
          ServerResponse response = api.handle(request);
          String body =
              new String(response.body(), StandardCharsets.UTF_8).replace("192.168.1.", "127.0.1.");
          return ServerResponse.json(response.status(), body.getBytes(StandardCharsets.UTF_8));
        };
    try (CliFixture local = CliFixture.of(onLoopback, "manager.sock", other)) {
      CliResult first = local.run("ui");
      CliResult second = local.run("ui");

      assertEquals("User admin added with the admin role.\n", first.err());
      assertEquals("", second.err());
      assertTrue(
          second
              .out()
              .matches(
                  "(?s)To log in as admin .*\n  https://127.0.1.11:7670/login#code=\\w{32}\n.*"),
          second.out());
    }
  }

  @Test
  void listShowsChangedRoleAndPassword() {
    succeed("user update ci --role viewer");
    CliResult set = node.piped("a long password\n", "user", "passwd", "ci", "--password-stdin");

    assertEquals("Password of user ci set.\n", set.out(), set.err());
    assertEquals(
        "NAME  ROLE    CERTIFICATES  TOKENS  PASSWORD  APPS\nci    viewer  0             0       yes       none\n",
        succeed("user ls"));
    succeed("user rm ci --yes");
    assertEquals(1, succeed("user ls").lines().count());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "user add anna --role admin",
        "user enroll ci",
        "user update ci --role admin",
        "user rm ci",
        "ui",
        "ui --user ci",
        "token create --user ci"
      })
  void dryRunChangesNothing(String command) {
    var before = cluster.cluster().documents();

    assertTrue(succeed(command + " --dry-run").contains("would"));
    assertEquals(before, cluster.cluster().documents());
  }

  @ParameterizedTest
  @CsvSource({
    "user add anna, --role is required",
    "user passwd, pcctl user passwd NAME",
    "user passwd ci, --password-stdin",
    "user passwd ci --password-stdin, the password is too short",
    "user rm anna --yes, pcctl user ls",
    "token create, pcctl token create --user NAME",
    "token create --user ci --expires 9999d, at most 3650 days",
    "token rm pcctl_abc, invalid token ID"
  })
  void invalidInputNamesRemedy(String command, String remedy) {
    CliResult result = node.run(command.split(" "));

    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.toString());
    assertTrue(result.err().contains(remedy), result.err());
  }

  @Test
  void printedVariablesGiveAccessUntilTokenIsRemoved() {
    Map<String, String> variables = createToken();
    assertEquals(ExitCode.SUCCESS, runWith(variables, "stack", "ls").code());
    CliResult forbidden = runWith(variables, "user", "ls");
    assertEquals(ExitCode.FAILURE, forbidden.code());
    assertTrue(forbidden.err().contains("requires the admin role"), forbidden.err());

    String id = succeed("token ls").lines().toList().getLast().substring(0, 12);
    succeed("token rm " + id + " --yes");

    CliResult removed = runWith(variables, "stack", "ls");
    assertTrue(removed.err().startsWith("error: the token is invalid"), removed.err());
  }

  @Test
  void listsNameAndStacksOfToken() {
    succeed("token create --user ci --name github --stack shop --stack wiki");

    String row = succeed("token ls").lines().toList().getLast();

    assertTrue(row.matches("\\w+ +github +ci +deployer +shop,wiki .*"), row);
  }

  @Test
  void setsListsAndRemovesOwnerOfStack() {
    succeed("stack owner wiki ci --dry-run");
    succeed("stack owner shop ci");
    assertEquals("STACK  OWNER\nshop   ci\n", succeed("stack owner"));

    succeed("stack owner shop --none");
    assertEquals("STACK  OWNER\n", succeed("stack owner"));
  }

  @Test
  void tokenIsNotSentToAnotherCluster() throws IOException {
    Map<String, String> variables = createToken();
    try (BoundedHttpServer impostor =
        ContextTest.serve(ApiFixture.of("nothing-to-do").identity(), api)) {
      variables.put("PCCTL_URL", ContextTest.url(impostor));
      assertTrue(runWith(variables, "stack", "ls").err().contains("unexpected peer"));
    }
    variables.put("PCCTL_CA", "nonsense");
    assertTrue(runWith(variables, "stack", "ls").err().contains("PCCTL_CA is not a base64"));
    variables.remove("PCCTL_CA");
    assertTrue(runWith(variables, "stack", "ls").err().contains("but PCCTL_CA is not"));
  }

  private Map<String, String> createToken() {
    Map<String, String> variables = new HashMap<>(node.variables());
    Pattern.compile("export (\\w+)=(\\S+)")
        .matcher(succeed("token create --user ci"))
        .results()
        .forEach(match -> variables.put(match.group(1), match.group(2)));
    assertEquals("https://192.168.1.11:7670", variables.put("PCCTL_URL", ContextTest.url(https)));
    return variables;
  }

  private static CliResult runWith(Map<String, String> variables, String... args) {
    return CliResult.runIn(
        new CliResult.FakeEnvironment(variables, CliEnvironment.OutputKind.PIPE), "", args);
  }
}
