package org.personalcontainers.core.compose.rendered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/** Tests stacks that reference cluster secrets. */
class SecretReferencesTest {
  private static final StackName BLOG = new StackName("blog");
  private static final SecretName TOKEN = new SecretName("token");
  private static final ServiceName WEB = new ServiceName("web");
  private static final ServiceName DB = new ServiceName("db");
  private static final String FILE =
      """
      services:
        web: {image: nginx, secrets: [token, {source: own, target: mine}]}
        db: {image: postgres}
      secrets:
        token: {external: true}
        own: {external: true, name: swarms}
      """;

  private static RenderResult.Ready ready(String text, SecretName... clusterSecrets) {
    ComposeFile file =
        assertInstanceOf(
                ComposeParseResult.Parsed.class,
                ComposeYaml.parse("blog.yml", text, VariableValues.NONE))
            .file();
    return assertInstanceOf(
        RenderResult.Ready.class, ComposeYaml.render(file, BLOG, Map.of(), Set.of(clusterSecrets)));
  }

  private static ClusterSecret secretWith(String value) {
    String content = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
    return new ClusterSecret(
        content, ContentHash.of(("salt" + value).getBytes(StandardCharsets.UTF_8)));
  }

  private static SecretReferences.Resolved resolve(RenderResult.Ready ready, String token) {
    SortedMap<SecretName, ClusterSecret> clusterSecrets =
        new TreeMap<>(Map.of(TOKEN, secretWith(token)));
    return ready.secrets().resolve(BLOG, ready.stack(), ready.services(), clusterSecrets);
  }

  private static List<ContentHashedName> names(SecretReferences.Resolved resolved) {
    return List.copyOf(resolved.stack().secrets().keySet());
  }

  @Test
  void createsSwarmSecretWithStackScopedName() {
    SecretReferences.Resolved resolved = resolve(ready(FILE, TOKEN), "one");
    ContentHashedName name = names(resolved).getFirst();
    assertEquals(
        ContentHashedName.of(BLOG, new ResourceName("token"), secretWith("one").version()), name);
    assertTrue(resolved.stack().compose().contains(name.value()), resolved.stack().compose());
    String placeholder = SecretReference.placeholder(BLOG, TOKEN).value();
    assertFalse(resolved.stack().compose().contains(placeholder), placeholder);
    assertEquals(secretWith("one").toSwarmObject(), resolved.stack().secrets().get(name));
    assertEquals(
        List.of(name),
        names(resolved),
        "secrets that already exist in the swarm must not be included");
    assertTrue(resolved.stack().compose().contains("swarms"));
  }

  @Test
  void newValueChangesOnlyServicesThatUseIt() {
    RenderResult.Ready ready = ready(FILE, TOKEN);
    SecretReferences.Resolved one = resolve(ready, "one");
    SecretReferences.Resolved two = resolve(ready, "two");
    assertNotEquals(one.services().get(WEB), two.services().get(WEB));
    assertEquals(one.services().get(DB), two.services().get(DB));
    assertNotEquals(one.stack().content(), two.stack().content());
    assertEquals(
        one, resolve(ready(FILE, TOKEN), "one"), "the same input must give the same result");
  }

  /** The agent reads the hashes from these labels. */
  @Test
  void labelsEachServiceWithItsContentHash() {
    SecretReferences.Resolved resolved = resolve(ready(FILE, TOKEN), "one");
    ComposeFile parsed =
        assertInstanceOf(
                ComposeParseResult.Parsed.class,
                ComposeYaml.parse("-", resolved.stack().compose(), VariableValues.NONE))
            .file();
    parsed
        .services()
        .forEach((name, service) ->
            assertEquals(
                resolved.services().get(name),
                new ContentHash(
                    service.metadata().deployLabels().getOrDefault(ServiceHashLabel.NAME, ""))));
  }

  /** The stack name plus the first secret's name is a suffix of the second's swarm name. */
  @Test
  void distinguishesNamesThatContainEachOther() {
    SecretName db = new SecretName("db");
    SecretName longer = new SecretName("blog_db");
    String text =
        """
        services:
          web: {image: nginx, secrets: [db, blog_db]}
        secrets:
          db: {external: true}
          blog_db: {external: true}
        """;
    RenderResult.Ready ready = ready(text, db, longer);
    SecretReferences.Resolved resolved =
        ready
            .secrets()
            .resolve(
                BLOG,
                ready.stack(),
                ready.services(),
                new TreeMap<>(Map.of(db, secretWith("one"), longer, secretWith("two"))));
    assertEquals(2, names(resolved).size());
    names(resolved)
        .forEach(name ->
            assertTrue(
                resolved.stack().compose().contains("name: " + name.value() + "\n"),
                name + " in " + resolved.stack().compose()));
  }

  @Test
  void leavesStackWithoutClusterSecretsUnchanged() {
    RenderResult.Ready ready = ready(FILE);
    assertEquals(SecretReferences.NONE, ready.secrets());
    SecretReferences.Resolved resolved =
        SecretReferences.NONE.resolve(BLOG, ready.stack(), ready.services(), new TreeMap<>());
    assertEquals(new SecretReferences.Resolved(ready.stack(), ready.services()), resolved);
    assertEquals(ready.services().get(DB), ready(FILE, TOKEN).services().get(DB));
  }

  @Test
  void resolvesAliasesAndLegacyExternalSyntax() {
    String text =
        """
        services:
          web: {image: nginx, secrets: [one]}
          db: {image: postgres, secrets: [two]}
        secrets:
          one: {external: {name: token}}
          two: {external: true, name: token}
        """;
    RenderResult.Ready ready = ready(text, TOKEN);
    assertEquals(Set.of(TOKEN), ready.secrets().references().keySet());
    SecretReferences.Resolved resolved = resolve(ready, "x");
    assertEquals(1, names(resolved).size());
    assertEquals(
        2, resolved.stack().compose().split(names(resolved).getFirst().value(), -1).length - 1);
    assertNotEquals(ready.services(), resolved.services());
  }

  @Test
  void reportsMissingSecrets() {
    SecretReferences references = ready(FILE, TOKEN).secrets();
    assertEquals(new TreeSet<>(Set.of(TOKEN)), references.missing(Map.of()));
    assertEquals(new TreeSet<>(), references.missing(Map.of(TOKEN, secretWith("one"))));
  }
}
