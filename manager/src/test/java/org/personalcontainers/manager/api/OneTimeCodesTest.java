package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.manager.access.Totp;
import org.personalcontainers.manager.api.UserApiFixture.Client;

class OneTimeCodesTest {
  private static final Totp KEY = new Totp("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", 0);
  private static final ApiCall<NoBody, NoBody> TURN_OFF =
      UserApiFixture.forUser(AccessApi.DISABLE_TOTP, "anna");

  private final UserApiFixture users = new UserApiFixture("nothing-to-do");
  private final Instant start = Instant.now();
  private Client anna;

  private String code(int stepsAhead) {
    return KEY.code(start.getEpochSecond() / 30 + stepsAhead);
  }

  private int turnOff(String code) throws InterruptedException {
    return users.status(anna, TURN_OFF.with(ApiParameters.TOTP_CODE, code));
  }

  @BeforeEach
  void turnOn() throws InterruptedException {
    anna = users.add("anna", UserRole.ADMIN);
    users.ok(
        anna,
        UserApiFixture.forUser(AccessApi.ENABLE_TOTP, "anna")
            .withBody(new UserList.TotpSetup(KEY.secret(), code(0))));
  }

  @Test
  void turningThemOffNeedsUnusedCode() throws InterruptedException {
    assertEquals(403, users.status(anna, TURN_OFF));
    assertEquals(403, turnOff(code(0)));
    assertEquals(204, turnOff(code(1)));
  }

  @Test
  void rightCodeMustWaitAfterThreeWrongOnes() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      assertEquals(403, turnOff("wrong"));
    }
    assertEquals(429, turnOff(code(1)));
    users.ok(UserApiFixture.ROOT, TURN_OFF);
  }
}
