package org.personalcontainers.agent.network;

import java.io.IOException;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.IpAddress;

/** Reads the DNS servers that the machine uses. */
public final class ResolvConf {
  private static final Pattern LINE = Pattern.compile("(?m)^nameserver[ \t]+([^\\s%]+)");
  private static final IpAddress SYSTEMD_RESOLVED_STUB = new IpAddress("127.0.0.53");

  private ResolvConf() {}

  /**
   * Returns the DNS servers, or the upstream servers if systemd-resolved is in use. Returns empty
   * if they cannot be determined.
   */
  public static Optional<SortedSet<IpAddress>> nameServers(NodeFileSystem files)
      throws IOException {
    Optional<SortedSet<IpAddress>> configured =
        files.read("/etc/resolv.conf").flatMap(ResolvConf::parse);
    return configured.filter(servers -> servers.contains(SYSTEMD_RESOLVED_STUB)).isPresent()
        ? files.read("/run/systemd/resolve/resolv.conf").flatMap(ResolvConf::parse)
        : configured;
  }

  private static Optional<SortedSet<IpAddress>> parse(String text) {
    return InvalidValueException.ifValid(
        () ->
            new TreeSet<>(
                LINE.matcher(text).results().map(line -> new IpAddress(line.group(1))).toList()));
  }
}
