package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.api.CertificateList;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.manager.certificates.CertificateRepository;
import org.personalcontainers.manager.certificates.ManualRenewal;
import org.personalcontainers.manager.certificates.RequiredCertificates;
import org.personalcontainers.transport.http.ServerResponse;

/** Certificate endpoints. A renewal request only records an order, which the leader then places. */
record CertificateEndpoints(ApiContext context) {
  private static final JsonCodec<CertificateList> CERTIFICATES =
      JsonCodec.of(CertificateList.class);

  List<Endpoint> all() {
    return List.of(
        Endpoint.get(
            "/v1/certificates",
            CertificateList.class,
            "List certificates and the progress of their orders",
            this::certificates),
        new Endpoint(
            "POST",
            "/v1/certificates/{name}/renew",
            Optional.empty(),
            Optional.empty(),
            "Order a new certificate now, regardless of the result of the last order; `?dry=yes`"
                + " only validates the request",
            this::renew));
  }

  private ServerResponse certificates(ApiRequest apiRequest) {
    PlanningInput input = context.state().planningInput(context.snapshot().input());
    CertificateView view =
        new CertificateView(
            input, requiredNames(input), certificateRepository(), context.clock().instant());
    return ApiResponses.of(CERTIFICATES, view.all());
  }

  private SortedSet<CertificateDomain> requiredNames(PlanningInput input) {
    return RequiredCertificates.of(
        input, context.stackRepository(), certificateRepository(), context.clock().instant());
  }

  private CertificateRepository certificateRepository() {
    return new CertificateRepository(context.cluster().documents());
  }

  private ServerResponse renew(ApiRequest apiRequest) throws InterruptedException {
    CertificateDomain name = name(apiRequest);
    SortedSet<CertificateDomain> required = requiredNames(context.planningInput(context.state()));
    if (!required.contains(name)) {
      throw notRequired(name, required);
    }
    if (ApiContext.runMode(apiRequest) == ApiContext.RunMode.DRY_RUN) {
      return ServerResponse.noContent();
    }
    context.change(
        state -> ManualRenewal.of(name, state, certificateRepository(), context.clock().instant()));
    context.recordEvent(
        apiRequest,
        EventType.CERTIFICATE_RENEWAL_REQUESTED,
        EventSubject.Kind.CERTIFICATE.named(name),
        "requested renewal of the certificate for " + name);
    return ServerResponse.noContent();
  }

  private static ApiException notRequired(
      CertificateDomain name, SortedSet<CertificateDomain> required) {
    return required.stream()
        .filter(other -> other.covers(name))
        .findFirst()
        .map(
            wildcard ->
                ApiException.notFound(
                    name + " is covered by the wildcard certificate " + wildcard,
                    "to renew that certificate, run: pcctl cert renew '" + wildcard + "'"))
        .orElseGet(
            () ->
                ApiException.notFound(
                    "no running stack needs a certificate for " + name,
                    "to list certificates, run: pcctl cert ls"));
  }

  private static CertificateDomain name(ApiRequest apiRequest) {
    try {
      return new CertificateDomain(apiRequest.pathParameter("name"));
    } catch (InvalidValueException invalid) {
      throw ApiException.badRequest(
          String.valueOf(invalid.getMessage()), "to list certificates, run: pcctl cert ls");
    }
  }
}
