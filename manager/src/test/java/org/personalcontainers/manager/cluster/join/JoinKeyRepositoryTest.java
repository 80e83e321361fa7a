package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentWrite;

/** Tests unreadable join keys and eviction at the limit. */
class JoinKeyRepositoryTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final JoinKeyList.CreateRequest UNLIMITED =
      new JoinKeyList.CreateRequest(Optional.empty(), Optional.empty());

  private final InMemoryJoinStore store = new InMemoryJoinStore();
  private final JoinKeyRepository joinKeys =
      new JoinKeyRepository(store, InstantSource.system(), new SecureRandom());

  @Test
  void ignoresUnreadableKey() {
    JoinKeyId corrupt = new JoinKeyId("4f7a09c1deadbeef");
    store.write(
        List.of(
            new DocumentWrite.Put(
                JoinKeyRecord.name(corrupt),
                DocumentWrite.ABSENT,
                DocumentContent.of("{corrupt"))));
    JoinKeyRepository.CreateResult result = joinKeys.create(UNLIMITED);
    JoinKeyRepository.CreateResult.Created created =
        assertInstanceOf(JoinKeyRepository.CreateResult.Created.class, result);
    assertEquals(
        List.of(created.summary().id()),
        joinKeys.list().stream().map(JoinKeyRepository.Summary::id).toList());
    assertEquals(Optional.empty(), joinKeys.find(corrupt), "an unreadable key must not be found");
    assertTrue(joinKeys.find(created.summary().id()).isPresent());
  }

  @Test
  void evictsInvalidKeysOneByOneAtLimit() {
    AtomicReference<Instant> now = new AtomicReference<>(JoinKeyRecord.BUILD_DATE);
    JoinKeyRepository full = new JoinKeyRepository(store, now::get, new SecureRandom());
    JoinKeyId expired =
        create(
            full, new JoinKeyList.CreateRequest(Optional.of(HOUR.toSeconds()), Optional.empty()));
    JoinKeyId usedUp =
        create(full, new JoinKeyList.CreateRequest(Optional.empty(), Optional.of(0)));
    JoinKeyId revoked = create(full, UNLIMITED);
    for (int i = 3; i < JoinKeyRepository.MAX_KEYS; i++) {
      create(full, UNLIMITED);
    }
    now.set(JoinKeyRecord.BUILD_DATE.plus(HOUR));
    assertEquals(new JoinKeyRepository.RevokeResult.Done(), full.revoke(revoked));
    for (JoinKeyId next : List.of(revoked, expired, usedUp)) {
      assertTrue(full.find(next).isPresent(), "the key is kept as long as possible");
      create(full, UNLIMITED);
      assertEquals(Optional.empty(), full.find(next));
    }
    assertInstanceOf(
        JoinKeyRepository.CreateResult.LimitReached.class,
        full.create(UNLIMITED),
        "all remaining keys are valid");
  }

  private static JoinKeyId create(JoinKeyRepository joinKeys, JoinKeyList.CreateRequest request) {
    return assertInstanceOf(JoinKeyRepository.CreateResult.Created.class, joinKeys.create(request))
        .summary()
        .id();
  }
}
