package org.personalcontainers.agent.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.personalcontainers.agent.network.HostAddresses;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/** Lists the node's character devices and LANs. It starts no process. */
public record HostAccessInspector(NodeFileSystem files, RuntimeWrapper runtime) {
  /** Terminals, disks, and directories that change constantly or that users can write to. */
  private static final Pattern SKIPPED =
      Pattern.compile(
          "/dev/(pts|shm|mqueue|hugepages|char|block|disk|cpu|fd|core|std(in|out|err)|vcs.*|(loop|ram)\\d+|tty\\d\\d)");

  private static final int MAX_DEVICES = 1000;
  private static final int FILE_TYPE = 0xf000;
  private static final int CHARACTER_DEVICE = 0x2000;

  public HostAccessStatus observe() throws IOException {
    SortedSet<DevicePath> devices = new TreeSet<>();
    addDevices("/dev", devices);
    return new HostAccessStatus(devices, lans(), runtime.grants(), NetworkNamespaces.ready(files));
  }

  private void addDevices(String directory, SortedSet<DevicePath> devices) throws IOException {
    for (String name : files.list(directory)) {
      String path = directory + "/" + name;
      if (SKIPPED.matcher(path).matches()
          || !DevicePath.isValid(path)
          || devices.size() >= MAX_DEVICES) {
        continue;
      }
      if (isCharacterDevice(path)) {
        devices.add(new DevicePath(path));
      } else if (files.isDirectory(path)) {
        addDevices(path, devices);
      }
    }
  }

  private boolean isCharacterDevice(String path) {
    try {
      return ((int) Files.getAttribute(files.resolve(path), "unix:mode") & FILE_TYPE)
          == CHARACTER_DEVICE;
    } catch (IOException e) {
      return false;
    }
  }

  /** Omits the floating address, whose prefix is 32, and tunnels, which have no MAC address. */
  private List<HostAccessStatus.Lan> lans() throws IOException {
    List<HostAccessStatus.Lan> lans = new ArrayList<>();
    for (NetworkInterface link : NetworkInterface.networkInterfaces().toList()) {
      String name = link.getName();
      Optional<InterfaceName> parent = InvalidValueException.ifValid(() -> new InterfaceName(name));
      if (parent.isEmpty()
          || HostAddresses.isContainerInterface(name)
          || link.getHardwareAddress() == null) {
        continue;
      }
      for (InterfaceAddress own : link.getInterfaceAddresses()) {
        IpAddress address = HostAddresses.of(own.getAddress());
        if (address.isIpv4() && own.getNetworkPrefixLength() < 31) {
          lans.add(
              new HostAccessStatus.Lan(
                  parent.get(),
                  subnet(address, own.getNetworkPrefixLength()),
                  address,
                  files.exists("/sys/class/net/" + name + "/wireless")));
        }
      }
    }
    lans.sort(Comparator.comparing(HostAccessStatus.Lan::source));
    return lans;
  }

  private static Subnet subnet(IpAddress address, int prefix) throws IOException {
    ByteBuffer bits = ByteBuffer.wrap(address.bytes());
    bits.putInt(0, bits.getInt(0) & ~(-1 >>> prefix));
    return new Subnet(HostAddresses.of(InetAddress.getByAddress(bits.array())), prefix);
  }
}
