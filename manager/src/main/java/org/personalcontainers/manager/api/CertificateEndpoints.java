package org.personalcontainers.manager.api;

import java.util.List;
import java.util.SortedSet;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.workload.CertificateList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.certificates.CertificateRepository;
import org.personalcontainers.manager.workload.certificates.CertificateView;
import org.personalcontainers.manager.workload.certificates.DynamicDnsController;
import org.personalcontainers.manager.workload.certificates.ManualRenewal;
import org.personalcontainers.manager.workload.certificates.RequiredCertificates;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Certificate endpoints. A renewal request only records an order, which the leader then places. */
record CertificateEndpoints(ApiContext context) {

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(
            ClusterApi.GET_DYNAMIC_DNS,
            _ -> DynamicDnsController.STATUS.read(context.cluster().documents())),
        ApiRoute.of(WorkloadApi.LIST_CERTIFICATES, this::certificates),
        ApiRoute.of(WorkloadApi.RENEW_CERTIFICATE, this::renew));
  }

  private CertificateList certificates(ApiRequest apiRequest) {
    PlanningInput input = context.state().planningInput(context.snapshot().input());
    CertificateView view =
        new CertificateView(
            input, requiredNames(input), certificateRepository(), context.clock().instant());
    return view.all();
  }

  private SortedSet<CertificateDomain> requiredNames(PlanningInput input) {
    return RequiredCertificates.of(
        input, StackRepository.of(context), certificateRepository(), context.clock().instant());
  }

  private CertificateRepository certificateRepository() {
    return new CertificateRepository(context.cluster().documents());
  }

  private NoBody renew(ApiRequest apiRequest) throws InterruptedException {
    CertificateDomain name = apiRequest.path(ApiParameters.DOMAIN);
    SortedSet<CertificateDomain> required = requiredNames(context.planningInput(context.state()));
    if (!required.contains(name)) {
      throw notRequired(name, required);
    }
    if (apiRequest.isDryRun()) {
      return NoBody.INSTANCE;
    }
    context.change(
        state -> ManualRenewal.of(name, state, certificateRepository(), context.clock().instant()));
    context.recordEvent(
        apiRequest,
        EventType.CERTIFICATE_RENEWAL_REQUESTED,
        EventSubject.Kind.CERTIFICATE.named(name),
        "requested renewal of the certificate for " + name);
    return NoBody.INSTANCE;
  }

  private static ApiException notRequired(
      CertificateDomain name, SortedSet<CertificateDomain> required) {
    return required.stream()
        .filter(other -> other.covers(name))
        .findFirst()
        .map(wildcard ->
            ApiException.notFound(
                name + " is covered by the wildcard certificate " + wildcard,
                "to renew that certificate, run: pcctl cert renew '" + wildcard + "'"))
        .orElseGet(() ->
            ApiException.notFound(
                "no running stack needs a certificate for " + name,
                "to list certificates, run: pcctl cert ls"));
  }
}
