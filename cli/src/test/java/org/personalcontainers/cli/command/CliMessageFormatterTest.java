package org.personalcontainers.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Tests the prefixes of errors, warnings and hints. */
final class CliMessageFormatterTest {
  @Test
  void prefixesLaterLinesAsHintsUnlessIndented() {
    assertEquals(
        "error: no manager is reachable\n  pi1: timed out\n  hint: check the network\n",
        CliMessageFormatter.error("no manager is reachable\n  pi1: timed out\nCheck the network."));
  }

  @Test
  void keepsAbbreviationAtStartOfHint() {
    assertEquals(
        "warning: no certificate\n  hint: DNS has no record\n",
        CliMessageFormatter.warning("no certificate\nDNS has no record"));
  }
}
