package org.personalcontainers.manager.workload.check;

import java.util.List;
import java.util.SortedSet;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.TraefikHostNames;

/**
 * Warns that no certificate is ordered, because the cause of a browser's warning is not obvious.
 */
final class CertificateEmailCheck implements DeploymentCheck {
  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    SortedSet<CertificateDomain> names = TraefikHostNames.of(file.compose());
    return names.isEmpty() || file.setsEmail() || input.spec().ingress().email().isPresent()
        ? List.of()
        : List.of(
            "no certificate is ordered for "
                + names.first()
                + " because ingress.email is not set in cluster.yml; set it in the settings of the web UI, or with: pcctl cluster edit");
  }
}
