package org.personalcontainers.manager.workload.check;

import java.util.List;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** All deployment checks. The first refusal ends the deployment. */
public final class DeploymentChecks {
  private static final List<DeploymentCheck> ALL =
      List.of(
          // The stack and what it refers to
          new StackSizeCheck(),
          new OwnerCheck(),
          new ExternalResourceCheck(),
          new VolumeLocationCheck(),
          new UnpinnedPathCheck(),

          // Ingress
          new CertificateEmailCheck(),
          new IngressStackCheck(),
          new InternalIngressCheck(),
          new TraefikNameCheck(),
          new TraefikRuleCheck(),
          new LoginCheck(),

          // Networks, ports and devices
          new NetworkChangeCheck(),
          new IsolationCheck(),
          new PublishedPortCheck(),
          new HostAccessCheck());

  private DeploymentChecks() {}

  /** Returns the warnings about a revision, and throws if it cannot run. */
  public static List<String> checkRevision(DeploymentInput input) {
    return ALL.stream().flatMap(check -> check.checkRevision(input).stream()).toList();
  }

  /** Returns the further warnings about a submitted file, and throws if it is refused. */
  public static List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    return ALL.stream().flatMap(check -> check.checkFile(input, file).stream()).toList();
  }

  /** Throws if the revision cannot run, and otherwise renders it with its secrets. */
  public static SecretReferences.Resolved requireRunnable(
      ApiContext context, StackRepository repository, StackName name, StackRevision revision) {
    DeploymentInput input = DeploymentInput.of(context, repository, name, revision);
    checkRevision(input);
    return input.resolved();
  }
}
