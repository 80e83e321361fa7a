package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.Enrollment;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.identity.InvalidCredentialException;
import org.personalcontainers.transport.identity.RemotePeer;

/** Endpoints that enroll remote users. */
record EnrollmentEndpoints(
    ApiContext context,
    EnrollmentRepository enrollments,
    Supplier<Optional<UserCertificateIssuer>> issuer) {

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(ApiEndpoints.CREATE_ENROLLMENT, this::create),
        ApiRoute.of(ApiEndpoints.CONSUME_ENROLLMENT, this::consume),
        ApiRoute.of(ApiEndpoints.REDEEM_ENROLLMENT, this::redeem));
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

  private Enrollment.Created create(ApiRequest apiRequest, Enrollment.Request request) {
    context.state();

    Enrollment.Created created = enrollments.create(request);
    String suffix = role(request.role()) == Enrollment.Role.METRICS ? " (metrics only)" : "";
    context.recordEvent(
        apiRequest,
        EventType.ENROLLMENT_CREATED,
        EventSubject.Kind.USER.named(request.name()),
        "created an enrollment code for " + request.name() + suffix);
    return created;
  }

  private NoBody consume(ApiRequest apiRequest) {
    context.state();
    enrollments.consume(apiRequest.path(ApiParameters.ENROLLMENT));
    return NoBody.INSTANCE;
  }

  private static Enrollment.Role role(Optional<Enrollment.Role> requestedRole) {
    return requestedRole.orElse(Enrollment.Role.USER);
  }

  private Enrollment.Credentials redeem(
      ApiRequest apiRequest, Enrollment.RedeemRequest redeemRequest) {
    if (!(apiRequest.request().peer() instanceof RemotePeer.Unauthenticated client)) {
      throw ApiException.badRequest(
          "enrollment requires a newly generated client key",
          "for usage, run: pcctl context add --help");
    }
    UserCertificateIssuer certificateIssuer = requireIssuer();
    String cluster = context.state().spec().cluster().value();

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
    return new Enrollment.Credentials(
        stored.name(), cluster, certificate, certificateIssuer.caCertificate(), proof);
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
