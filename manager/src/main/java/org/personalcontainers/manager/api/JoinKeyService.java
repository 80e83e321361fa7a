package org.personalcontainers.manager.api;

import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.spec.JoinKeyId;

/** The API's access to join keys. Thread-safe. Methods block for a few seconds at most. */
public interface JoinKeyService {
  JoinKeyList list();

  CreateResult create(JoinKeyList.CreateRequest request, String actor) throws InterruptedException;

  RevokeResult revoke(JoinKeyId key, String actor) throws InterruptedException;

  /** The result of creating a key. */
  sealed interface CreateResult {
    record Created(JoinKeyList.Created key) implements CreateResult {}

    record LimitReached(int limit) implements CreateResult {}

    record Unavailable(String reason) implements CreateResult {}
  }

  /** The result of revoking a key. */
  sealed interface RevokeResult {
    record Done() implements RevokeResult {}

    record NoSuchKey() implements RevokeResult {}

    record Unavailable(String reason) implements RevokeResult {}
  }
}
