package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import at.favre.lib.crypto.bcrypt.BCrypt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Tests {@code pcctl app deploy --auth} against the real API. */
final class AppAuthTest extends ShopStackFixture {
  private static final String PASSWORD = "correct horse";
  private static final String OTHER = "battery staple";

  private static String[] deployArgs(String... more) {
    List<String> args = new ArrayList<>(List.of("app", "deploy", "shop:1"));
    args.add("--domain=shop.example.org");
    args.addAll(List.of(more));
    return args.toArray(String[]::new);
  }

  private CliResult piped(String password, String... more) {
    CliResult result = fixture.piped(password, deployArgs(more));
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    return result;
  }

  private List<BasicAuthLogin> storedLogins(int number) {
    byte[] document = documentText("stack/shop/" + number).getBytes(StandardCharsets.UTF_8);
    return logins(JsonCodec.stored(StackRevision.class).read(document).text());
  }

  private static List<BasicAuthLogin> logins(String file) {
    return AppComposeFile.parse(SHOP, file).orElseThrow().logins();
  }

  private static boolean matches(BasicAuthLogin login, String password) {
    byte[] hash = login.hash().getBytes(StandardCharsets.US_ASCII);
    return BCrypt.verifyer().verify(password.getBytes(StandardCharsets.UTF_8), hash).verified;
  }

  @Test
  void storesHashButNeverPassword() {
    CliResult result = piped(PASSWORD + "\n", "--auth=me");
    BasicAuthLogin login = storedLogins(1).getFirst();
    assertEquals("me", login.user());
    assertTrue(login.hash().startsWith("$2y$08$"), login.hash());
    assertTrue(matches(login, PASSWORD));
    assertFalse((result.out() + result.err() + cluster.documents()).contains(PASSWORD));
  }

  @Test
  void redeploysOnlyWhenPasswordChanges() {
    piped(PASSWORD + "\n", "--auth=me");
    String again = piped(PASSWORD + "\n", "--auth=me").out();
    assertTrue(again.startsWith("No changes"), again);
    String other = piped(OTHER, "--auth=me").out();
    assertFalse(other.startsWith("No changes"), other);
    assertTrue(matches(storedLogins(2).getFirst(), OTHER));
  }

  @Test
  void usersWithSamePasswordGetDifferentHashes() {
    piped(PASSWORD + "\n" + PASSWORD + "\n", "--auth=me", "--auth=you");
    List<BasicAuthLogin> logins = storedLogins(1);
    assertEquals(List.of("me", "you"), logins.stream().map(BasicAuthLogin::user).toList());
    assertNotEquals(logins.getFirst().hash(), logins.getLast().hash());
    assertTrue(logins.stream().allMatch(login -> matches(login, PASSWORD)));
  }

  @Test
  void readsPasswordFromHiddenPrompt() {
    fixture.with(CliResult.HIDDEN, PASSWORD);
    CliResult result = fixture.atTerminal("", deployArgs("--auth=me"));
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(matches(storedLogins(1).getFirst(), PASSWORD));
  }

  @Test
  void readsPasswordOrHtpasswdLinesFromFile() throws IOException {
    String hash = "$2y$10$" + "a".repeat(53);
    String password = file("password", PASSWORD + "\n");
    String lines = file("htpasswd", "you:" + hash + "\n\nit:" + hash + "\n");
    piped("", "--auth=me:@" + password, "--auth=@" + lines, "--auth=us:" + hash);
    List<BasicAuthLogin> logins = storedLogins(1);
    assertEquals(
        List.of("me", "you", "it", "us"), logins.stream().map(BasicAuthLogin::user).toList());
    assertTrue(matches(logins.getFirst(), PASSWORD));
    assertEquals(hash, logins.getLast().hash());
  }

  /** With a space instead of =, as in the guide, the @FILE value is a separate argument. */
  @Test
  void acceptsHtpasswdFileAsSeparateArgument() throws IOException {
    String hash = "$2y$10$" + "a".repeat(53);
    piped("", "--auth", "@" + file("htpasswd", "you:" + hash + "\nit:" + hash + "\n"));
    assertEquals(List.of("you", "it"), storedLogins(1).stream().map(BasicAuthLogin::user).toList());
  }

  @Test
  void omittingAuthDoesNotRemoveAuthentication() {
    piped(PASSWORD, "--auth=me");
    CliResult withoutAuth = fixture.run(deployArgs());
    assertEquals(ExitCode.INVALID_INPUT, withoutAuth.code());
    assertTrue(
        withoutAuth.err().contains("hint: use --auth me to keep authentication, or --open"),
        withoutAuth.err());
    assertEquals(ExitCode.SUCCESS, fixture.run("app", "update", "shop", ":2").code());
    assertTrue(matches(storedLogins(2).getFirst(), PASSWORD));
    piped("", "--open", "--yes");
    assertEquals(List.of(), storedLogins(3));
    piped("");
  }

  @Test
  void showPrintsHashButNotPassword() {
    CliResult shown = piped(PASSWORD, "--auth=me", "--show");
    assertTrue(matches(logins(shown.out()).getFirst(), PASSWORD));
    assertFalse(shown.out().contains(PASSWORD));
  }

  @Test
  void rejectsPasswordTooLongForBcrypt() {
    CliResult result = fixture.piped("x".repeat(72), deployArgs("--auth=me"));
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains("the password for me is too long"), result.err());
  }
}
