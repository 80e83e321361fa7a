package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.api.Enrollment;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.InvalidCredentialException;
import org.personalcontainers.transport.identity.RemotePeer;

/** Endpoints that enroll remote users. */
record EnrollmentEndpoints(
    ApiContext context,
    EnrollmentRepository enrollments,
    Supplier<Optional<UserCertificateIssuer>> issuer) {
  /** The only endpoint that accepts clients without a cluster certificate. */
  static final String USERS = "/v1/users";

  static final String ENROLLMENTS = "/v1/enrollments";

  private static final JsonCodec<Enrollment.Request> REQUEST =
      JsonCodec.of(Enrollment.Request.class);
  private static final JsonCodec<Enrollment.Created> CREATED =
      JsonCodec.of(Enrollment.Created.class);
  private static final JsonCodec<Enrollment.RedeemRequest> REDEEM_REQUEST =
      JsonCodec.of(Enrollment.RedeemRequest.class);
  private static final JsonCodec<Enrollment.Credentials> CREDENTIALS =
      JsonCodec.of(Enrollment.Credentials.class);

  List<Endpoint> all() {
    return List.of(
        Endpoint.post(
            ENROLLMENTS,
            Enrollment.Request.class,
            Enrollment.Created.class,
            "Create a one-time enrollment code for `pcctl context add`, valid for one hour; the"
                + " role `metrics` grants access to metrics only",
            this::create),
        Endpoint.delete(
            ENROLLMENTS + "/{enrollment}",
            "Invalidate an enrollment code; a follower calls this on the leader when it enrolls a"
                + " user",
            this::consume),
        Endpoint.post(
            USERS,
            Enrollment.RedeemRequest.class,
            Enrollment.Credentials.class,
            "Issue a certificate in exchange for proof of an enrollment code; needs no client"
                + " certificate; 403 for any invalid code",
            this::redeem));
  }

  private UserCertificateIssuer requireIssuer() {
    return issuer
        .get()
        .orElseThrow(
            () ->
                ApiException.unavailable(
                    "the cluster CA is not available on this manager yet",
                    "try again in a moment"));
  }

  private ServerResponse create(ApiRequest apiRequest) {
    context.state();
    Enrollment.Request request = apiRequest.body(REQUEST);
    Enrollment.Created created = enrollments.create(request);
    String suffix = role(request.role()) == Enrollment.Role.METRICS ? " (metrics only)" : "";
    context.recordEvent(
        apiRequest,
        EventType.ENROLLMENT_CREATED,
        EventSubject.Kind.USER.named(request.name()),
        "created an enrollment code for " + request.name() + suffix);
    return ApiResponses.of(CREATED, created);
  }

  private ServerResponse consume(ApiRequest apiRequest) {
    context.state();
    enrollments.consume(apiRequest.pathParameter("enrollment"));
    return ServerResponse.noContent();
  }

  private static Enrollment.Role role(Optional<Enrollment.Role> requestedRole) {
    return requestedRole.orElse(Enrollment.Role.USER);
  }

  private ServerResponse redeem(ApiRequest apiRequest) {
    if (!(apiRequest.request().peer() instanceof RemotePeer.Unauthenticated client)) {
      throw ApiException.badRequest(
          "enrollment requires a newly generated client key",
          "for usage, run: pcctl context add --help");
    }
    UserCertificateIssuer certificateIssuer = requireIssuer();
    String cluster = context.state().spec().cluster().value();
    Enrollment.RedeemRequest redeemRequest = apiRequest.body(REDEEM_REQUEST);
    EnrollmentRepository.StoredEnrollment stored = enrollments.verify(redeemRequest, client);
    // Issue the certificate before consuming the code, so that the client can retry if its key is
    // rejected.
    String certificate = issueCertificate(certificateIssuer, stored, client);
    enrollments.consume(redeemRequest.id(), stored.name());
    context.recordEvent(
        apiRequest,
        EventType.USER_ENROLLED,
        EventSubject.Kind.USER.named(stored.name()),
        stored.name() + " enrolled");
    String proof =
        EnrollmentCode.clusterProof(
            stored.verifier(), client.exporter(), certificate, certificateIssuer.caCertificate());
    return ApiResponses.of(
        CREDENTIALS,
        new Enrollment.Credentials(
            stored.name(), cluster, certificate, certificateIssuer.caCertificate(), proof));
  }

  private static String issueCertificate(
      UserCertificateIssuer certificateIssuer,
      EnrollmentRepository.StoredEnrollment stored,
      RemotePeer.Unauthenticated client) {
    try {
      return certificateIssuer.issue(stored.name(), role(stored.role()), client.key());
    } catch (InvalidCredentialException e) {
      throw ApiException.badRequest(
          String.valueOf(e.getMessage()),
          "the code is still valid; let pcctl context add generate the key");
    }
  }
}
