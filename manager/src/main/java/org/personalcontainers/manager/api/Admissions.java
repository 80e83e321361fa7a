package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;

/** The API's access to pending join requests. Thread-safe. */
public interface Admissions {
  /** Returns the nodes whose join requests were not admitted automatically. Does not block. */
  List<NodeList.PendingNode> pending();

  /**
   * Admits a pending node regardless of the state of its join key. Blocks for a few seconds at
   * most.
   *
   * @param expectedKey the key fingerprint that the operator confirmed; if present, a node with any
   *     other key is rejected
   */
  Result admit(NodeName node, Optional<KeyFingerprint> expectedKey, String actor)
      throws InterruptedException;

  /** Replaces a member with the pending node of the same name. Blocks for a few seconds at most. */
  Result replace(NodeName node, Optional<KeyFingerprint> expectedKey, String actor)
      throws InterruptedException;

  /** The result of admitting or replacing a node. */
  sealed interface Result {
    /** The node is a member and is listed in cluster.yml. */
    record Admitted() implements Result {}

    /** There is no pending join request with that name. */
    record NoJoinRequest() implements Result {}

    record Rejected(String message, String remedy) implements Result {}

    /** The change may or may not have been committed. */
    record Unknown(String reason) implements Result {}
  }
}
