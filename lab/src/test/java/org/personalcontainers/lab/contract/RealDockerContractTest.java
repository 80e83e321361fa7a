package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.agent.docker.DockerEngine;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the Docker contract against the real daemon. */
@RealNodes(6)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealDockerContractTest extends DockerContract {
  /** For scripts that start Docker twice or wait for the clock. */
  private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(5);

  private RealLab lab;
  @AutoClose private RealContractNodes nodes;

  @BeforeAll
  void setUp(RealLab realLab) {
    lab = realLab;
    nodes = new RealContractNodes(realLab, new OnlyDocker());
  }

  private static final class OnlyDocker implements RealContractNodes.Ports {
    @Override
    public DockerDaemon docker(Path root, CommandRunner runner) {
      return new DockerEngine(root, root.resolve("run/docker.sock"), runner);
    }
  }

  @Override
  ContractNodes nodes() {
    return nodes;
  }

  /**
   * Leaves the swarm files of an interrupted init, without the state that marks the node as a
   * member.
   */
  private static final String INTERRUPT_INIT =
      """
      set -e
      docker swarm init --advertise-addr eth0 > /dev/null
      systemctl stop docker.socket docker
      cd /var/lib/docker/swarm
      rm -r raft docker-state.json
      systemctl start docker
      """;

  /** Docker creates a swarm from the leftovers, but reports a failure. */
  @Override
  void interruptSwarmInit(NodePorts node) {
    nodes.shell(node, INTERRUPT_INIT);
    DaemonResult result = awaitResult(() -> node.docker().init(node.address(), POOL));
    assertInstanceOf(DaemonResult.Indeterminate.class, result);
  }

  /**
   * Nodes share the host's clock, so a CA certificate that is not valid yet simulates a wrong
   * clock. If Docker starts too slowly, the script retries with a later date.
   */
  private static final String START_WITH_FUTURE_CA =
      """
      set -e
      systemctl stop docker.socket docker
      cd /var/lib/docker/swarm/certificates
      mv swarm-root-ca.crt /run/right.crt
      for seconds in 25 100; do
        begin=$(($(date +%s) + seconds))
        echo $begin > /run/begin
        openssl req -x509 -newkey rsa:2048 -nodes -keyout /dev/null -subj /CN=swarm-ca \\
          -not_before $(date -u -d @$begin +%Y%m%d%H%M%SZ) -not_after 20500101000000Z \\
          -out swarm-root-ca.crt
        systemctl start docker
        test $(date +%s) -ge $begin || exit 0
        systemctl stop docker.socket docker
      done
      echo 'Docker did not start within 100 s' >&2
      exit 1
      """;

  private static final String RESTORE_CA =
      """
      while [ $(date +%s) -le $(cat /run/begin) ]; do sleep 0.2; done
      mv /run/right.crt /var/lib/docker/swarm/certificates/swarm-root-ca.crt
      """;

  @Override
  void startWithWrongClock(NodePorts node) {
    runSlowScript(node, START_WITH_FUTURE_CA);
  }

  @Override
  void awaitCorrectClock(NodePorts node) {
    runSlowScript(node, RESTORE_CA);
  }

  private void runSlowScript(NodePorts node, String script) {
    lab.node(node.name()).outputWithin(SCRIPT_TIMEOUT, "sh", "-c", script);
  }
}
