package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.manager.control.request.ApiException;

/**
 * Checks that cluster.yml has the fixed LAN addresses that a stack uses, and the labels that select
 * their nodes. The error shows what to add, with values that fit the nodes' LAN.
 */
public record FixedAddressValidator(ClusterSpec spec, PlanningInput input) {
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{?(" + SpecStackSettings.ADDRESS_PREFIX + "([A-Z0-9_]+))");
  private static final Pattern LABEL = Pattern.compile("node\\.labels\\.(\\S+?) *== *(\\S+)");

  public void validate(String text, ComposeFile file) {
    if (!VARIABLE.matcher(text).find()) {
      return;
    }
    var defined = SpecStackSettings.addressVariables(spec);
    List<String> names =
        VARIABLE
            .matcher(text)
            .results()
            .filter(use -> !defined.containsKey(new VariableName(use.group(1))))
            .map(use -> use.group(2).toLowerCase(Locale.ROOT))
            .distinct()
            .toList();
    List<String> labels = missingLabels(file);
    List<String> problems = new ArrayList<>();
    List<String> remedies = new ArrayList<>();
    if (!names.isEmpty()) {
      problems.add("cluster.yml has no fixed LAN address named " + String.join(" or ", names));
      remedies.add(addressRemedy(names));
    }
    if (!labels.isEmpty()) {
      problems.add("no node has the label " + String.join(" or ", labels));
      remedies.add(labelRemedy(labels));
    }
    if (!problems.isEmpty()) {
      throw ApiException.badRequest(String.join(", and ", problems), String.join("\n", remedies));
    }
  }

  private List<String> missingLabels(ComposeFile file) {
    return file.services().values().stream()
        .flatMap(service -> service.metadata().constraints().stream())
        .map(LABEL::matcher)
        .filter(Matcher::matches)
        .map(constraint -> constraint.group(1) + "=" + constraint.group(2))
        .filter(label -> nodes().stream().noneMatch(node -> hasLabel(node, label)))
        .distinct()
        .toList();
  }

  /** Matches KEY=VALUE, or any value if the label is KEY= alone. */
  private static boolean hasLabel(NodeSpec node, String label) {
    return node.labels().entrySet().stream()
        .anyMatch(own ->
            label.equals(own.getKey() + "=")
                || label.equalsIgnoreCase(own.getKey() + "=" + own.getValue()));
  }

  private String labelRemedy(List<String> labels) {
    String key = labels.getFirst().substring(0, labels.getFirst().indexOf('=') + 1);
    Iterator<NodeSpec> free = nodes().stream().filter(node -> !hasLabel(node, key)).iterator();
    StringBuilder remedy = new StringBuilder("Choose a different node for each label:");
    for (String label : labels) {
      String node = free.hasNext() ? free.next().name().value() : "NEW_NODE";
      remedy.append("\n  pcctl node label ").append(node).append(' ').append(label);
    }
    return remedy.toString();
  }

  private String addressRemedy(List<String> names) {
    Optional<NetworkSpec.Macvlan> existing =
        spec.networks().values().stream()
            .filter(NetworkSpec.Macvlan.class::isInstance)
            .map(NetworkSpec.Macvlan.class::cast)
            .findFirst();
    String edit = "Run \"pcctl cluster edit\" and add this under networks";
    String check = "Use only free addresses outside your router's DHCP range";
    if (existing.isPresent()) {
      NetworkSpec.Macvlan lan = existing.get();
      List<Subnet> used = new ArrayList<>(List.of(lan.pool(), new Subnet(lan.gateway(), 32)));
      lan.addresses().values().forEach(address -> used.add(new Subnet(address, 32)));
      return check + "\n" + edit + "." + lan.name() + ":\n" + addresses(names, lan.subnet(), used);
    }
    NodeSpec node = nodes().getFirst();
    String prefix =
        node.address().isIpv4() ? node.address().value().replaceFirst("\\d+$", "") : "192.168.1.";
    String parent =
        input
            .known(node.name(), NodeStatus::machine)
            .map(machine -> machine.addresses().get(node.address()))
            .orElse("eth0");
    return check
        + ", and compare subnet and gateway with \"ip route\"\n"
        + edit
        + ":\n"
        + """
          lan:
            driver: macvlan
            subnet: %1$s0/24
            gateway: %1$s1
            parent: %2$s
            pool: %1$s208/28
        """
            .formatted(prefix, parent)
        + addresses(names, Subnet.parse(prefix + "0/24"), List.of());
  }

  /** Suggests the first free addresses from .53, the port number of DNS. */
  private String addresses(List<String> names, Subnet subnet, List<Subnet> used) {
    int count = subnet.subrangeCount(32);
    Iterator<IpAddress> free =
        IntStream.range(count > 64 ? 53 : 1, count - 1)
            .mapToObj(index -> subnet.subrange(32, index).base())
            .filter(address -> used.stream().noneMatch(range -> range.contains(address)))
            .filter(address -> nodes().stream().noneMatch(node -> node.address().equals(address)))
            .iterator();
    return names.stream()
        .map(name -> name + ": " + (free.hasNext() ? free.next() : "ADDRESS"))
        .collect(Collectors.joining(", ", "    addresses: {", "}"));
  }

  private List<NodeSpec> nodes() {
    return List.copyOf(spec.nodes().values());
  }
}
