package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import at.favre.lib.crypto.bcrypt.BCrypt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;

/** Tests generated passwords and notes against the real API. */
final class StackPasswordTest extends ShopStackFixture {
  private static final String FILE =
      """
      x-settings:
        ADMIN_PASSWORD: {type: password}
        MAIL: {type: flag, default: "no"}
        MAIL_PASSWORD: {type: password, when: MAIL}
        LOGIN: {default: anna}
      x-notes: Log in to ${PCCTL_STACK} as ${LOGIN} with ${ADMIN_PASSWORD}.
      services:
        web:
          image: shop:1
          environment: {HASH: "${ADMIN_PASSWORD_BCRYPT}"}
          secrets: [admin]
          volumes: ["/opt/docker/shop:/data"]
      secrets: {admin: {environment: ADMIN_PASSWORD}}
      """;

  private CliResult deploy(String... options) throws IOException {
    List<String> args =
        new ArrayList<>(List.of("stack", "deploy", file("shop.yml", FILE), "--no-wait"));
    args.addAll(List.of(options));
    CliResult result = fixture.atTerminal("", args.toArray(String[]::new));
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    return result;
  }

  private static String find(String regex, String text) {
    Matcher matcher = Pattern.compile(regex).matcher(text);
    assertTrue(matcher.find(), text);
    return matcher.group(1);
  }

  private static String generated(CliResult result) {
    return find("Generated ADMIN_PASSWORD: ([A-Za-z0-9]{24})\n", result.out());
  }

  private String hash(int revision) {
    return find("(\\$2y\\$08\\$[./\\w]{53})", documentText("stack/shop/" + revision));
  }

  private void assertHashMatches(String password, int revision) {
    String hash = hash(revision);
    assertTrue(BCrypt.verifyer().verify(password.toCharArray(), hash).verified, hash);
  }

  @Test
  void showsPasswordOnceAndKeepsItsHash() throws IOException {
    CliResult first = deploy();
    String password = generated(first);
    assertHashMatches(password, 1);
    assertTrue(first.out().endsWith("Log in to shop as anna with ***.\n"), first.out());

    String again = deploy().out();
    assertEquals(hash(1), hash(2));
    String shown = fixture.run("stack", "show", "shop").out();
    assertTrue(shown.contains("Log in to shop as anna with ***."), shown);
    assertFalse((again + shown + fixture.run("events").out()).contains(password));
  }

  @Test
  void previewsShowAndStoreNoPassword() throws IOException {
    String file = file("shop.yml", FILE);
    for (CliResult result :
        List.of(
            deploy("--dry-run"),
            deploy("--dry-run", "--output", "json"),
            fixture.run("stack", "check", file),
            fixture.run("stack", "check", file, "--offline"))) {
      assertEquals(ExitCode.SUCCESS, result.code(), result.err());
      assertFalse(result.out().contains("ADMIN_PASSWORD"), result.out());
    }
    assertTrue(cluster.documents().isEmpty());
  }

  @Test
  void jsonOutputHasPasswordThatAdminCanReadAgain() throws IOException {
    String password = find("\"ADMIN_PASSWORD\": \"(\\w+)\"", deploy("--output", "json").out());
    assertTrue(fixture.run("stack", "password", "shop").out().contains(password));
    assertTrue(fixture.run("events").out().contains("read the passwords of stack shop"));
  }

  @Test
  void generatesConditionalPasswordWhenItApplies() throws IOException {
    assertFalse(deploy().out().contains("MAIL_PASSWORD"));
    String file = file("shop.yml", FILE.replace("{HASH:", "{M: '${MAIL_PASSWORD}', HASH:"));
    String out = fixture.run("stack", "deploy", file, "--set", "MAIL=yes", "--no-wait").out();
    assertTrue(out.contains("Generated MAIL_PASSWORD") && !out.contains("Generated ADMIN"), out);
  }

  @Test
  void warnsWhenUserReplacesPassword() throws IOException {
    deploy();
    CliResult result = deploy("--set", "ADMIN_PASSWORD=planted", "--yes");
    assertTrue(result.err().contains("ADMIN_PASSWORD changes"), result.err());
    assertFalse(result.out().contains("planted"), result.out());
    assertHashMatches("planted", 2);
    deploy("--set", "ADMIN_PASSWORD=");
    assertEquals(hash(2), hash(3));
  }

  @Test
  void reusesPasswordOfRemovedStackWithData() throws IOException {
    String password = generated(deploy());
    fixture.run("stack", "rm", "shop", "--yes");
    CliResult again = deploy();
    assertTrue(again.err().contains("ADMIN_PASSWORD keeps the value"), again.err());
    assertHashMatches(password, 1);
  }

  @Test
  void deletesPasswordOfRemovedStackWithoutData() throws IOException {
    String file = file("shop.yml", FILE.replaceFirst(" +volumes.*\n", ""));
    String password = generated(fixture.run("stack", "deploy", file, "--no-wait"));
    fixture.run("stack", "rm", "shop", "--yes");
    assertNotEquals(password, generated(deploy()));
  }
}
