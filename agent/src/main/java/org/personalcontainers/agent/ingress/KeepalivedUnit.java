package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.value.IpAddress;

/** Runs keepalived for the floating address. It needs neither a manager nor the agent. */
public final class KeepalivedUnit {
  private static final String UNIT = "personal-containers-vip.service";
  private static final String DIRECTORY = "/var/lib/personal-containers/agent/";
  private static final String SAVED = DIRECTORY + "vip.json";
  private static final String CONFIG = DIRECTORY + "keepalived.conf";
  private static final String CHECK = DIRECTORY + "check-ingress";
  private static final String RUNTIME = "/run/personal-containers-vip";
  private static final JsonCodec<FloatingAddress> CODEC = JsonCodec.stored(FloatingAddress.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** Any response counts. bash costs a fraction of the CPU time of curl. */
  private static final String CHECK_TEXT =
      """
      exec 3<>"/dev/tcp/$1/80" && printf 'HEAD / HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ <&3
      """;

  /** Any packet makes the kernel ask with ARP, which even a device with a firewall answers. */
  private static final String ARP_PROBE =
      """
      ip neigh flush to "$0"; echo > "/dev/udp/$0/9"; sleep 1.5
      ip -o address show to "$0/32"; ip neigh show to "$0" nud reachable
      """;

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final SystemdClient systemd;
  private Optional<HostStatus.Vip> last = Optional.empty();

  public KeepalivedUnit(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
    this.systemd = new SystemdClient(runner);
  }

  /** A damaged file counts as missing, so that the leader configures the node again. */
  public Optional<FloatingAddress> config() throws IOException {
    try {
      return files.read(SAVED).map(json -> CODEC.read(json.getBytes(StandardCharsets.UTF_8)));
    } catch (DecodeException e) {
      return Optional.empty();
    }
  }

  /** Starts no process. */
  public Optional<HostStatus.Vip> observe() throws IOException {
    Optional<FloatingAddress> config = config();
    boolean held = config.isPresent() && device(config.get().address()).isPresent();
    return config.map(it -> new HostStatus.Vip(it, files.exists(RUNTIME), held));
  }

  /** Returns whether the status has changed since the last call. */
  public synchronized boolean hasChanged() throws IOException {
    Optional<HostStatus.Vip> before = last;
    last = observe();
    return !last.equals(before);
  }

  private static Optional<NetworkInterface> device(IpAddress address) throws IOException {
    return Optional.ofNullable(
        NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address.value())));
  }

  /** Returns why this node cannot use the address. */
  public Optional<String> problem(FloatingAddress config, boolean isNew) throws IOException {
    IpAddress address = config.address();
    if (device(config.source()).stream()
            .flatMap(it -> it.getInterfaceAddresses().stream())
            .noneMatch(lan -> isHostIn(lan, address))
        || !config.source().isIpv4()) {
      return Optional.of(address + " is not a host address in the LAN of " + config.source());
    }
    boolean answers =
        isNew
            && !runner
                .runChecked(TIMEOUT, List.of("bash", "-c", ARP_PROBE, address.value()))
                .isBlank();
    return answers ? Optional.of(address + " is already in use") : Optional.empty();
  }

  private static boolean isHostIn(InterfaceAddress lan, IpAddress address) {
    byte[] own = lan.getAddress().getAddress();
    int hostMask = (int) (0xffffffffL >> lan.getNetworkPrefixLength());
    int bits = ByteBuffer.wrap(address.bytes()).getInt();
    return own.length == Integer.BYTES
        && (ByteBuffer.wrap(own).getInt() | hostMask) == (bits | hostMask)
        && (bits & hostMask) != 0
        && (bits & hostMask) != hostMask;
  }

  /**
   * A reload keeps the address on this node. The saved file is what the leader observes, so it
   * comes last.
   */
  public DaemonResult configure(Optional<FloatingAddress> desired, boolean isNew)
      throws IOException {
    if (desired.isEmpty()) {
      remove();
      return new DaemonResult.Done();
    }
    FloatingAddress config = desired.get();
    boolean isSameAddress =
        config().filter(it -> it.address().equals(config.address())).isPresent();
    if (!isSameAddress) {
      remove();
    }
    Optional<String> problem = problem(config, isNew && !isSameAddress);
    if (problem.isPresent()) {
      return new DaemonResult.Rejected(problem.get());
    }
    files.write(CHECK, CHECK_TEXT);
    files.write(CONFIG, render(config, device(config.source()).orElseThrow().getName()));
    files.write(SystemdClient.UNIT_DIRECTORY + UNIT, unit(config.address()));
    systemd.enable(UNIT);
    files.syncDirectory(SystemdClient.UNIT_DIRECTORY + "multi-user.target.wants");
    runner.runChecked(TIMEOUT, List.of("systemctl", "reload-or-restart", UNIT));
    files.write(SAVED, new String(CODEC.write(config), StandardCharsets.UTF_8));
    return new DaemonResult.Done();
  }

  private void remove() throws IOException {
    if (files.exists(SystemdClient.UNIT_DIRECTORY + UNIT)) {
      systemd.disableNow(TIMEOUT, UNIT);
      files.remove(SystemdClient.UNIT_DIRECTORY + UNIT);
    }
    files.remove(SAVED);
  }

  /**
   * With a prefix of /32, the kernel never uses the address as a source, so swarm and Gluster do
   * not see it. Packets of containers have a TTL below 255. Without peers keepalived uses
   * multicast, so the router ID must differ between the clusters of a LAN.
   *
   * <p>Outdated routes only lower the priority, because no node has current ones while swarm has no
   * quorum. A node takes the address from another only if its own priority is higher.
   */
  private static String render(FloatingAddress config, String device) {
    return """
    global_defs {
      vrrp_version 3
      script_user root
      enable_script_security
      max_auto_priority -1
    }
    vrrp_script ingress {
      script "/usr/bin/bash %s %s"
      interval 2
      fall 3
      rise 2
      init_fail
    }
    vrrp_script routes {
      script "/usr/bin/test -e %s"
      interval 2
      fall 5
      weight 50
      init_fail
    }
    vrrp_instance vip {
      state BACKUP
      interface %s
      virtual_router_id %d
      advert_int 0.7
      garp_master_refresh 10
      unicast_src_ip %2$s
      check_unicast_src
      unicast_peer {
    %s  }
      virtual_ipaddress {
        %s/32
      }
    %s}
    """
        .formatted(
            CHECK,
            config.source(),
            TraefikConfigWriter.DIRECTORY + "/" + CurrentRoutesMarker.NAME,
            device,
            Math.max(1, Byte.toUnsignedInt(config.address().bytes()[3])),
            config.peers().stream()
                .map(peer -> "    " + peer + " min_ttl 255\n")
                .collect(Collectors.joining()),
            config.address(),
            config.checksIngress() ? "  track_script {\n    ingress\n    routes\n  }\n" : "");
  }

  /**
   * At shutdown, the address moves before Docker stops. A killed keepalived would leave it behind.
   */
  private static String unit(IpAddress address) {
    return """
    # Written by the Personal Containers agent; changes are overwritten.
    [Unit]
    Description=Personal Containers floating address
    Wants=network-online.target
    After=network-online.target docker.service
    StartLimitIntervalSec=0

    [Service]
    Type=notify
    RuntimeDirectory=personal-containers-vip
    ExecStart=/usr/sbin/keepalived --dont-fork --vrrp -f %1$s -p %2$s/pid -r %2$s/vrrp.pid
    ExecReload=/bin/kill -HUP $MAINPID
    ExecStopPost=-ip -4 address flush to %3$s/32
    Restart=always
    RestartSec=2
    OOMScoreAdjust=-500

    [Install]
    WantedBy=multi-user.target
    """
        .formatted(CONFIG, RUNTIME, address);
  }
}
