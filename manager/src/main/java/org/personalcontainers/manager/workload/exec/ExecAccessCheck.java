package org.personalcontainers.manager.workload.exec;

import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.api.CallerIdentity;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.RaftRole;

/**
 * Checks that the user of a session still has the role that the session started with. A manager
 * without a leader does not learn of removals, so it serves only local users. Thread-safe.
 */
final class ExecAccessCheck {
  /** An open session survives an election. */
  static final Duration MAX_TIME_WITHOUT_LEADER = Duration.ofSeconds(30);

  private final ApiContext context;
  private final UnaryOperator<Caller> refresh;
  private final Caller caller;
  private volatile Instant lastConfirmed;

  /** Throws if this manager cannot confirm the caller now. */
  ExecAccessCheck(ApiContext context, UnaryOperator<Caller> refresh, Caller caller) {
    this.context = context;
    this.refresh = refresh;
    this.caller = caller;
    this.lastConfirmed = context.clock().instant();
    if (!canConfirm()) {
      throw noLeader();
    }
  }

  /** Returns whether another request has the same credentials. */
  boolean isOwner(Caller other) {
    return other.name().equals(caller.name())
        && other.method() == caller.method()
        && other.credential().equals(caller.credential());
  }

  /** Throws if the session must end. */
  void verify() {
    refresh.apply(caller).require(caller.role(), "this exec session");
    Instant now = context.clock().instant();
    if (canConfirm()) {
      lastConfirmed = now;
    } else if (now.isAfter(lastConfirmed.plus(MAX_TIME_WITHOUT_LEADER))) {
      throw noLeader();
    }
  }

  private boolean canConfirm() {
    return caller.method() == CallerIdentity.Method.LOCAL
        || !(context.cluster().raftRole() instanceof RaftRole.NoLeader);
  }

  private static ApiException noLeader() {
    return ApiException.noLeader(
        "this manager cannot confirm your access while it has no leader",
        "try again, or run pcctl on a manager node");
  }
}
