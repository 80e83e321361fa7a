package org.personalcontainers.manager.access;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.access.CallerIdentity.Method;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.SourceName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.InvalidCredentialException;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

/** Manages users, their passwords and their enrollment codes. */
public record UserService(UserRepository users, PasswordHasher passwords) {
  private static final Duration CODE_LIFETIME = Duration.ofHours(1);

  /** Unlike node certificates, user certificates expire, because laptops get lost. */
  private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(365);

  private static final int MAX_KEYS = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Returns a service that validates changes and does not write them. */
  public UserService dryRun() {
    return new UserService(users.dryRun(), passwords);
  }

  public UserList list() {
    List<UserList.User> all = new ArrayList<>();
    users
        .entries()
        .forEach((name, user) ->
            all.add(
                user.map(UserService::summary)
                    .orElseGet(() ->
                        new UserList.User(name, Optional.empty(), 0, 0, false, false, List.of()))));
    return new UserList(all);
  }

  private static UserList.User summary(UserRecord user) {
    return new UserList.User(
        user.name(),
        Optional.of(user.role()),
        user.keys().size(),
        user.tokens().size(),
        user.password().isPresent(),
        user.totp().isPresent(),
        user.apps());
  }

  /** Adds a user and returns its first enrollment code. */
  public Enrollment.Created add(Caller caller, UserName name, UserList.AddRequest request) {
    rejectToken(caller, "add a user");
    if (name.value().startsWith(SourceName.ACTOR_PREFIX)) {
      throw new UserRequestException(
          ErrorCode.BAD_REQUEST,
          "names that start with \"" + SourceName.ACTOR_PREFIX + "\" belong to Git sources",
          "choose another name");
    }
    EnrollmentCode code = newCode();
    users.add(UserRecord.of(name, request.role()).withEnrollment(pending(code, request.purpose())));
    return new Enrollment.Created(name, code.reveal(), CODE_LIFETIME.toSeconds());
  }

  /** Returns an enrollment code for another certificate. It replaces an unused code. */
  public Enrollment.Created enroll(Caller caller, UserName name, Enrollment.Purpose purpose) {
    rejectToken(caller, "create an enrollment code");
    EnrollmentCode code = newCode();
    users.update(
        name,
        user -> {
          if (user.keys().size() >= MAX_KEYS) {
            throw new UserRequestException(
                ErrorCode.CONFLICT,
                "user \"%s\" has too many certificates (the limit is %d)".formatted(name, MAX_KEYS),
                "to revoke all of them, remove the user and add it again: pcctl user rm " + name);
          }
          return user.withEnrollment(pending(code, purpose));
        });
    return new Enrollment.Created(name, code.reveal(), CODE_LIFETIME.toSeconds());
  }

  static void rejectToken(Caller caller, String action) {
    if (caller.method() == Method.TOKEN) {
      throw new UserRequestException(
          ErrorCode.FORBIDDEN,
          "a token cannot " + action + ", because the new credential would outlive the token",
          "run the command on a manager node, or with a context");
    }
  }

  private static EnrollmentCode newCode() {
    byte[] bytes = new byte[EnrollmentCode.RANDOM_BYTES];
    RANDOM.nextBytes(bytes);
    return EnrollmentCode.of(bytes);
  }

  private UserRecord.PendingCode pending(EnrollmentCode code, Enrollment.Purpose purpose) {
    return new UserRecord.PendingCode(
        code.id(), code.verifier(), purpose, users.now().plus(CODE_LIFETIME));
  }

  /**
   * Verifies the client's proof of an enrollment code and issues its certificate. The certificate
   * is not accepted until {@link #complete} has stored its key.
   */
  public Enrollment.Credentials issue(
      Enrollment.RedeemRequest request,
      RemotePeer.Unauthenticated client,
      ClusterCa ca,
      ClusterName cluster) {
    UserRecord user = findByCode(request.id());
    UserRecord.PendingCode code = requireCode(user, request.id());
    String proof = EnrollmentCode.userProof(code.verifier(), client.exporter(), client.key());
    if (EnrollmentCode.compare(request.proof(), proof) == EnrollmentCode.Match.DIFFERENT) {
      throw invalidCode();
    }
    CertificateRole role =
        code.purpose() == Enrollment.Purpose.METRICS
            ? CertificateRole.METRICS
            : CertificateRole.USER;
    try {
      String certificate =
          CertificatePemCodec.encode(
              ca.issue(
                  client.key(), role, user.name().value(), users.now().plus(CERTIFICATE_LIFETIME)));
      String caPem = CertificatePemCodec.encode(ca.certificate());
      return new Enrollment.Credentials(
          user.name(),
          cluster.value(),
          certificate,
          caPem,
          EnrollmentCode.clusterProof(code.verifier(), client.exporter(), certificate, caPem));
    } catch (InvalidCredentialException e) {
      throw new UserRequestException(
          ErrorCode.BAD_REQUEST,
          String.valueOf(e.getMessage()),
          "the code is still valid; let pcctl context add generate the key");
    }
  }

  /** Consumes a verified code and stores the key. Only one of two concurrent calls succeeds. */
  public void complete(String codeId, KeyFingerprint key) {
    Instant expiry = users.now().plus(CERTIFICATE_LIFETIME);
    users.update(
        findByCode(codeId).name(),
        user ->
            user.enrolled(new UserRecord.Key(key, requireCode(user, codeId).purpose(), expiry)));
  }

  private UserRecord findByCode(String id) {
    return users
        .all()
        .filter(user -> user.enrollment().filter(code -> code.id().equals(id)).isPresent())
        .findFirst()
        .orElseThrow(UserService::invalidCode);
  }

  private static UserRecord.PendingCode requireCode(UserRecord user, String id) {
    return user.enrollment()
        .filter(code -> code.id().equals(id))
        .orElseThrow(UserService::invalidCode);
  }

  /** Returns the same error for every invalid code, so that it reveals nothing to an attacker. */
  private static UserRequestException invalidCode() {
    return new UserRequestException(
        ErrorCode.FORBIDDEN,
        "invalid enrollment code: it has been used or is older than %d minutes"
            .formatted(CODE_LIFETIME.toMinutes()),
        "ask an admin to run: pcctl user enroll NAME");
  }

  public UserList.User setRole(UserName name, UserRole role) {
    return summary(users.update(name, user -> user.withRole(role)));
  }

  public UserList.User changeApps(UserName name, UserList.AppsChange change) {
    return summary(
        users.update(
            name,
            user -> {
              for (StackName app : change.remove()) {
                if (!user.apps().contains(app)) {
                  throw new UserRequestException(
                      ErrorCode.NOT_FOUND,
                      "user \"%s\" does not have the app \"%s\"".formatted(name, app),
                      "to list each user's apps, run: pcctl user ls");
                }
              }
              return user.withApps(
                  Stream.concat(
                          user.apps().stream().filter(app -> !change.remove().contains(app)),
                          change.add().stream())
                      .distinct()
                      .sorted()
                      .toList());
            }));
  }

  /** Sets a password and ends the user's sessions, except that of the caller. */
  public void setPassword(Caller caller, UserName name, UserList.PasswordChange change)
      throws InterruptedException {
    boolean own = caller.user().equals(Optional.of(name));
    if (!own) {
      caller.require(UserRole.ADMIN, "changing the password of another user");
    }
    PasswordHasher.validate(change.password());
    if (change.currentPassword().isEmpty()) {
      rejectToken(caller, "set a password without the current password");
      if (own && identity(caller).currentPasswordRequired()) {
        throw new UserRequestException(
            ErrorCode.FORBIDDEN,
            "the current password is required to change it",
            "enter it, or ask an admin to run: pcctl user passwd " + name);
      }
    } else if (!passwords.verify(
        name,
        caller.origin(),
        change.currentPassword().get(),
        users.find(name).flatMap(UserRecord::password))) {
      throw new UserRequestException(
          ErrorCode.FORBIDDEN,
          "the current password is wrong",
          "try again, or ask an admin to run: pcctl user passwd " + name);
    }
    PasswordHasher.Hash hash = passwords.hash(change.password());
    users.update(name, user -> user.withPassword(hash, caller.credential()));
  }

  /**
   * Turns one-time codes on or off, and ends the user's other sessions.
   *
   * @param code a code of the current key; only an admin who changes another user needs none
   */
  public void setTotp(
      Caller caller, UserName name, Optional<UserList.TotpSetup> setup, Optional<String> code) {
    if (!caller.user().equals(Optional.of(name))) {
      caller.require(UserRole.ADMIN, "changing the one-time codes of another user");
    }
    rejectToken(caller, "change one-time codes");
    if (caller.user().equals(Optional.of(name))) {
      new TotpCheck(users).require(name, code, ErrorCode.FORBIDDEN);
    }
    Optional<Totp> key =
        setup.map(it ->
            Optional.of(new Totp(it.secret(), Long.MIN_VALUE))
                .filter(_ -> it.secret().matches("[A-Z2-7]{32}"))
                .flatMap(unused -> unused.accept(it.code(), users.now()))
                .orElseThrow(() ->
                    new UserRequestException(
                        ErrorCode.UNPROCESSABLE,
                        "the code does not match the key",
                        "enter the current code, and check the clocks of your device and the cluster")));
    users.update(
        name,
        user ->
            user.withTotp(key)
                .withoutTokens(token ->
                    token.kind() == TokenList.Kind.SESSION
                        && !token.id().equals(caller.credential())));
  }

  /** Describes the caller. A login link, like a certificate, can replace a forgotten password. */
  public CallerIdentity identity(Caller caller) {
    Optional<UserRecord> user = caller.user().flatMap(users::find);
    boolean fromLink =
        user.flatMap(found -> found.token(caller.credential()))
            .filter(UserRecord.Token::fromLink)
            .isPresent();
    return new CallerIdentity(
        caller.name(),
        caller.role(),
        caller.origin(),
        caller.method(),
        user.flatMap(UserRecord::password).isPresent(),
        caller.hasToken() && !fromLink,
        user.flatMap(UserRecord::totp).isPresent());
  }

  /** Removes a user with all of its credentials. */
  public void remove(UserName name) {
    users.remove(name);
  }
}
