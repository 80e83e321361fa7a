package org.personalcontainers.lab.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

/**
 * A real Knot DNS server in a container. It is authoritative for the zone and accepts updates
 * signed with a TSIG key.
 */
public record KnotServer(ServiceContainers.Service container, String zone) {
  public static final String ZONE = "lab.test";
  public static final String KEY = "acme";
  public static final String SECRET = "c2lnbmVkIGJ5IHRoZSBrZXkgb2YgdGhlIGxhYiBhbG9uZQ==";

  private static final int TTL_SECONDS = 1;
  private static final Pattern TXT_RECORD = Pattern.compile(" TXT \"([^\"]*)\"");

  /** Starts a server that resolves every name in the zone to the given address. */
  public static KnotServer start(RealLab lab, String defaultAddress) {
    return start(lab, ZONE, defaultAddress);
  }

  static KnotServer start(RealLab lab, String zone, String defaultAddress) {
    ServiceContainers.Service knot = ServiceContainers.create(lab, "cznic/knot");
    knot.withCopyToContainer(Transferable.of(settings(zone)), "/config/knot.conf")
        .withCopyToContainer(
            Transferable.of(records(knot.address(), defaultAddress)), "/config/zone")
        .withCommand("/sbin/knotd", "-c", "/config/knot.conf")
        .waitingFor(Wait.forLogMessage(".*server started.*", 1))
        .start();
    return new KnotServer(knot, zone);
  }

  public String address() {
    return container.address();
  }

  private static String settings(String zone) {
    return """
    server:
      rundir: /rundir
      listen: 0.0.0.0@53
    log:
      - target: stderr
        any: info
    database:
      storage: /storage
    key:
      - id: %s
        algorithm: hmac-sha256
        secret: %s
    acl:
      - id: changes
        key: %s
        action: update
    zone:
      - domain: %s
        storage: /config
        file: zone
        zonefile-sync: -1
        acl: changes
    """
        .formatted(KEY, SECRET, KEY, zone);
  }

  private static String records(String address, String defaultAddress) {
    return """
    $TTL %d
    @ SOA ns hostmaster 1 3600 600 86400 1
    @ NS ns
    ns A %s
    * A %s
    """
        .formatted(TTL_SECONDS, address, defaultAddress);
  }

  private ExecResult knotc(String... arguments) {
    List<String> command = new ArrayList<>(List.of("/sbin/knotc", "-s", "/rundir/knot.sock"));
    command.addAll(List.of(arguments));
    try {
      return container.execInContainer(command.toArray(String[]::new));
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void knotcChecked(String... arguments) {
    ExecResult result = knotc(arguments);
    if (result.getExitCode() != 0) {
      throw new AssertionError(result.toString());
    }
  }

  /** Makes the node use this server as its resolver. */
  public void useAsResolverOn(RealNode node) {
    node.shell("echo nameserver " + address() + " > /etc/resolv.conf");
  }

  /** Adds a name that has no address record. */
  public void addNameWithoutAddress(String name) {
    knotcChecked("zone-begin", zone);
    knotcChecked("zone-set", zone, name + ".", String.valueOf(TTL_SECONDS), "TXT", "here");
    knotcChecked("zone-commit", zone);
  }

  /** Returns the TXT records of a name. */
  public Set<String> txtRecords(String name) {
    return TXT_RECORD
        .matcher(knotc("zone-read", zone, name + ".", "TXT").getStdout())
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toSet());
  }

  /** Points a name to an address. */
  public void setAddress(String name, String address) {
    set(name, "A", address);
  }

  /** Replaces the records of a name and type. An empty value removes them. */
  void set(String name, String type, String value) {
    knotcChecked("zone-begin", zone);
    knotc("zone-unset", zone, name + ".", type);
    if (!value.isEmpty()) {
      knotcChecked("zone-set", zone, name + ".", String.valueOf(TTL_SECONDS), type, value);
    }
    knotcChecked("zone-commit", zone);
  }

  /** Stops the server, so that no name resolves. */
  public void stop() {
    container.stopProcess();
  }

  public void restart() {
    container.startProcess();
    Await.until(
        Duration.ofMinutes(1),
        "the name server to start",
        () -> knotc("zone-status", zone).getExitCode() == 0);
  }

  /** Returns the address records of exactly this name. */
  public List<String> addresses(String name) {
    return Pattern.compile(" A (\\S+)")
        .matcher(knotc("zone-read", zone, name + ".", "A").getStdout())
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  public void removeWildcard() {
    knotcChecked("zone-begin", zone);
    knotcChecked("zone-unset", zone, "*", "A");
    knotcChecked("zone-commit", zone);
  }
}
