package org.personalcontainers.manager.monitoring.health.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.InternalIngressStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.workload.check.IngressMismatch;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Checks the floating address, the internal entry point, and that the stacks match the latter. */
public final class IngressHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    var spec = input.cluster().spec();
    spec.ingress().vip().ifPresent(vip -> checkVip(vip, input.cluster(), findings));
    Optional<InternalIngress> internal = spec.ingress().internal();
    internal.ifPresent(config -> checkListeners(config, input, findings));
    for (IngressMismatch mismatch :
        IngressMismatch.findAll(input.cluster(), new StackRepository(input.documents()))) {
      findings.warning(
          FindingCode.INGRESS_MISMATCH,
          EventSubject.Kind.STACK.named(mismatch.stack()),
          "Stack %s does not match cluster.yml: %s.%s"
              .formatted(
                  mismatch.stack(),
                  mismatch.problem(),
                  mismatch.outdated() && internal.isPresent()
                      ? " Its admin tools belong on the internal entry point, but may still be public."
                      : ""),
          FindingCollector.capitalize(mismatch.remedy()));
    }
  }

  private static void checkListeners(
      InternalIngress config, HealthInput input, FindingCollector findings) {
    List<InternalIngressStatus> listeners = new ArrayList<>();
    for (NodeStatus status : input.cluster().statuses().values()) {
      Optional<InternalIngressStatus> listener =
          status
              .host()
              .ifKnown()
              .flatMap(HostStatus::internalIngress)
              .filter(found -> found.config().equals(config));
      listener.ifPresent(listeners::add);
      listener
          .flatMap(InternalIngressStatus::problem)
          .ifPresent(problem ->
              findings.warning(
                  FindingCode.INTERNAL_INGRESS_UNAVAILABLE,
                  EventSubject.node(status.node()),
                  "The internal entry point is unavailable on %s: cannot listen on %s: %s."
                      .formatted(status.node(), config, problem),
                  "Free the port, or change ingress.internal.port"));
    }
    if (!listeners.isEmpty()
        && listeners.stream().allMatch(InternalIngressStatus.idle(config)::equals)
        && !findings.has(FindingCode.NODE_UNREACHABLE, FindingCode.QUORUM_LOST)) {
      findings.warning(
          FindingCode.INTERNAL_INGRESS_UNAVAILABLE,
          EventSubject.CLUSTER,
          "The internal entry point is unavailable: no reachable ingress node has the address %s."
              .formatted(InternalIngress.format(config.addresses())),
          "Start the VPN that provides it, or change ingress.internal.address");
    }
  }

  private static void checkVip(IpAddress vip, PlanningInput cluster, FindingCollector findings) {
    List<NodeName> holders = cluster.vipHolders();
    // A node whose agent does not report can still hold the address, unless swarm has lost it too.
    BlockPlacement placement = new BlockPlacement(cluster);
    boolean isKnown =
        cluster.spec().nodes().keySet().stream()
            .filter(cluster.spec().ingress()::isIngressNode)
            .allMatch(node ->
                placement.isLost(node) || cluster.known(node, NodeStatus::host).isPresent());
    if (holders.size() > 1) {
      findings.warning(
          FindingCode.VIP_CONFLICT,
          EventSubject.CLUSTER,
          "Several nodes hold the floating address %s, so connections to it can break: %s."
              .formatted(vip, NameListFormatter.format(holders)),
          "Allow VRRP (IP protocol 112) between the nodes in their firewalls.");
    } else if (holders.isEmpty() && isKnown) {
      findings.warning(
          FindingCode.VIP_UNAVAILABLE,
          EventSubject.CLUSTER,
          "No node holds the floating address %s, so no site is reachable through it."
              .formatted(vip),
          "It needs an active node whose ingress responds on port 80. For details, run on a node: journalctl -u personal-containers-vip");
    }
  }
}
