package org.personalcontainers.manager.cluster.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.manager.api.StackApiFixture;

/** Catalogue stacks must fit into the commit that changes cluster.yml. */
class CatalogueInSpecTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"core monitoring logging", "haproxy influxdb netdata postgres registry verdaccio"})
  void deploysListedStacksTogether(String names) throws Exception {
    StackApiFixture stacks = new StackApiFixture();
    StringBuilder yaml = new StringBuilder("stacks:\n");
    for (String name : names.split(" ")) {
      boolean hasDomain = StackCatalogue.readme(name).contains("| `DOMAIN` |");
      yaml.append("  " + name + (hasDomain ? ": {set: {domain: example.org}}\n" : ": {}\n"));
    }
    stacks.applySpec(yaml.toString());
    for (String name : names.split(" ")) {
      assertEquals(1, stacks.storedRevisions(name).size(), name);
    }
  }
}
