package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.manager.monitoring.alerts.WebhookReceiver;

/** Tests the alert commands against the real API. */
final class AlertCommandsTest extends ShopStackFixture {
  private static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.replaceAll(" +", " ").contains(part), text);
    }
  }

  @Test
  void testsEachChannelAndNeverDisplaysUrls() throws IOException {
    try (WebhookReceiver server = new WebhookReceiver()) {
      fixture.piped(server.url("/canary-hook"), "secret", "set", "hook");
      String yaml =
          Files.readString(Path.of("../manager/src/test/resources/plans/stack-runs/cluster.yml"))
              + "alerts: {ntfy: {url: '%s'}, webhook: {url: secret:hook}}\n"
                  .formatted(server.url("/canary"));
      CliResult applied =
          fixture.run("cluster", "apply", "-f", file("c.yml", yaml), "--yes", "--no-wait");
      assertEquals(ExitCode.SUCCESS, applied.code(), applied.err());

      assertContains(fixture.run("alert", "test", "--dry-run").out(), "secret:hook Would be sent");
      assertEquals(List.of(), server.received("/canary"));
      assertEquals(ExitCode.SUCCESS, fixture.run("alert", "test").code());
      assertEquals(1, server.received("/canary-hook").size());

      server.reject("/canary-hook");
      CliResult failed = fixture.run("alert", "test");
      assertEquals(ExitCode.FAILURE, failed.code());
      assertContains(failed.out(), " Sent", "Failed: the server responded with status 503");

      String shown =
          failed.out()
              + fixture.run("alert", "ls", "-o", "json").out()
              + fixture.run("events").out();
      assertContains(shown, "127.0.0.1", "tested the alert channels");
      assertFalse(shown.contains("canary"), shown);
    }
  }

  @Test
  void explainsThatNoChannelIsConfigured() {
    assertContains(fixture.run("alert", "ls").out(), "No alert channel is configured");
    assertContains(fixture.run("alert", "test").err(), "pcctl cluster edit");
  }

  @Test
  void mutesUntilExpiryOrUnmute() {
    assertContains(fixture.run("alert", "mute", "DISK_FULL", "--dry-run").out(), "Would mute");
    assertContains(fixture.run("alert", "unmute", "DISK_FULL").err(), "DISK_FULL is not muted");

    assertContains(
        fixture.run("alert", "mute", "DISK_FULL", "--for", "2h").out(), "Muted DISK_FULL for 2h");
    fixture.run("alert", "mute", "clock-skew");
    assertContains(fixture.run("alert", "ls").out(), "DISK_FULL", "CLOCK_SKEW");

    fixture.apiFixture().advanceClock(Duration.ofMinutes(61));
    assertEquals("Unmuted DISK_FULL.\n", fixture.run("alert", "unmute", "DISK_FULL").out());
    assertFalse(fixture.run("alert", "ls").out().contains("MUTED"));
    assertContains(fixture.run("events").out(), "muted CLOCK_SKEW until", "unmuted DISK_FULL");
  }

  @Test
  void suggestsAndCompletesCodes() {
    CliResult mistyped = fixture.run("alert", "mute", "NODE_UNREACHBLE");
    assertEquals(ExitCode.INVALID_INPUT, mistyped.code());
    assertContains(mistyped.err(), "did you mean \"NODE_UNREACHABLE\"?");
    assertEquals("CLOCK_SKEW\n", fixture.run("__complete", "alert", "mute", "CLOCK_S").out());
  }
}
