package org.personalcontainers.core.spec.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.spec.tree.ParseContext;

/** Validates networks against each other and against the nodes. */
record NetworkValidator(ParseContext context, PartialNodeSpecs nodes) {
  void validate(List<PartialNetworkSpec> networks) {
    SubnetSuggester suggester = SubnetSuggester.of(networks, nodes);
    OverlayValidator overlays = new OverlayValidator(context, nodes, suggester);
    MacvlanValidator macvlans = new MacvlanValidator(context, nodes, suggester);
    for (PartialNetworkSpec network : networks) {
      switch (network) {
        case PartialNetworkSpec.Overlay overlay -> overlays.validate(overlay);
        case PartialNetworkSpec.Macvlan macvlan -> macvlans.validate(macvlan);
      }
    }
    checkOverlaps(networks, suggester);
  }

  private void checkOverlaps(List<PartialNetworkSpec> networks, SubnetSuggester suggester) {
    List<PartialNetworkSpec> previous = new ArrayList<>();
    for (PartialNetworkSpec network :
        networks.stream().filter(NetworkValidator::isOutsideReservedRanges).toList()) {
      previous.stream()
          .filter(other -> conflicts(other, network))
          .findFirst()
          .ifPresent(other -> rejectOverlap(other, network, suggester));
      previous.add(network);
    }
  }

  private static boolean isOutsideReservedRanges(PartialNetworkSpec network) {
    return network instanceof PartialNetworkSpec.Macvlan
        || network.subnet().filter(OverlayValidator::isReserved).isEmpty();
  }

  private void rejectOverlap(
      PartialNetworkSpec first, PartialNetworkSpec second, SubnetSuggester suggester) {
    String remedy =
        second instanceof PartialNetworkSpec.Overlay
            ? "use a free subnet such as " + suggester.overlay()
            : "keep the LAN's subnet, and give %s a free one such as %s"
                .formatted(first.path(), suggester.overlay());
    context.add(
        second.path().key("subnet"),
        range(second) + " overlaps with " + first.path() + " (" + range(first) + ")",
        remedy);
  }

  private static String range(PartialNetworkSpec network) {
    return network.subnet().map(Subnet::toString).orElse("");
  }

  /**
   * Two macvlan networks on the same parent interface get a more specific error than an overlap.
   */
  private boolean conflicts(PartialNetworkSpec first, PartialNetworkSpec second) {
    if (first instanceof PartialNetworkSpec.Macvlan one
        && second instanceof PartialNetworkSpec.Macvlan other
        && one.parent().isPresent()
        && one.parent().equals(other.parent())) {
      rejectSharedParent(one, other);
      return false;
    }
    Optional<Subnet> left = first.subnet();
    Optional<Subnet> right = second.subnet();
    return left.isPresent() && right.isPresent() && left.get().overlaps(right.get());
  }

  private void rejectSharedParent(
      PartialNetworkSpec.Macvlan first, PartialNetworkSpec.Macvlan second) {
    context.add(
        second.path().key("parent"),
        "%s is already the parent of %s, and the kernel allows only one macvlan network per interface"
            .formatted(second.parent().orElseThrow(), first.path()),
        "merge the two networks into one, or use another interface such as a VLAN ("
            + second.parent().orElseThrow()
            + ".20)");
  }
}
