package org.personalcontainers.core.status;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.core.value.Subnet;

/**
 * What a node can give to containers, and what it has granted.
 *
 * @param devices its character devices, and the links to them
 * @param grants sorted by ID; none while the runtime wrapper is not Docker's default runtime
 * @param namespaces the names of the shared network namespaces whose owner is healthy here
 */
public record HostAccessStatus(
    SortedSet<DevicePath> devices,
    List<Lan> lans,
    List<Grant> grants,
    @StoredDefault("[]") List<String> namespaces) {
  public HostAccessStatus {
    devices = SortedCopies.copy(devices);
    lans = List.copyOf(lans);
    grants = List.copyOf(grants);
    namespaces = List.copyOf(namespaces);
  }

  public HostAccessStatus(SortedSet<DevicePath> devices, List<Lan> lans, List<Grant> grants) {
    this(devices, lans, grants, List.of());
  }

  /** An IPv4 network in which the node has an address. */
  public record Lan(InterfaceName parent, Subnet subnet, IpAddress source, boolean wireless) {}

  /**
   * The record from which the runtime wrapper sets up a container.
   *
   * @param link present if the service has a LAN address
   */
  public record Grant(HostAccess access, Optional<Link> link) {}

  /**
   * Where a container's macvlan interface is attached.
   *
   * @param gateway empty for that of the node
   */
  public record Link(InterfaceName parent, Subnet subnet, Optional<IpAddress> gateway) {}

  public boolean has(DevicePath path) {
    return devices.stream().anyMatch(path::contains);
  }

  /** Access points drop frames from a container's own MAC address, so Wi-Fi does not count. */
  public Optional<Lan> wiredLanOf(IpAddress address) {
    return lans.stream()
        .filter(lan -> !lan.wireless() && lan.subnet().contains(address))
        .findFirst();
  }

  public List<DevicePath> commonDevices() {
    return devices.stream().filter(DevicePath::isCommon).toList();
  }

  public HostAccessStatus withGrants(List<Grant> recorded) {
    return new HostAccessStatus(devices, lans, recorded, namespaces);
  }
}
