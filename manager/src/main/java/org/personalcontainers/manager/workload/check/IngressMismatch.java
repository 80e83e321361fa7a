package org.personalcontainers.manager.workload.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.yaml.LoginLabels;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * A running stack that does not match the ingress section of cluster.yml.
 *
 * @param outdated whether it was deployed with earlier settings
 */
public record IngressMismatch(StackName stack, boolean outdated, String problem, String remedy) {
  /** Finds internal routers in a rendered file without parsing it. */
  private static final Pattern INTERNAL_ROUTER =
      Pattern.compile("(?im)\\.entrypoints\\W{1,4}" + InternalIngress.ENTRY_POINT + "\\W?$");

  public static List<IngressMismatch> findAll(PlanningInput input, StackRepository repository) {
    return repository.running(input.stacks()).entrySet().stream()
        .flatMap(stack -> find(input, stack.getKey(), stack.getValue()).stream())
        .toList();
  }

  private static Optional<IngressMismatch> find(
      PlanningInput input, StackName name, StackRevision revision) {
    if (StackCatalogue.INGRESS_STACKS.contains(name)
        && IngressNetworks.attached(input.stacks()).orElse(0)
            < IngressNetworks.highestInUse(input.stacks())) {
      return Optional.of(
          new IngressMismatch(
              name,
              true,
              "it lacks the networks of isolated stacks, which wait for it",
              "deploy it again; the service that receives the requests needs the container label "
                  + IngressSpec.LABEL));
    }
    Optional<ApiError> noLogin =
        LoginCheck.obstacle(input.spec(), input.stacks())
            .filter(_ -> LoginLabels.isUsed(revision.stack()));
    if (noLogin.isPresent()) {
      return noLogin.map(it ->
          new IngressMismatch(
              name, false, "no user can open it, because " + it.message(), it.remedy()));
    }
    if (revision.hasOutdatedVariables(input.spec(), input.stacks(), name)) {
      String source = StackCatalogue.contains(revision.file()) ? revision.file() : "FILE";
      return Optional.of(
          new IngressMismatch(
              name,
              true,
              "the ingress section of cluster.yml has changed since it was deployed"
                  + (name.equals(StackCatalogue.CORE_STACK)
                      ? ", or tracing was turned on or off"
                      : ""),
              "run: pcctl stack deploy "
                  + (source.equals(name.value()) ? source : source + " --name " + name)));
    }
    return input.spec().ingress().internal().isEmpty()
            && INTERNAL_ROUTER.matcher(revision.stack().compose()).find()
        ? Optional.of(
            new IngressMismatch(
                name,
                false,
                InternalIngressCheck.unreachable("the stack"),
                InternalIngressCheck.REMEDY))
        : Optional.empty();
  }
}
