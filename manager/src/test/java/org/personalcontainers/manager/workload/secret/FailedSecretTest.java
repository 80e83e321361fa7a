package org.personalcontainers.manager.workload.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.workload.SetSecretResult;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.StackApiFixture;

/** A revision that fails because of a secret's value stays a valid rollback target. */
class FailedSecretTest {
  private static final String SHOP =
      """
      services: {web: {image: 'shop:%s', secrets: [token]}}
      secrets: {token: {external: true}}
      """;

  private final StackApiFixture fixture = new StackApiFixture();

  private void deployAndStart(String version) throws InterruptedException {
    assertEquals(200, fixture.deploy("shop", SHOP.formatted(version), Map.of()).status());
  }

  /** The second revision runs, and then fails with the new secret value. */
  private void failBecauseOfSecret() throws InterruptedException {
    fixture.storeSecret("token", "good");
    deployAndStart("one");
    deployAndStart("two");
    fixture.storeSecret("token", "bad");
    fixture.observeRollback("shop");
    assertTrue(
        fixture.waitReasons("shop").contains("pcctl stack rollback shop"),
        fixture.waitReasons("shop"));
  }

  private void assertRollsBackTo(String version) throws InterruptedException {
    assertEquals(200, fixture.perform("shop", "rollback").status());
    String newest = fixture.storedRevisions("shop").getFirst();
    assertTrue(newest.contains("shop:" + version), newest);
  }

  private void assertRedeploysWith(String value) throws InterruptedException {
    SetSecretResult change = fixture.storeSecret("token", value);
    assertEquals(List.of(), change.deferred());
    assertEquals(
        List.of(new StackName("shop")),
        change.stacks().stream().map(SetSecretResult.UpdatedStack::stack).toList());
    assertEquals("", fixture.waitReasons("shop"));
  }

  @Test
  void keepsRevisionAfterLaterFailedDeployments() throws InterruptedException {
    failBecauseOfSecret();
    for (int i = 0; i < 7; i++) {
      fixture.deployAndFail("shop", SHOP.formatted("bad" + i));
    }
    assertRollsBackTo("two");
  }

  @Test
  void keepsRevisionAfterItsRedeployFails() throws InterruptedException {
    failBecauseOfSecret();
    fixture.deployAndFail("shop", SHOP.formatted("two"));
    fixture.deployAndFail("shop", SHOP.formatted("bad"));
    assertRollsBackTo("two");
  }

  /** The desired state has no record of the revision that ran last. */
  @Test
  void keepsRevisionWithoutRecordThatItRan() throws InterruptedException {
    failBecauseOfSecret();
    fixture.forceDesired("shop", fixture.desired("shop").withLastGoodRevision(Optional.empty()));
    for (int i = 0; i < 7; i++) {
      fixture.deployAndFail("shop", SHOP.formatted("bad" + i));
    }
    assertRollsBackTo("two");
  }

  @Test
  void rejectsChangeOfUsedSecretWhileSwarmIsUnobserved() throws InterruptedException {
    fixture.storeSecret("token", "good");
    deployAndStart("one");
    fixture.loseSwarmLeader();
    assertEquals(503, fixture.setSecret("token", "other").status());
    assertEquals(200, fixture.setSecret("unused", "other").status());
  }

  @Test
  void secondRollbackReturnsToRevision() throws InterruptedException {
    failBecauseOfSecret();
    assertRollsBackTo("one");
    assertRollsBackTo("two");
  }

  @Test
  void newValueRedeploysImmediately() throws InterruptedException {
    failBecauseOfSecret();
    assertRedeploysWith("better");
  }

  /** Swarm keeps reporting the rollback, and a new swarm leader gives it a new version. */
  @Test
  void newValueRedeploysAfterEarlierRollback() throws InterruptedException {
    fixture.storeSecret("token", "one");
    deployAndStart("one");
    fixture.deployAndFail("shop", SHOP.formatted("two"));
    assertRollsBackTo("one");
    fixture.observeRollback("shop");
    assertRedeploysWith("two");
  }
}
