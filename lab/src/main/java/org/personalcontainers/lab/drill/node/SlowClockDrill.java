package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/**
 * Simulates a Raspberry Pi without a real-time clock, whose Docker rejects the swarm certificate as
 * not yet valid after boot. Lab nodes share the host's clock, so the certificate is postdated
 * instead.
 */
public final class SlowClockDrill implements Drill {
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

  /** Rotates the swarm CA to one whose key is known. */
  private static final String ROTATE_SWARM_CA =
      """
      cd /root
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 \
        -subj /CN=swarm-ca -addext keyUsage=critical,keyCertSign,cRLSign \
        -keyout swarm-ca.key -out swarm-ca.crt
      docker swarm ca --rotate --quiet --ca-cert swarm-ca.crt --ca-key swarm-ca.key
      cat swarm-ca.key swarm-ca.crt
      """;

  /** Reissues the node's certificate with a later start date. */
  private static final String POSTDATE_CERTIFICATE =
      """
      cd /var/lib/docker/swarm/certificates
      printf '%%s\\n' "$1" > /root/swarm-ca.pem
      openssl x509 -in swarm-node.crt -CA /root/swarm-ca.pem -CAkey /root/swarm-ca.pem -days 90 \
        -not_before $(date -u -d '+%d seconds' +%%Y%%m%%d%%H%%M%%SZ) -out /root/early.crt
      systemctl stop docker.socket docker
      cat /root/early.crt > swarm-node.crt
      systemctl start docker
      """
          .formatted(CLOCK_SKEW.toSeconds());

  @Override
  public String name() {
    return "slow-clock";
  }

  @Override
  public String description() {
    return "start a node's Docker a minute before its swarm certificate becomes valid";
  }

  @Override
  public void run(DrillContext context) {
    RealNode node = context.nodes().getLast();
    String ca = context.nodes().getFirst().output("sh", "-ec", ROTATE_SWARM_CA);
    node.output("sh", "-ec", POSTDATE_CERTIFICATE, "sh", ca);
    long startNanos = System.nanoTime();
    String error = node.output("docker", "info", "--format", "{{.Swarm.Error}}");
    context.log("Docker on " + node + " reports: " + error);
    context.check(error.contains("not yet valid"), "Docker did not reject the certificate");
    context.awaitHealthy(startNanos, "certificate valid after " + CLOCK_SKEW.toSeconds() + " s");
  }
}
