package org.personalcontainers.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.lab.bench.FailoverScenario.Settings;
import org.personalcontainers.lab.bench.FailoverScenario.Victim;

class FailoverScenarioTest {
  private static final Map<FailoverScenario, List<Double>> DURATIONS =
      Map.of(
          new FailoverScenario(Settings.PRODUCT_DEFAULTS, Victim.WORKER), List.of(6000.0),
          new FailoverScenario(Settings.SWARM_DEFAULTS, Victim.WORKER), List.of(18_000.0),
          new FailoverScenario(Settings.PRODUCT_DEFAULTS, Victim.LEADER), List.of(25_000.0),
          new FailoverScenario(Settings.SWARM_DEFAULTS, Victim.LEADER), List.of(50_000.0));

  @Test
  void comparesSettingsForSameVictim() {
    assertEquals("0.33", productRatio(Victim.WORKER));
    assertEquals("0.50", productRatio(Victim.LEADER));
  }

  @Test
  void printsTargetBelowEachTable() {
    String worker = FailoverBench.report(Victim.WORKER, DURATIONS);
    assertTrue(worker.endsWith("Target with pcctl defaults: 5,000 ms.\n"), worker);
    String leader = FailoverBench.report(Victim.LEADER, DURATIONS);
    assertTrue(leader.endsWith("Target with pcctl defaults: 28,000 ms.\n"), leader);
  }

  @Test
  void productSettingsMatchActualDefaults() {
    assertEquals("2s", Settings.PRODUCT_DEFAULTS.heartbeat());
    String compose = render("services: {idle: {image: \"example.org/nothing:1\"}}\n");
    assertTrue(
        compose.contains("delay: \"" + Settings.PRODUCT_DEFAULTS.restartDelay() + "\""), compose);
  }

  private static String productRatio(Victim victim) {
    String row = FailoverBench.report(victim, DURATIONS).lines().toList().get(2);
    assertTrue(row.startsWith("pcctl defaults"), row);
    return row.substring(row.lastIndexOf(' ') + 1);
  }

  /** Returns the compose file as it is passed to swarm. */
  private static String render(String compose) {
    ComposeParseResult parseResult = ComposeYaml.parse("compose.yml", compose, VariableValues.NONE);
    ComposeParseResult.Parsed parsed =
        assertInstanceOf(ComposeParseResult.Parsed.class, parseResult);
    RenderResult renderResult = ComposeYaml.render(parsed.file(), new StackName("bench"), Map.of());
    return assertInstanceOf(RenderResult.Ready.class, renderResult).stack().compose();
  }
}
