package org.personalcontainers.manager.workload.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.transport.http.ServerResponse;

class UnpinnedPathCheckTest {
  private final StackApiFixture fixture = new StackApiFixture();

  private long warnings(String volume, String more) throws InterruptedException {
    String file = "services: {web: {image: 'web:1', volumes: ['%s'], %s}}".formatted(volume, more);
    ServerResponse response = fixture.deploy("photos", file, Map.of());
    assertEquals(200, response.status());
    return JsonCodec.of(DeployStackResult.class).read(response.body()).notices().stream()
        .filter(
            warning -> warning.contains("is not pinned to the node that has \"/srv/my photos\""))
        .count();
  }

  @Test
  void warnsAboutWritablePathWithSpace() throws InterruptedException {
    assertEquals(1, warnings("/srv/my photos:/data", ""));
    assertEquals(
        1,
        warnings(
            "/srv/my photos:/data", "deploy: {placement: {constraints: [node.role == manager]}}"));
  }

  @Test
  void acceptsReadOnlyPathAndConstrainedService() throws InterruptedException {
    assertEquals(0, warnings("/srv/my photos:/data:ro", ""));
    assertEquals(
        0,
        warnings(
            "/srv/my photos:/data", "deploy: {placement: {constraints: [node.hostname == pi1]}}"));
  }
}
