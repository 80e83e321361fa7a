package org.personalcontainers.core.compose;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.Digests;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;

/**
 * What a service needs from its node, and swarm cannot give it: devices, an address in the LAN, and
 * a shared network namespace. A node that can provide all of it records a grant, and then gets a
 * label. The service has a constraint on that label, and mounts the grant's file, which the runtime
 * wrapper applies.
 */
public record HostAccess(
    List<Device> devices, Optional<IpAddress> lanAddress, Optional<NetworkNamespace> network) {
  public static final String LABEL_PREFIX = LabelName.RESERVED_PREFIX + "access.";
  public static final String LABEL_VALUE = "true";
  public static final HostPath GRANTS = new HostPath("/var/lib/personal-containers/agent/grants");

  public HostAccess {
    devices = List.copyOf(devices);
  }

  public HostAccess(List<Device> devices, Optional<IpAddress> lanAddress) {
    this(devices, lanAddress, Optional.empty());
  }

  /**
   * An entry of {@code devices}.
   *
   * @param target the path in the container
   */
  public record Device(DevicePath source, DevicePath target, boolean writable) {}

  /** Depends on the content, so that the old and the new version of a service can both run. */
  public String id() {
    StringBuilder content = new StringBuilder(lanAddress.map(IpAddress::value).orElse(""));
    devices.forEach(
        it -> content.append("\n%s %s %s".formatted(it.source(), it.target(), it.writable())));
    network.ifPresent(it -> content.append("\n%s %s".formatted(it.name(), it.joins())));
    return hash(content.toString());
  }

  static String hash(String content) {
    byte[] hash = Digests.sha256().digest(content.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, 12);
  }

  public HostPath grantFile() {
    return GRANTS.resolve(id());
  }

  public LabelName label() {
    return new LabelName(LABEL_PREFIX + id());
  }

  public String constraint() {
    return "node.labels." + label() + " == " + LABEL_VALUE;
  }

  /** Returns the namespace of another service in which this one runs. */
  public Optional<NetworkNamespace> joined() {
    return network.filter(NetworkNamespace::joins);
  }

  /** Returns what a node must have, as in "only pi1 has ...". */
  public String requirement() {
    return Stream.concat(
            devices.stream().map(device -> "device " + device.source()),
            lanAddress.stream().map(address -> "a wired interface in the LAN of " + address))
        .reduce((list, next) -> list + " and " + next)
        .orElse("the runtime for shared networks");
  }
}
