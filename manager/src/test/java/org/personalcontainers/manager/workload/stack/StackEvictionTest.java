package org.personalcontainers.manager.workload.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.manager.api.StackApiFixture;

/** Old revisions are evicted when the stacks have used up their quota. */
class StackEvictionTest {
  private static final int HALF_A_FILE = 5_000;

  private final StackApiFixture fixture = new StackApiFixture();

  private static String file(String version) {
    return "services: {web: {image: shop, command: 'shop:%s'}}\n# %s\n"
        .formatted(version, "x".repeat(10_000));
  }

  private void deployAndStart(String stack, String version) throws InterruptedException {
    assertEquals(200, fixture.deploy(stack, file(version), Map.of()).status());
  }

  private void assertStored(String stack, String... versions) {
    List<String> stored = fixture.storedRevisions(stack);
    assertEquals(versions.length, stored.size());
    for (int i = 0; i < versions.length; i++) {
      assertTrue(stored.get(i).contains("shop:" + versions[i]), stored.get(i));
    }
  }

  @Test
  void evictsOnlyOldestRevision() throws InterruptedException {
    deployAndStart("shop", "one");
    deployAndStart("shop", "two");
    deployAndStart("shop", "three");
    fixture.fillQuota(HALF_A_FILE);
    deployAndStart("shop", "four");
    assertStored("shop", "four", "three", "two");
  }

  @Test
  void keepsCurrentAndLastRunRevisionOfOtherStack() throws InterruptedException {
    deployAndStart("site", "one");
    deployAndStart("site", "two");
    deployAndStart("site", "three");
    fixture.fillQuota(HALF_A_FILE);
    deployAndStart("shop", "one");
    assertStored("site", "three", "two");
    assertEquals(409, fixture.submit("wiki", file("one"), Map.of()).status());
    assertStored("site", "three", "two");
  }

  /**
   * The desired state records only the desired revision and the one that ran when it was deployed.
   */
  @Test
  void keepsRevisionThatOtherStackWasRolledBackTo() throws InterruptedException {
    deployAndStart("site", "one");
    fixture.deployUnobserved("site", file("two"));
    fixture.observeRollout("site");
    fixture.deployUnobserved("site", file("three"));
    fixture.observeRollback("site");
    fixture.fillQuota(HALF_A_FILE);
    assertEquals(409, fixture.submit("shop", file("one"), Map.of()).status());
    assertStored("site", "three", "two", "one");
  }

  /** Swarm would roll back from the third revision to the second, not to the first. */
  @Test
  void keepsRevisionThatIsRollingOut() throws InterruptedException {
    deployAndStart("site", "one");
    fixture.deployUnobserved("site", file("two"));
    fixture.observeRollout("site");
    fixture.fillQuota(HALF_A_FILE);
    assertEquals(409, fixture.submit("site", file("three"), Map.of()).status());
    assertStored("site", "two", "one");
  }

  @Test
  void evictsOldestOfRevisionsRewrittenTogether() throws InterruptedException {
    deployAndStart("shop", "one");
    deployAndStart("shop", "two");
    deployAndStart("shop", "three");
    fixture.rewriteDocuments();
    fixture.fillQuota(HALF_A_FILE);
    deployAndStart("shop", "four");
    assertStored("shop", "four", "three", "two");
  }

  /** That revision is older than the one that failed. */
  @Test
  void keepsRevisionThatStoppedStackStartsWith() throws InterruptedException {
    deployAndStart("site", "one");
    fixture.deployAndFail("site", file("two"));
    assertEquals(200, fixture.perform("site", "stop").status());
    fixture.fillQuota(HALF_A_FILE);
    deployAndStart("shop", "one");
    assertStored("site", "one");
    assertEquals(200, fixture.perform("site", "start").status());
  }

  @Test
  void evictsRevisionThatDockerRejected() throws InterruptedException {
    deployAndStart("shop", "one");
    fixture.deployUnobserved("shop", file("two"));
    fixture.failDeploySteps("shop");
    fixture.fillQuota(HALF_A_FILE);
    deployAndStart("shop", "three");
    assertStored("shop", "three", "one");
  }

  @Test
  void redeployingSameFileNeedsNoMoreSpace() throws InterruptedException {
    deployAndStart("shop", "one");
    fixture.fillQuota(HALF_A_FILE);
    deployAndStart("shop", "one");
  }

  private void applySpec(String version) throws IOException, InterruptedException {
    fixture.applySpec(
        "stacks: {shop: {set: {version: %s}}, site: {set: {version: %s}}}\n"
            .formatted(version, version));
  }

  /**
   * A commit cannot delete a document twice, so the second stack is left to the operator, and the
   * plan reports it.
   */
  @Test
  void deploysFirstOfTwoStacksThatEvictSameRevision() throws IOException, InterruptedException {
    applySpec("one");
    deployAndStart("shop", "${VERSION:-none}");
    deployAndStart("site", "${VERSION:-none}");
    applySpec("two");
    applySpec("three");
    fixture.fillQuota(HALF_A_FILE);
    applySpec("four");
    assertStored("shop", "four", "three", "two");
    assertStored("site", "three", "two", "one");
    String waits = fixture.waitReasons("site");
    assertTrue(waits.contains("pcctl stack deploy"), waits);
  }
}
