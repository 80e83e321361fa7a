package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.UserApiFixture.Client;

/** Tests the names of tokens, and their limit to named stacks. */
class TokenLimitsTest {
  private final UserApiFixture users = new UserApiFixture("nothing-to-do");

  private static ApiCall<?, TokenList.Created> token(String... stacks) {
    return UserApiFixture.tokenFor(Optional.empty(), "GitHub deploy", stacks);
  }

  @Test
  void listsNameAndStacksAndGivesLimitedTokenTheDeployerRole() throws InterruptedException {
    Client anna = users.add("anna", UserRole.ADMIN);
    users.ok(anna, token("shop"));

    TokenList.Token token = users.ok(anna, AccessApi.LIST_TOKENS.call()).tokens().getFirst();

    assertEquals(Optional.of("GitHub deploy"), token.name());
    assertEquals(List.of(new StackName("shop")), token.stacks());
    assertEquals(UserRole.DEPLOYER, token.role());
  }

  @Test
  void rejectsLimitedAdminTokenAndInvalidName() throws InterruptedException {
    Client anna = users.add("anna", UserRole.ADMIN);

    assertEquals(
        400,
        users.status(anna, UserApiFixture.tokenFor(Optional.of(UserRole.ADMIN), "ci", "shop")));
    assertEquals(400, users.status(anna, UserApiFixture.tokenFor(Optional.empty(), "a\nb")));
  }

  @Test
  void viewerGetsNoDeployerTokenByNamingStacks() throws InterruptedException {
    assertEquals(403, users.status(users.add("vera", UserRole.VIEWER), token("shop")));
  }

  @Test
  void limitedTokenCannotCreateOrRemoveWiderToken() throws InterruptedException {
    Client dora = users.add("dora", UserRole.DEPLOYER);
    String unlimited = users.token(dora).token().id();
    Client limited = users.limitedToken(dora, "shop", "blog");

    assertEquals(403, users.status(limited, token()));
    assertEquals(403, users.status(limited, token("shop", "wiki")));
    assertEquals(
        403, users.status(limited, AccessApi.REMOVE_TOKEN.with(ApiParameters.TOKEN, unlimited)));
    assertEquals(200, users.status(limited, token("shop")));
    assertEquals(
        List.of(new StackName("shop"), new StackName("blog")),
        users.token(limited).token().stacks());
  }
}
