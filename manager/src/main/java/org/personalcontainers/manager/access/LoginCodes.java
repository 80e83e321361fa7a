package org.personalcontainers.manager.access;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.login.LoginCode;
import org.personalcontainers.core.value.NodeName;

/**
 * The unused codes of this manager. They are in memory, so that opening an app needs no quorum.
 * Thread-safe.
 */
public final class LoginCodes {
  private static final Duration LIFETIME = Duration.ofMinutes(1);
  private static final int MAX_PER_USER = 32;

  private record Issued(LoginCode code, String user, Instant expiresAt) {}

  private final NodeName self;
  private final InstantSource clock;
  private final List<Issued> unused = new ArrayList<>();

  public LoginCodes(NodeName self, InstantSource clock) {
    this.self = self;
    this.clock = clock;
  }

  /** At the limit, the user's oldest code becomes invalid. */
  public synchronized LoginCode issue(String user) {
    unused.removeIf(this::isExpired);
    List<Issued> own = unused.stream().filter(it -> it.user().equals(user)).toList();
    if (own.size() >= MAX_PER_USER) {
      unused.remove(own.getFirst());
    }
    LoginCode code = new LoginCode(self, TokenService.randomHex(16));
    unused.add(new Issued(code, user, clock.instant().plus(LIFETIME)));
    return code;
  }

  /** Returns true only for the first call with a valid code. */
  public synchronized boolean redeem(LoginCode code) {
    return unused.removeIf(it -> it.code().equals(code) && !isExpired(it));
  }

  private boolean isExpired(Issued code) {
    return clock.instant().isAfter(code.expiresAt());
  }
}
