package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.compose.DesiredStack;

/** Tests the secret commands against the real API. */
final class SecretTest extends ShopStackFixture {
  private static final String SECRET_VALUE = "planted-4711-value";

  private String stackUsingSecret() throws IOException {
    return file(
        "shop.yml",
        """
        services: {web: {image: 'shop:1', secrets: [token]}, db: {image: 'shop:1'}}
        secrets: {token: {external: true}}
        """);
  }

  private String content() {
    return desiredStack().orElseThrow() instanceof DesiredStack.Running run
        ? run.content().value()
        : "";
  }

  private void assertSuccess(CliResult result) {
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertNoLeak(result);
  }

  private static void assertNoLeak(CliResult result) {
    assertFalse(containsSecret(result.out()), result.out());
    assertFalse(containsSecret(result.err()), result.err());
  }

  private static boolean containsSecret(String text) {
    byte[] bytes = SECRET_VALUE.getBytes(StandardCharsets.UTF_8);
    return text.contains("planted") || text.contains(Base64.getEncoder().encodeToString(bytes));
  }

  private String storedValue() {
    String[] quoted = documentText("secret/token").split("\"", -1);
    return new String(Base64.getDecoder().decode(quoted[3]), StandardCharsets.UTF_8);
  }

  @Test
  void storesValueAndNeverDisplaysIt() {
    assertSuccess(fixture.piped(SECRET_VALUE, "secret", "set", "token"));
    assertEquals(SECRET_VALUE, storedValue());
    CliResult list = fixture.run("secret", "ls");
    assertSuccess(list);
    assertTrue(list.out().contains("token"), list.out());
    assertSuccess(fixture.run("secret", "ls", "--output", "json"));
    assertSuccess(fixture.run("events"));
    CliResult again = fixture.piped(SECRET_VALUE, "secret", "set", "token");
    assertSuccess(again);
    assertTrue(again.out().contains("token unchanged"), again.out());
  }

  @Test
  void readsExactBytesFromFile() throws IOException {
    Path file = Path.of(file("token", SECRET_VALUE + "\n"));
    assertSuccess(fixture.run("secret", "set", "token", "--from-file", file.toString()));
    assertEquals(SECRET_VALUE + "\n", storedValue());
    CliResult random = fixture.run("secret", "set", "token", "--random");
    assertEquals(ExitCode.FAILURE, random.code());
    assertTrue(random.err().contains("pcctl secret rotate token"), random.err());
    assertEquals(SECRET_VALUE + "\n", storedValue());
    assertSuccess(fixture.run("secret", "rotate", "token", "--random", "--yes"));
    assertEquals(43, storedValue().length());
  }

  @Test
  void readsValueFromHiddenPrompt() {
    fixture.with(CliResult.HIDDEN, SECRET_VALUE);
    assertSuccess(fixture.atTerminal("", "secret", "set", "token"));
    assertEquals(SECRET_VALUE, storedValue());
    fixture.with(CliResult.HIDDEN, "");
    assertEquals(ExitCode.INVALID_INPUT, fixture.atTerminal("", "secret", "set", "other").code());
  }

  @Test
  void confirmsBeforeOverwriting() throws IOException {
    assertSuccess(fixture.piped(SECRET_VALUE, "secret", "set", "token"));
    fixture.with(CliResult.HIDDEN, "another");
    CliResult declined = fixture.atTerminal("n\n", "secret", "set", "token");
    assertEquals(ExitCode.FAILURE, declined.code());
    assertTrue(declined.err().contains("Its current value will be lost"), declined.err());
    assertEquals(SECRET_VALUE, storedValue());
    assertSuccess(fixture.atTerminal("y\n", "secret", "set", "token"));
    assertEquals("another", storedValue());
    fixture.with(CliResult.HIDDEN, "third");
    assertSuccess(fixture.atTerminal("", "secret", "set", "token", "--yes"));
    assertEquals("third", storedValue());
  }

  @Test
  void scriptNeedsYesToOverwrite() {
    assertSuccess(fixture.piped(SECRET_VALUE, "secret", "set", "token"));
    for (CliResult rejected :
        List.of(
            fixture.piped("other", "secret", "set", "token"),
            fixture.run("secret", "rotate", "token", "--random"))) {
      assertEquals(ExitCode.INVALID_INPUT, rejected.code(), rejected.out());
      assertTrue(rejected.err().contains("hint: use --yes"), rejected.err());
    }
    assertEquals(SECRET_VALUE, storedValue());
    assertSuccess(fixture.piped("other", "secret", "set", "token", "--yes"));
    assertEquals("other", storedValue());
  }

  @Test
  void randomValueOverwritesOnlyAfterConfirmation() {
    assertSuccess(fixture.piped(SECRET_VALUE, "secret", "set", "token"));
    CliResult declined = fixture.atTerminal("n\n", "secret", "rotate", "token", "--random");
    assertEquals(ExitCode.FAILURE, declined.code());
    assertEquals(SECRET_VALUE, storedValue());
    assertSuccess(fixture.atTerminal("y\n", "secret", "rotate", "token", "--random"));
    assertEquals(43, storedValue().length());
    CliResult rejected = fixture.atTerminal("", "secret", "set", "token", "--random");
    assertTrue(rejected.err().contains("pcctl secret rotate token"), rejected.err());
  }

  @Test
  void rotationUpdatesStacksThatUseSecret() throws IOException {
    assertSuccess(fixture.piped(SECRET_VALUE, "secret", "set", "token"));
    assertSuccess(fixture.run("stack", "deploy", stackUsingSecret(), "--no-wait"));
    String before = content();
    assertSuccess(fixture.run("stack", "deploy", stackUsingSecret(), "--dry-run"));
    CliResult preview = fixture.piped("other", "secret", "rotate", "token", "--dry-run");
    assertSuccess(preview);
    assertTrue(preview.out().contains("updating shop_web"), preview.out());
    assertFalse(preview.out().contains("shop_db"), "db does not use the secret: " + preview.out());
    assertEquals(before, content());
    CliResult declined = fixture.atTerminal("n\n", "secret", "rotate", "token");
    assertTrue(
        declined.err().contains("token, used by shop. Its current value will be lost"),
        declined.err());
    CliResult rotated = fixture.piped("other", "secret", "rotate", "token", "--yes");
    assertSuccess(rotated);
    assertNotEquals(before, content());
    CliResult unchanged = fixture.run("stack", "deploy", stackUsingSecret());
    assertSuccess(unchanged);
    assertTrue(unchanged.out().contains("No changes"), unchanged.out());
    assertTrue(
        fixture.run("secret", "ls").out().contains("shop"),
        "the list shows the stack that uses the secret");
  }

  @Test
  void stackRollbackKeepsCurrentSecretValue() throws IOException {
    assertSuccess(fixture.piped(SECRET_VALUE, "secret", "set", "token"));
    assertSuccess(fixture.run("stack", "deploy", stackUsingSecret(), "--no-wait"));
    String first = content();
    assertSuccess(fixture.run("stack", "deploy", shop(), "--yes", "--no-wait"));
    assertSuccess(fixture.run("stack", "rollback", "shop", "--no-wait"));
    assertEquals(first, content());
    assertSuccess(fixture.run("stack", "deploy", shop(), "--yes", "--no-wait"));
    assertSuccess(fixture.piped("other", "secret", "set", "token", "--yes"));
    assertSuccess(fixture.run("stack", "rollback", "shop", "--no-wait"));
    assertNotEquals(first, content());
  }

  @Test
  void cannotRemoveSecretInUse() throws IOException {
    assertSuccess(fixture.piped(SECRET_VALUE, "secret", "set", "token"));
    assertSuccess(fixture.run("stack", "deploy", stackUsingSecret(), "--no-wait"));
    CliResult used = fixture.run("secret", "rm", "token", "--yes");
    assertEquals(ExitCode.FAILURE, used.code());
    assertTrue(used.err().contains("is in use by these stacks: shop"), used.err());
    assertEquals(ExitCode.FAILURE, fixture.run("secret", "rm", "token", "--dry-run").code());
    assertSuccess(fixture.run("stack", "deploy", shop(), "--yes", "--no-wait"));
    assertSuccess(fixture.run("secret", "rm", "token", "--dry-run"));
    assertSuccess(fixture.run("secret", "rm", "token", "--yes"));
    CliResult rollback = fixture.run("stack", "rollback", "shop", "--no-wait");
    assertEquals(ExitCode.FAILURE, rollback.code());
    assertTrue(rollback.err().contains("pcctl secret set token"), rollback.err());
  }

  @Test
  void stoppedStackGetsNewValueOnStart() throws IOException {
    assertSuccess(fixture.piped(SECRET_VALUE, "secret", "set", "token"));
    assertSuccess(fixture.run("stack", "deploy", stackUsingSecret(), "--no-wait"));
    String before = content();
    assertSuccess(fixture.run("stack", "stop", "shop", "--no-wait"));
    CliResult rotated = fixture.piped("other", "secret", "rotate", "token", "--yes");
    assertSuccess(rotated);
    assertTrue(
        rotated.out().contains("shop will use the new value when it is next deployed"),
        rotated.out());
    assertEquals(ExitCode.FAILURE, fixture.run("secret", "rm", "token", "--yes").code());
    assertSuccess(fixture.run("stack", "start", "shop", "--no-wait"));
    assertNotEquals(before, content());
  }

  @Test
  void rejectsSecretThatIsNotStored() throws IOException {
    CliResult deployed = fixture.run("stack", "deploy", stackUsingSecret(), "--no-wait");
    assertEquals(ExitCode.INVALID_INPUT, deployed.code());
    assertTrue(deployed.err().contains("external secret \"token\" does not exist"), deployed.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"../token", "a b", "$(id)", "", "-token"})
  void rejectsInvalidName(String name) {
    CliResult rejected = fixture.piped(SECRET_VALUE, "secret", "set", "--", name);
    assertEquals(ExitCode.INVALID_INPUT, rejected.code());
    assertTrue(rejected.err().contains("secret name"), rejected.err());
    assertTrue(fixture.run("secret", "ls").out().lines().count() <= 1, "nothing is stored");
  }

  @Test
  void rejectsEmptyOversizedOrUnknownSecret() {
    assertEquals(ExitCode.INVALID_INPUT, fixture.piped("", "secret", "set", "token").code());
    String large = "x".repeat(70_000);
    assertEquals(ExitCode.INVALID_INPUT, fixture.piped(large, "secret", "set", "token").code());
    assertEquals(
        ExitCode.INVALID_INPUT, fixture.piped(SECRET_VALUE, "secret", "rotate", "token").code());
    assertEquals(ExitCode.INVALID_INPUT, fixture.run("secret", "rm", "token", "--yes").code());
  }
}
