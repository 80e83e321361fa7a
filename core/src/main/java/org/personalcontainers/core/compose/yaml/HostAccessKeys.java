package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.NetworkNamespace;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;

/**
 * Reads the service keys {@code devices} and {@code x-lan-address}. They stay in a rendered file,
 * and the agent replaces them when it deploys.
 */
public final class HostAccessKeys {
  static final String DEVICES = "devices";
  static final String LAN_ADDRESS = "x-lan-address";

  private static final String ALL_PERMISSIONS = "rwm";
  private static final Pattern BLOCK_DEVICE =
      Pattern.compile("/dev/((s|v|xv)d[a-z]+\\d*|(mmcblk|loop|sr|md|nvme\\d+n)\\d.*|disk/.*)");

  private HostAccessKeys() {}

  /** Reports invalid values. Removes empty ones, which come from a setting that is not set. */
  static Mapping normalize(Mapping document, ComposeDiagnostics diagnostics) {
    return YamlTreeEdits.mapServices(
        document,
        (node, service) -> {
          List<YamlNode> devices =
              node.itemsAt(DEVICES).stream()
                  .filter(item -> !item.hasText("") && isValid(item, diagnostics))
                  .map(ComposeNode::tree)
                  .toList();
          Mapping result =
              devices.isEmpty()
                  ? YamlTreeEdits.without(service, DEVICES)
                  : LocalBindRewriter.withList(service, DEVICES, devices);
          Optional<ComposeNode> address = node.child(LAN_ADDRESS).filter(it -> !it.hasText(""));
          address.ifPresent(it -> checkAddress(node, it, diagnostics));
          return address.isPresent() ? result : YamlTreeEdits.without(result, LAN_ADDRESS);
        });
  }

  private static boolean isValid(ComposeNode item, ComposeDiagnostics diagnostics) {
    ComposeNode source = item.child("source").orElse(item);
    if (source.scalar().isEmpty()) {
      diagnostics.reject(
          item, "source is missing", "add the path on the node, such as source: /dev/dri");
    }
    return diagnostics.parse(source, _ -> device(item)).isPresent();
  }

  private static void checkAddress(
      ComposeNode service, ComposeNode address, ComposeDiagnostics diagnostics) {
    if (diagnostics.parse(address, IpAddress::new).filter(it -> !it.isIpv4()).isPresent()) {
      diagnostics.reject(address, "IPv6 addresses are not supported", FloatingAddress.REMEDY);
    }
    if (service.child("networks").stream()
        .flatMap(it -> it.names().stream())
        .anyMatch(it -> it.hasText("host"))) {
      diagnostics.reject(
          address,
          "a service on the host network cannot have its own LAN address",
          "remove network_mode: host; discovery works without it");
    }
    if (!hasOneTask(service)) {
      diagnostics.reject(
          address,
          "only one task at a time can have a LAN address",
          "use one replica, and the update order stop-first");
    }
  }

  /** Returns whether the service never has two tasks, also during an update. */
  static boolean hasOneTask(ComposeNode service) {
    return !service.textAt("deploy", "mode").orElse("").startsWith("global")
        && service
            .textAt("deploy", "replicas")
            .or(() -> service.textAt("scale"))
            .orElse("1")
            .matches("[01]")
        && Stream.of("update_config", "rollback_config")
            .noneMatch(
                key -> service.textAt("deploy", key, "order").orElse("").equals("start-first"));
  }

  /**
   * Reads the long syntax, or SOURCE[:TARGET][:PERMISSIONS]. A name under by-id can have colons.
   */
  private static HostAccess.Device device(ComposeNode item) {
    String text = item.text().orElse("");
    String paths = text.replaceFirst(":[a-z]{1,3}$", "");
    String[] parts = paths.split(":(?=/)", 2);
    String source = item.textAt("source").orElse(parts[0]);
    if (BLOCK_DEVICE.matcher(source).matches()) {
      throw new InvalidValueException(
          source + " is a block device, and only character devices are supported",
          "mount it on the node, and list the directory under volumes:");
    }
    return new HostAccess.Device(
        path(source),
        path(item.textAt("target").orElse(parts.length > 1 ? parts[1] : source)),
        isWritable(
            item.textAt("permissions")
                .orElse(
                    paths.equals(text) ? ALL_PERMISSIONS : text.substring(paths.length() + 1))));
  }

  private static boolean isWritable(String permissions) {
    if (!permissions.matches("[rwm]{1,3}")) {
      throw new InvalidValueException(
          "invalid device permissions " + InvalidValueException.quoted(permissions),
          "use r, rw or rwm");
    }
    return permissions.contains("w");
  }

  private static DevicePath path(String text) {
    return new DevicePath(text.replaceFirst("/$", ""));
  }

  static Mapping remove(Mapping service) {
    return YamlTreeEdits.without(YamlTreeEdits.without(service, DEVICES), LAN_ADDRESS);
  }

  /** Reads a service that has been normalized without errors. */
  public static Optional<HostAccess> read(ComposeNode service) {
    List<HostAccess.Device> devices =
        service.itemsAt(DEVICES).stream().map(HostAccessKeys::device).toList();
    Optional<IpAddress> address =
        service
            .textAt(LAN_ADDRESS)
            .flatMap(text -> InvalidValueException.ifValid(() -> new IpAddress(text)));
    Optional<NetworkNamespace> network = SharedNetworks.read(service);
    return Optional.of(new HostAccess(devices, address, network))
        .filter(_ -> !devices.isEmpty() || address.isPresent() || network.isPresent());
  }

  /** Returns what the services need. A text search avoids parsing most stacks. */
  public static SortedMap<ServiceName, HostAccess> of(RenderedStack stack) {
    SortedMap<ServiceName, HostAccess> all = new TreeMap<>();
    if (Stream.of(DEVICES, LAN_ADDRESS, SharedNetworks.KEY).anyMatch(stack.compose()::contains)) {
      ComposeYaml.services(stack)
          .forEach(service ->
              service.resources().hostAccess().ifPresent(it -> all.put(service.name(), it)));
    }
    return all;
  }

  /** Replaces the keys with the mount of the grant, and a constraint on the nodes that have it. */
  static Mapping forDocker(ComposeNode node, Mapping service) {
    return read(node)
        .map(access ->
            YamlTreeEdits.update(
                YamlTreeEdits.withItem(remove(service), "volumes", grantMount(access)),
                "deploy",
                deploy -> ComposeYaml.addConstraint(deploy, access.constraint())))
        .orElse(service);
  }

  /**
   * runc refuses a mount in /proc, and only the wrapper removes it. Without the wrapper, a joining
   * service would otherwise run on the host's network.
   */
  private static String grantMount(HostAccess access) {
    return access.grantFile()
        + (access.joined().isPresent() ? ":/proc/host-access:ro" : ":/.host-access:ro");
  }
}
