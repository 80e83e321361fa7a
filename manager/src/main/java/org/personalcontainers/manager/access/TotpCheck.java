package org.personalcontainers.manager.access;

import java.time.Instant;
import java.util.Optional;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;

/** Checks a one-time code. A wrong one is stored, so that its delay survives a new leader. */
record TotpCheck(UserRepository users) {
  /**
   * Throws unless the code is right, or the user has no key.
   *
   * @param error the code of the error, which for a client of a session must not be a 401
   */
  void require(UserName name, Optional<String> code, ErrorCode error) {
    if (users.find(name).flatMap(UserRecord::totp).isEmpty()) {
      return;
    }
    String remedy = "enter the current code of your authenticator app";
    String given =
        code.filter(it -> !it.isBlank())
            .orElseThrow(
                () -> new UserRequestException(error, "a one-time code is required", remedy));
    UserRecord checked =
        users.update(name, user -> user.withTotp(user.totp().map(key -> attempt(key, given))));
    if (checked.totp().filter(key -> key.failures() > 0).isPresent()) {
      throw new UserRequestException(
          error, "the one-time code is wrong or was already used", remedy);
    }
  }

  private Totp attempt(Totp key, String code) {
    Instant now = users.now();
    if (key.delay(now).isPositive()) {
      throw new UserRequestException(
          ErrorCode.RATE_LIMITED,
          key.failures() + " wrong one-time codes were entered",
          "try again in %d seconds; if they were not yours, change your password"
              .formatted(key.delay(now).toSeconds() + 1));
    }
    return key.accept(code, now).orElseGet(() -> key.withFailure(now));
  }
}
