package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseFilterTest {
  @ParameterizedTest
  @CsvSource({
    "priority, 99999999, 99999999",
    "priority, 9223372036854774807, 100000000",
    "PRIORITY, +0x7fff_ffff, 100000000",
    "service, 9223372036854774807, 9223372036854774807"
  })
  void limitsRouterPriorities(String option, String value, String expected) {
    String label = "traefik.http.routers.app." + option;
    ObjectNode service = JsonNodeFactory.instance.objectNode();
    service.putObject("Spec").putObject("Labels").put(label, value);
    assertEquals(
        expected, ResponseFilter.service(service).path("Spec").path("Labels").path(label).asText());
  }
}
