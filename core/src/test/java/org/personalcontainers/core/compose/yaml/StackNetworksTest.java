package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.StackName;

/** Tests which networks swarm creates for a stack. */
class StackNetworksTest {
  private static final String FILE =
      """
      services:
        web: {image: nginx, networks: [proxy, back, named]}
        db: {image: postgres, networks: {back: {aliases: [data]}}}
        seed: {image: seed}
      networks:
        proxy: {external: true}
        back: {internal: true}
        named: {name: mine, external: false}
        idle: {}
      """;

  private static ComposeFile parse(String text) {
    return switch (ComposeYaml.parse("compose.yml", text, VariableValues.NONE)) {
      case ComposeParseResult.Parsed(var file, _) -> file;
      case ComposeParseResult.Invalid(var problems) -> throw new AssertionError(problems);
    };
  }

  private static Map<String, String> networks(String text) {
    return ComposeYaml.networks(parse(text), new StackName("blog"));
  }

  @Test
  void listsUsedNetworksThatAreNotExternal() {
    assertEquals(Set.of("blog_back", "blog_default", "mine"), networks(FILE).keySet());
  }

  @Test
  void definitionDoesNotDependOnPositionInFile() {
    assertEquals(networks(FILE), networks("# a line more\n" + FILE));
    assertNotEquals(networks(FILE), networks(FILE.replace("internal", "attachable")));
  }

  /** A service that is deployed on its own still needs its networks. */
  @Test
  void keepsNetworksWhenServicesAreRemoved() {
    Set<ServiceName> others = Set.of(new ServiceName("web"), new ServiceName("seed"));
    ComposeFile rest = parse(ComposeYaml.withoutServices(parse(FILE), others));
    assertEquals(Set.of(new ServiceName("db")), rest.services().keySet());
    assertEquals(parse(FILE).networks(), rest.networks());
  }
}
