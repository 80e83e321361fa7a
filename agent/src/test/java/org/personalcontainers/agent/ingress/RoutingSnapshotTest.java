package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoutingSnapshotTest {
  private static ObjectNode service(String id, int labelLength) {
    ObjectNode service = JsonNodeFactory.instance.objectNode().put("ID", id);
    service
        .withObject("/Spec/Labels")
        .put("traefik.enable", "true")
        .put("traefik.http.routers.a.rule", "a".repeat(labelLength));
    return service;
  }

  @Test
  void keepsOrdinaryServiceBesideTooManyLargeOnes() throws IOException {
    List<ObjectNode> services = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      services.add(service("large" + i, 32_000));
    }
    services.add(service("ordinary", 1_000));

    RoutingSnapshot snapshot = new RoutingSnapshot(services, List.of(), List.of());

    assertTrue(snapshot.serviceIds().contains("ordinary"));
    assertTrue(RoutingSnapshotCodec.write(snapshot).length < 2 * RoutingSnapshot.MAX_SERVICE_BYTES);
  }
}
