package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;

/** Tests the ports that the nodes' own daemons need. */
class ReservedPortsTest {
  @Test
  void rejectsReservedPort() {
    String compose =
        """
        services:
          git:
            image: "gitea:1"
            ports: ["22:22"]
        """;
    assertInstanceOf(
        ComposeParseResult.Invalid.class,
        ComposeYaml.parse("compose.yml", compose, VariableValues.NONE));
  }
}
