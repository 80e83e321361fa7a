package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.function.Consumer;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;

/**
 * Resolves two values of the network option {@code encrypted}: {@code off} and {@code
 * if-supported}. Docker encrypts a network if the option has any value.
 */
public final class NetworkEncryption {
  private static final String OPTION = "encrypted";

  private NetworkEncryption() {}

  /**
   * Removes the option from the networks that are not to be encrypted.
   *
   * @param withoutIpsec the nodes whose kernel cannot encrypt
   * @param warnings receives the networks that are not encrypted because of those nodes
   */
  public static ComposeFile resolve(
      ComposeFile file, List<NodeName> withoutIpsec, Consumer<String> warnings) {
    YamlNode.Mapping document = file.document();
    for (ResourceName key : StackNetworks.used(file)) {
      YamlNode.Mapping network = StackNetworks.network(file, key);
      String value =
          ComposeLabels.of(new ComposeNode(KeyPath.ROOT, network).child("driver_opts")).get(OPTION);
      boolean isUnsupported = "if-supported".equals(value) && !withoutIpsec.isEmpty();
      if (isUnsupported) {
        warnings.accept(
            "network %s is not encrypted, because the kernel of %s lacks IPsec"
                .formatted(key, withoutIpsec.getFirst()));
      }
      if (isUnsupported || "off".equals(value)) {
        YamlNode.Mapping plain = YamlTreeEdits.withoutSetting(network, "driver_opts", OPTION);
        document =
            YamlTreeEdits.update(
                document, "networks", all -> YamlTreeEdits.with(all, key.value(), plain));
      }
    }
    return file.with(document, file.services());
  }
}
