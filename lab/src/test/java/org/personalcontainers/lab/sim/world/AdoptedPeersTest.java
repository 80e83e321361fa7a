package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.personalcontainers.lab.sim.world.WorldFixture.DOCKER;
import static org.personalcontainers.lab.sim.world.WorldFixture.address;
import static org.personalcontainers.lab.sim.world.WorldFixture.location;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.executor.StepExecutor;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;

/** Tests pool steps on pi1, whose pool knows pi2 by its domain name and pi3 by its address. */
class AdoptedPeersTest {
  private final WorldFixture cluster = WorldFixture.converged();
  private final GlusterVolume volume = cluster.volume(1);
  private final List<String> commands = new ArrayList<>();
  private final Optional<SortedMap<NodeName, PeerId>> former =
      Optional.of(new TreeMap<>(Map.of(pi(2), cluster.peer(2), pi(3), cluster.peer(3))));

  @Test
  void removesBricksOfLostPeersAndDetachesThem() {
    NodeStep detach = new PoolStep.DetachPeer(pi(1), pi(3), cluster.peer(3));
    assertInstanceOf(StepResult.Retry.class, execute(detach));
    lockOutPeers();

    execute(
        new BrickStep.RemoveBricks(
            pi(1),
            DOCKER,
            volume.id(),
            List.of(location(2, 1), location(3, 1)),
            1,
            BrickStep.RemoveBricks.Loss.LOST_NODES,
            former));
    execute(detach);

    assertEquals(
        List.of("removeBricks {pi2=pi2.example.org, pi3=192.168.1.13}", "detach 192.168.1.13"),
        commands);
  }

  @Test
  void replacesBrickOfRemovedPeer() {
    lockOutPeers();
    cluster.assertDone(new StorageStep.CreateBrick(pi(1), DOCKER, location(1, 2)));

    execute(
        new BrickStep.ReplaceBrick(
            pi(1),
            DOCKER,
            volume.id(),
            location(3, 1),
            location(1, 2),
            BrickStep.ReplaceBrick.Loss.REPLICA,
            former));

    assertEquals(List.of("replace 192.168.1.13"), commands);
  }

  private PeerId peer(int number) {
    return volume.bricks().get(number - 1).host();
  }

  private void lockOutPeers() {
    cluster.assertDone(
        new HostStep.WriteHosts(
            pi(1),
            new TreeMap<>(
                Map.of(
                    pi(1), address(1), pi(2), IpAddress.UNROUTABLE, pi(3), IpAddress.UNROUTABLE))));
  }

  private GlusterPool pool() {
    SortedMap<PeerId, GlusterPeer> peers = new TreeMap<>();
    Map.of(peer(2), "pi2.example.org", peer(3), address(3).value())
        .forEach((id, host) ->
            peers.put(
                id,
                new GlusterPeer(
                    id, host, GlusterPeer.Connection.DISCONNECTED, GlusterPeer.State.IN_CLUSTER)));
    return new GlusterPool(peer(1), peers);
  }

  private StepResult execute(NodeStep step) {
    Machine machine = cluster.machine(1);
    Object gluster =
        Proxy.newProxyInstance(
            GlusterDaemon.class.getClassLoader(),
            new Class<?>[] {GlusterDaemon.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "pool" -> Fact.known(pool());
                  case "volumes" -> Fact.known(new TreeMap<>(Map.of(DOCKER, volume)));
                  case "removeBricks" ->
                      recordCall("removeBricks " + new TreeMap<>((Map<?, ?>) arguments[3]));
                  case "replace" -> recordCall("replace " + arguments[1]);
                  default -> recordCall(method.getName() + " " + arguments[0]);
                });
    return new StepExecutor(
            pi(1),
            machine.docker(),
            (GlusterDaemon) gluster,
            machine.host(),
            (_, swarm, role) -> machine.docker().joinToken(swarm, role),
            StepPayload.NONE)
        .execute(step);
  }

  private DaemonResult recordCall(String command) {
    commands.add(command);
    return new DaemonResult.Done();
  }
}
