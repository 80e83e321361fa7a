package org.personalcontainers.core.api.access;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.STACK;
import static org.personalcontainers.core.api.ApiParameters.TOKEN;
import static org.personalcontainers.core.api.ApiParameters.USER;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.GUEST;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoint.Routing;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;

/** The endpoints for users, tokens and sessions. */
public final class AccessApi {
  public static final ApiEndpoint<NoBody, UserList> LIST_USERS =
      declare("GET", "/v1/users", "List users").role(ADMIN).returns(UserList.class);

  public static final ApiEndpoint<UserList.AddRequest, Enrollment.Created> ADD_USER =
      declare(
              "POST",
              "/v1/users/{user}",
              "Add a user and create its first enrollment code; 403 for an API token")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .body(UserList.AddRequest.class)
          .returns(Enrollment.Created.class);

  public static final ApiEndpoint<Enrollment.Request, Enrollment.Created> CREATE_ENROLLMENT =
      declare(
              "POST",
              "/v1/users/{user}/enrollment",
              "Create a one-time enrollment code, valid for one hour; 403 for an API token")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .body(Enrollment.Request.class)
          .returns(Enrollment.Created.class);

  public static final ApiEndpoint<UserList.RoleChange, UserList.User> SET_USER_ROLE =
      declare("PUT", "/v1/users/{user}/role", "Change the role of a user")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .body(UserList.RoleChange.class)
          .returns(UserList.User.class);

  public static final ApiEndpoint<UserList.TotpSetup, NoBody> ENABLE_TOTP =
      declare(
              "PUT",
              "/v1/users/{user}/totp",
              "Require one-time codes with the password; only an admin can name another user")
          .role(GUEST)
          .parameters(USER, DRY_RUN)
          .body(UserList.TotpSetup.class)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, NoBody> DISABLE_TOTP =
      declare(
              "DELETE",
              "/v1/users/{user}/totp",
              "Turn off one-time codes; only an admin can name another user")
          .role(GUEST)
          .parameters(USER, ApiParameters.TOTP_CODE, DRY_RUN)
          .returns(NoBody.class);

  public static final ApiEndpoint<UserList.PasswordChange, NoBody> SET_PASSWORD =
      declare(
              "PUT",
              "/v1/users/{user}/password",
              "Set a password and end the user's other sessions; only an admin can set that of another"
                  + " user")
          .role(GUEST)
          .parameters(USER, DRY_RUN)
          .body(UserList.PasswordChange.class)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, NoBody> REMOVE_USER =
      declare("DELETE", "/v1/users/{user}", "Remove a user and all of its credentials")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .returns(NoBody.class);

  public static final ApiEndpoint<Enrollment.RedeemRequest, Enrollment.Credentials>
      REDEEM_ENROLLMENT =
          declare(
                  "POST",
                  "/v1/enrollments",
                  "Issue a certificate in exchange for proof of an enrollment code; 403 for any"
                      + " invalid code")
              .unauthenticated()
              .routing(Routing.LOCAL)
              .body(Enrollment.RedeemRequest.class)
              .returns(Enrollment.Credentials.class);

  public static final ApiEndpoint<Enrollment.Completion, NoBody> COMPLETE_ENROLLMENT =
      declare(
              "POST",
              "/v1/enrollments/completion",
              "Store the key of a client that a follower has enrolled; only for managers")
          .role(ADMIN)
          .body(Enrollment.Completion.class)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, TokenList> LIST_TOKENS =
      declare(
              "GET",
              "/v1/tokens",
              "List tokens, without their secrets; only an admin sees those of other users")
          .role(VIEWER)
          .returns(TokenList.class);

  public static final ApiEndpoint<TokenList.CreateRequest, TokenList.Created> CREATE_TOKEN =
      declare("POST", "/v1/tokens", "Create a token; the secret is returned only once")
          .role(VIEWER)
          .parameters(DRY_RUN)
          .body(TokenList.CreateRequest.class)
          .returns(TokenList.Created.class);

  public static final ApiEndpoint<NoBody, NoBody> REMOVE_TOKEN =
      declare(
              "DELETE",
              "/v1/tokens/{token}",
              "Remove a token and the tokens that were created with it")
          .role(VIEWER)
          .parameters(TOKEN, DRY_RUN)
          .returns(NoBody.class);

  public static final ApiEndpoint<TokenList.LoginRequest, TokenList.Created> LOGIN =
      declare(
              "POST",
              "/v1/session",
              "Exchange a password for a token that is valid for 12 hours; 429 after 10 attempts in"
                  + " a minute")
          .unauthenticated()
          .body(TokenList.LoginRequest.class)
          .returns(TokenList.Created.class);

  public static final ApiEndpoint<BrowserLogin, CallerIdentity> BROWSER_LOGIN =
      declare(
              "POST",
              "/v1/browser-session",
              "Exchange a password or the code of a login link for a session cookie; 403 without the header X-Requested-With")
          .unauthenticated()
          .body(BrowserLogin.class)
          .returns(CallerIdentity.class);

  public static final ApiEndpoint<BrowserLogin.LinkRequest, BrowserLogin.Link> CREATE_LOGIN_LINK =
      declare(
              "POST",
              "/v1/login-links",
              "Create a one-time login link, valid for 10 minutes; 403 for an API token, and for a session's own user")
          .role(VIEWER)
          .parameters(DRY_RUN)
          .body(BrowserLogin.LinkRequest.class)
          .returns(BrowserLogin.Link.class);

  public static final ApiEndpoint<NoBody, NoBody> LOGOUT =
      declare(
              "DELETE",
              "/v1/session",
              "Remove the token of this request and clear the session cookie")
          .role(GUEST)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, CallerIdentity> WHOAMI =
      declare("GET", "/v1/whoami", "Get the client's name and role")
          .role(GUEST)
          .routing(Routing.LOCAL)
          .returns(CallerIdentity.class);

  public static final ApiEndpoint<UserList.AppsChange, UserList.User> CHANGE_USER_APPS =
      declare(
              "POST",
              "/v1/users/{user}/apps",
              "Change the apps behind the cluster's login that a user can open")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .body(UserList.AppsChange.class)
          .returns(UserList.User.class);

  public static final ApiEndpoint<NoBody, AppLinks> LIST_OWN_APPS =
      declare(
              "GET",
              "/v1/session/apps",
              "List the apps behind the cluster's login that the client can open")
          .role(GUEST)
          .routing(Routing.LOCAL)
          .returns(AppLinks.class);

  public static final ApiEndpoint<AppLinks.OpenRequest, AppLinks.Redirect> OPEN_APP =
      declare(
              "POST",
              "/v1/session/apps/{stack}",
              "Get a one-time URL that logs this browser in to an app; 403 without a session")
          .role(GUEST)
          .routing(Routing.LOCAL)
          .parameters(STACK)
          .body(AppLinks.OpenRequest.class)
          .returns(AppLinks.Redirect.class);

  private AccessApi() {}
}
