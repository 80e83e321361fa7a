package org.personalcontainers.manager.workload.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.transport.http.ServerResponse;

/** A rollback returns to a revision that worked. */
class StackRollbackTest {
  private final StackApiFixture fixture = new StackApiFixture();

  private static String shop(String version) {
    return "services: {web: {image: 'shop:%s'}}\n".formatted(version);
  }

  private void deployAndStart(String version) throws InterruptedException {
    assertEquals(200, fixture.deploy("shop", shop(version), Map.of()).status());
  }

  private void assertRollsBackTo(String version) throws InterruptedException {
    assertEquals(200, fixture.perform("shop", "rollback").status());
    String newest = fixture.storedRevisions("shop").getFirst();
    assertTrue(newest.contains("shop:" + version), newest);
  }

  @Test
  void skipsRevisionThatSwarmRolledBack() throws InterruptedException {
    deployAndStart("one");
    fixture.deployAndFail("shop", shop("two"));
    deployAndStart("three");
    assertRollsBackTo("one");
  }

  @Test
  void repeatedRollbackGoesFurtherBack() throws InterruptedException {
    deployAndStart("one");
    deployAndStart("two");
    deployAndStart("three");
    assertRollsBackTo("two");
    assertRollsBackTo("one");
    assertEquals(409, fixture.perform("shop", "rollback").status());
  }

  @Test
  void keepsRunningRevisionAfterManyFailures() throws InterruptedException {
    deployAndStart("one");
    fixture.deployAndFail("shop", shop("bad"));
    fixture.deployAndFail("shop", shop("bad"));
    for (int i = 0; i < 12; i++) {
      fixture.deployAndFail("shop", shop("bad" + i));
    }
    assertEquals(11, fixture.storedRevisions("shop").size());
    assertRollsBackTo("one");
  }

  /** The user deploys the next revision before swarm has rolled back the previous one. */
  @Test
  void keepsRunningRevisionAfterManyUnobservedDeployments() throws InterruptedException {
    deployAndStart("one");
    for (int i = 0; i < 12; i++) {
      fixture.deployUnobserved("shop", shop("bad" + i));
    }
    String oldest = fixture.storedRevisions("shop").getLast();
    assertTrue(oldest.contains("shop:one"), oldest);
  }

  /** This happens if a database has been migrated in the meantime. */
  @Test
  void returnsToRunningRevisionIfRollbackFails() throws InterruptedException {
    deployAndStart("one");
    deployAndStart("two");
    deployAndStart("three");
    fixture.rollBackUnobserved("shop");
    fixture.observeRollback("shop");
    assertRollsBackTo("three");
    assertRollsBackTo("one");
  }

  @Test
  void returnsToRunningRevisionIfDockerRejectsRollback() throws InterruptedException {
    deployAndStart("one");
    deployAndStart("two");
    deployAndStart("three");
    fixture.rollBackUnobserved("shop");
    fixture.failDeploySteps("shop");
    assertRollsBackTo("three");
  }

  /** A revision that is rolling out looks like the running one. */
  @Test
  void keepsLastRunRevisionIfNoRolloutFinishes() throws InterruptedException {
    deployAndStart("one");
    for (int i = 0; i < 12; i++) {
      fixture.deployUnobserved("shop", shop("bad" + i));
      fixture.observeRollout("shop");
    }
    String oldest = fixture.storedRevisions("shop").getLast();
    assertTrue(oldest.contains("shop:one"), oldest);
  }

  @Test
  void keepsRevisionWhoseUpdateWasPaused() throws InterruptedException {
    deployAndStart("one");
    fixture.observePause("shop");
    deployAndStart("two");
    assertRollsBackTo("one");
  }

  /** The user noticed a typo and immediately deployed the next revision. */
  @Test
  void skipsRevisionReplacedBeforeItStarted() throws InterruptedException {
    deployAndStart("one");
    fixture.deployUnobserved("shop", shop("unseen"));
    fixture.deployUnobserved("shop", shop("typo"));
    fixture.observeRollout("shop");
    deployAndStart("three");
    assertRollsBackTo("one");
  }

  /** A later rollback could not be attributed to the right revision. */
  @Test
  void rejectsUpdateWhileSwarmIsUnobserved() throws InterruptedException {
    deployAndStart("one");
    fixture.loseSwarmLeader();
    ServerResponse refused = fixture.submit("shop", shop("two"), Map.of());
    assertEquals(ErrorCode.NO_LEADER, JsonCodec.of(ApiError.class).read(refused.body()).code());
    assertEquals(200, fixture.submit("shop", shop("one"), Map.of()).status());
    assertEquals(200, fixture.submit("other", shop("one"), Map.of()).status());
  }
}
