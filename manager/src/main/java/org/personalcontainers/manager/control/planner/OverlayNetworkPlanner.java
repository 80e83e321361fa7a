package org.personalcontainers.manager.control.planner;

import java.util.Optional;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.Subnet;

/**
 * Creates the overlay networks in the spec, and the pool of the ingress. Other networks are never
 * changed.
 */
final class OverlayNetworkPlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    input.swarm().ifPresent(view -> plan(input, view, builder));
  }

  private static void plan(PlanningInput input, SwarmView view, PlanBuilder builder) {
    for (NetworkSpec network : input.spec().networks().values()) {
      switch (network) {
        case NetworkSpec.Overlay overlay -> compare(view, overlay, builder);
        case NetworkSpec.Macvlan macvlan -> {}
      }
    }
    input.stacks().entrySet().stream()
        .flatMap(stack -> IngressNetworks.usedBy(stack.getKey(), stack.getValue()).stream())
        .distinct()
        .filter(number -> !view.cluster().networks().containsKey(IngressNetworks.name(number)))
        .forEach(number ->
            poolNetwork(number, input.spec(), view)
                .ifPresent(network -> compare(view, network, builder)));
    for (NetworkName name : view.cluster().networks().keySet()) {
      if (!input.spec().networks().containsKey(name)
          && !belongsToStack(name, view)
          && IngressNetworks.number(name.value()).isEmpty()) {
        builder.addWaiting(PlanSubject.Kind.NETWORK.named(name), new Reason.Unmanaged());
      }
    }
  }

  /**
   * The pool follows the shared ingress network. If that has left its default range, Docker chooses
   * the subnets.
   */
  private static Optional<NetworkSpec.Overlay> poolNetwork(
      int number, ClusterSpec spec, SwarmView view) {
    if (!(view.cluster().networks().get(new NetworkName(IngressNetworks.SHARED))
        instanceof SwarmNetwork.Overlay shared)) {
      return Optional.empty();
    }
    Optional<Subnet> subnet =
        Optional.of(IngressNetworks.preferredSubnet(number))
            .filter(_ -> shared.subnet().equals(Optional.of(NetworkSpec.INGRESS_SUBNET)))
            .filter(it -> subnetConflict(view, it).isEmpty() && !isUsedInSpec(it, spec));
    return Optional.of(
        new NetworkSpec.Overlay(
            IngressNetworks.name(number),
            subnet,
            false,
            shared.encrypted() ? NetworkSpec.Encryption.ON : NetworkSpec.Encryption.OFF));
  }

  private static boolean isUsedInSpec(Subnet subnet, ClusterSpec spec) {
    return spec.nodes().values().stream().anyMatch(node -> subnet.contains(node.address()))
        || spec.networks().values().stream()
            .anyMatch(network ->
                switch (network) {
                  case NetworkSpec.Overlay overlay ->
                      overlay.subnet().filter(subnet::overlaps).isPresent();
                  case NetworkSpec.Macvlan macvlan -> subnet.overlaps(macvlan.subnet());
                });
  }

  /** A stack's own networks are removed with the stack. */
  private static boolean belongsToStack(NetworkName name, SwarmView view) {
    return view.cluster().stacks().ifKnown().stream()
        .flatMap(stacks -> stacks.keySet().stream())
        .anyMatch(stack -> name.value().startsWith(stack + "_"));
  }

  private static void compare(SwarmView view, NetworkSpec.Overlay overlay, PlanBuilder builder) {
    PlanSubject subject = PlanSubject.Kind.NETWORK.named(overlay.name());
    Optional<SwarmNetwork> actual =
        Optional.ofNullable(view.cluster().networks().get(overlay.name()));
    Optional<Reason> blocker =
        actual.isPresent()
            ? actual
                .filter(found -> !matches(overlay, found))
                .map(found -> mismatch(overlay, found))
            : overlay.subnet().flatMap(subnet -> subnetConflict(view, subnet));
    if (blocker.isPresent()) {
      builder.addWaiting(subject, blocker.get());
    } else if (actual.isEmpty()) {
      builder.add(
          subject, new SwarmStep.CreateOverlay(view.via(), view.cluster().id(), desired(overlay)));
    }
  }

  /** Swarm accepts a second network with the same subnet but never allocates it. */
  private static Optional<Reason> subnetConflict(SwarmView view, Subnet desired) {
    return view.cluster().networks().values().stream()
        .filter(SwarmNetwork.Overlay.class::isInstance)
        .map(SwarmNetwork.Overlay.class::cast)
        .filter(other -> other.subnet().filter(desired::overlaps).isPresent())
        .findFirst()
        .map(other -> subnetInUse(other.name(), other.subnet().orElseThrow()));
  }

  /** The usual cause is a renamed network; its services must leave the old network first. */
  static Reason subnetInUse(NetworkName owner, Subnet subnet) {
    return new Reason.NeedsOperator(
        "its subnet overlaps " + subnet + ", which network " + owner + " uses",
        "set another subnet in cluster.yml, or, when the other network is no longer in use, run:"
            + " docker network rm "
            + owner);
  }

  private static SwarmNetwork.Overlay desired(NetworkSpec.Overlay overlay) {
    return new SwarmNetwork.Overlay(
        overlay.name(),
        overlay.subnet(),
        overlay.attachable(),
        overlay.encryption() == NetworkSpec.Encryption.ON);
  }

  private static boolean matches(NetworkSpec.Overlay desired, SwarmNetwork actual) {
    return switch (actual) {
      case SwarmNetwork.Macvlan macvlan -> false;
      case SwarmNetwork.Overlay overlay ->
          desired.attachable() == overlay.attachable()
              && subnetMatches(desired.subnet(), overlay.subnet())
              && encryptionMatches(desired.encryption(), overlay.encrypted());
    };
  }

  /**
   * cluster.yml cannot name a subnet that Docker chose, so the ingress default also accepts one.
   */
  private static boolean subnetMatches(Optional<Subnet> desired, Optional<Subnet> actual) {
    return desired.isEmpty()
        || desired.equals(actual)
        || (desired.get().equals(NetworkSpec.INGRESS_SUBNET)
            && actual.filter(Subnet.parse("10.0.0.0/8")::contains).isPresent());
  }

  private static boolean encryptionMatches(NetworkSpec.Encryption desired, boolean encrypted) {
    return switch (desired) {
      case AUTO -> true;
      case ON -> encrypted;
      case OFF -> !encrypted;
    };
  }

  static String describe(SwarmNetwork actual) {
    return switch (actual) {
      case SwarmNetwork.Macvlan macvlan ->
          "a macvlan network configured from " + macvlan.configuration();
      case SwarmNetwork.Overlay overlay ->
          "an overlay network with "
              + overlay
                  .subnet()
                  .map(subnet -> "subnet " + subnet)
                  .orElse("an automatically assigned subnet")
              + (overlay.attachable() ? ", attachable" : ", not attachable")
              + (overlay.encrypted() ? ", encrypted" : ", not encrypted");
    };
  }

  private static Reason mismatch(NetworkSpec.Overlay desired, SwarmNetwork actual) {
    return new Reason.NeedsOperator(
        "the network exists but does not match cluster.yml: it is " + describe(actual),
        "change cluster.yml to match it, or stop the services that use it and run: docker network"
            + " rm "
            + desired.name());
  }
}
