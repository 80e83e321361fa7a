package org.personalcontainers.manager.workload.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.transport.http.ServerResponse;

class IngressStackCheckTest {
  private static final String INGRESS = "services: {proxy: {image: \"proxy:1\"}}\n";
  private static final String BLOG =
      """
      x-external-host-names: [blog.example.org]
      services:
        web:
          image: blog:1
          deploy:
            labels: [traefik.http.middlewares.lan.ipallowlist.sourcerange=10.0.0.0/8]
      """;

  private final StackApiFixture fixture = new StackApiFixture();

  private List<String> ingressWarnings(String name, String text) throws InterruptedException {
    ServerResponse response = fixture.deploy(name, text, Map.of());
    return JsonCodec.of(DeployStackResult.class).read(response.body()).notices().stream()
        .filter(warning -> warning.contains("HAProxy") || warning.contains("not reachable"))
        .map(warning -> warning.replaceFirst(";.*", ""))
        .toList();
  }

  @Test
  void runsOnlyOneIngressStack() throws InterruptedException {
    assertEquals(200, fixture.deploy("core", INGRESS, Map.of()).status());
    ServerResponse rejected = fixture.deploy("haproxy", INGRESS, Map.of());
    assertEquals(
        "to switch, first run: pcctl stack stop core",
        JsonCodec.of(ApiError.class).read(rejected.body()).remedy());
    assertEquals(200, fixture.perform("core", "stop").status());
    assertEquals(200, fixture.deploy("haproxy", INGRESS, Map.of()).status());
    assertEquals(409, fixture.perform("core", "start").status());
  }

  @Test
  void warnsAboutUnsupportedLabelWhenEitherStackIsDeployed() throws InterruptedException {
    List<String> expected =
        List.of(
            "HAProxy does not serve service blog_web: the label"
                + " traefik.http.middlewares.lan.ipallowlist.sourcerange is not supported");
    assertEquals(200, fixture.deploy("blog", BLOG, Map.of()).status());
    assertEquals(expected, ingressWarnings("haproxy", INGRESS));
    assertEquals(expected, ingressWarnings("blog", BLOG));
  }
}
