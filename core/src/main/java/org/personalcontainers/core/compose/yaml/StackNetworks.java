package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.validation.ComposeReferenceCheck;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/**
 * Finds the networks that swarm creates for a stack: those that its services use and that are not
 * external.
 */
public final class StackNetworks {
  private StackNetworks() {}

  /** Returns the definition of each network by its swarm name. */
  public static SortedMap<String, String> of(ComposeFile file, StackName stack) {
    SortedMap<String, String> networks = new TreeMap<>();
    for (ResourceName key : used(file)) {
      YamlNode.Mapping network = network(file, key);
      ComposeNode node = new ComposeNode(KeyPath.ROOT, network);
      if (!node.isExternal()) {
        networks.put(
            node.textAt("name").orElse(stack + "_" + key),
            ComposePrinter.print(YamlTreeEdits.without(network, "name")));
      }
    }
    return networks;
  }

  /** Sets the MTU of each overlay network that swarm creates, unless the file sets one. */
  static YamlNode.Mapping withMtu(ComposeFile file, int mtu) {
    YamlNode.Mapping document = file.document();
    for (ResourceName key : used(file)) {
      YamlNode.Mapping network = network(file, key);
      ComposeNode node = new ComposeNode(KeyPath.ROOT, network);
      if (!node.isExternal() && node.textAt("driver").orElse("overlay").equals("overlay")) {
        YamlNode.Mapping changed =
            YamlTreeEdits.withSetting(
                network, "driver_opts", "com.docker.network.driver.mtu", String.valueOf(mtu));
        document =
            YamlTreeEdits.update(
                document, "networks", all -> YamlTreeEdits.with(all, key.value(), changed));
      }
    }
    return document;
  }

  public static SortedSet<ResourceName> used(ComposeFile file) {
    SortedSet<ResourceName> used = new TreeSet<>();
    for (ComposeService service : file.services().values()) {
      used.addAll(used(service));
    }
    return used;
  }

  /** Returns the networks of a service, or the default network if it lists none. */
  public static SortedSet<ResourceName> used(ComposeService service) {
    SortedSet<ResourceName> used = new TreeSet<>(service.references().networks());
    if (used.isEmpty()) {
      used.add(new ResourceName(ComposeReferenceCheck.DEFAULT_NETWORK));
    }
    return used;
  }

  static YamlNode.Mapping network(ComposeFile file, ResourceName key) {
    return YamlTreeEdits.child(file.document(), "networks")
        .flatMap(networks -> YamlTreeEdits.child(networks, key.value()))
        .orElseGet(() -> YamlTreeEdits.empty(file.document().position()));
  }

  /**
   * Resolves the values {@code off} and {@code if-supported} of the option {@code encrypted}.
   * Docker encrypts a network if the option has any value.
   *
   * @param withoutIpsec the nodes whose kernel cannot encrypt
   * @param warnings receives the networks that are not encrypted because of those nodes
   */
  public static ComposeFile resolveEncryption(
      ComposeFile file, List<NodeName> withoutIpsec, Consumer<String> warnings) {
    YamlNode.Mapping document = file.document();
    for (ResourceName key : used(file)) {
      YamlNode.Mapping network = network(file, key);
      String value =
          ComposeLabels.of(new ComposeNode(KeyPath.ROOT, network).child("driver_opts"))
              .get("encrypted");
      boolean isUnsupported = "if-supported".equals(value) && !withoutIpsec.isEmpty();
      if (isUnsupported) {
        warnings.accept(
            "network %s is not encrypted, because the kernel of %s lacks IPsec"
                .formatted(key, withoutIpsec.getFirst()));
      }
      if (isUnsupported || "off".equals(value)) {
        YamlNode.Mapping plain = YamlTreeEdits.withoutSetting(network, "driver_opts", "encrypted");
        document =
            YamlTreeEdits.update(
                document, "networks", all -> YamlTreeEdits.with(all, key.value(), plain));
      }
    }
    return file.with(document, file.services());
  }
}
