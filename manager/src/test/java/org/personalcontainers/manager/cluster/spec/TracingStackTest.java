package org.personalcontainers.manager.cluster.spec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.manager.api.StackApiFixture;

/** Tests that Traefik sends traces only while the tracing stack is deployed. */
class TracingStackTest {
  private static final String ENABLED = "--tracing.otlp.http.endpoint=http://tasks.tracing_jaeger:";
  private static final String DISABLED = "--tracing=false";

  private final StackApiFixture fixture = new StackApiFixture();

  private void deploy(String name) throws InterruptedException {
    String text = new String(StackCatalogue.find(name).orElseThrow(), UTF_8);
    assertEquals(200, fixture.deploy(name, text, Map.of("DOMAIN", "example.org")).status());
  }

  private void assertTraefikHas(String option) {
    String newest = fixture.storedRevisions("core").getFirst();
    assertTrue(newest.contains(option), newest);
  }

  @Test
  void redeploysTraefikWhenTracingStartsOrStops() throws InterruptedException {
    deploy("core");
    assertTraefikHas(DISABLED);
    deploy("tracing");
    assertTraefikHas(ENABLED);
    deploy("tracing");
    assertEquals(2, fixture.storedRevisions("core").size());
    fixture.perform("tracing", "stop");
    assertTraefikHas(DISABLED);
    fixture.perform("tracing", "start");
    assertTraefikHas(ENABLED);
    fixture.remove("tracing");
    assertTraefikHas(DISABLED);
  }

  @Test
  void enablesTracingInTraefikThatIsDeployedLater() throws InterruptedException {
    deploy("tracing");
    assertEquals(List.of(), fixture.storedRevisions("core"));
    deploy("core");
    assertTraefikHas(ENABLED);
  }

  @Test
  void enablesTracingFromClusterSpec() throws IOException, InterruptedException {
    deploy("core");
    fixture.applySpec("stacks: {tracing: {set: {domain: example.org}}}\n");
    assertTraefikHas(ENABLED);
  }
}
