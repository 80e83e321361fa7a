package org.personalcontainers.lab.drill.storage;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/** Sets up a swarm and a Gluster volume with plain commands, on nodes that have no cluster. */
record HandBuiltLayout(DrillContext context) {
  static final String BRICK = "/gluster/volumes";

  /** Undoes what the agent's package does on a machine whose glusterd has never run. */
  private static final String PREPARE =
      """
      ! systemctl -q is-active personal-containers-agent || systemctl stop personal-containers-agent
      rm -rf  /etc/systemd/system/glusterd.service.d
      printf "$1" >> /etc/hosts
      systemctl daemon-reload
      systemctl enable glusterd
      systemctl restart glusterd
      mkdir -p /gluster/volumes /opt/docker
      tar -C / -c usr/bin/busybox | docker import - drill/busybox:1
      docker network create --config-only -o parent=eth0 --subnet "${2}0/24" --gateway "${2}1" --ip-range "$2$3/30" lan_config
      """;

  /** One peer is known by its name and one by its address. */
  private static final String CREATE_VOLUME =
      """
      gluster --mode=script volume create dockerdir replica 3 pi1:$1/ pi2:$1/ $2:$1/ force
      gluster --mode=script volume start dockerdir
      """;

  /** With this dependency, systemd unmounts the volume when glusterd restarts. */
  private static final String MOUNT =
      """
      echo 'localhost:/dockerdir /opt/docker glusterfs defaults,_netdev,x-systemd.requires=glusterd.service 0 0' >> /etc/fstab
      systemctl daemon-reload
      systemctl start opt-docker.mount
      """;

  private static final String DEPLOY =
      """
      install -d -m 2774 -g docker /opt/docker /opt/docker/config /opt/docker/logs /opt/docker/services
      install -d -m 2770 -g docker /opt/docker/private
      docker node update --label-add media pi2
      docker network create --driver overlay --subnet 172.20.20.0/24 proxy_traefik
      docker network create --driver macvlan --scope swarm --config-from lan_config lan
      docker stack deploy --detach --resolve-image never -c - old << END
      services:
        web:
          image: drill/busybox:1
          command: [/usr/bin/busybox, sleep, 1d]
          volumes: [/opt/docker:/data]
          networks: [proxy_traefik]
          deploy: {mode: global, endpoint_mode: dnsrr}
      networks:
        proxy_traefik: {external: true}
      END
      """;

  void build() {
    List<RealNode> nodes = context.nodes();
    RealNode pi1 = context.node("pi1");
    RealNode pi3 = context.node("pi3");
    String hosts =
        nodes.stream()
            .map(node -> node.address() + " " + node.name() + "\n")
            .collect(Collectors.joining());
    String lan = pi1.address().replaceFirst("[0-9]+$", "");
    run(pi3, "groupmod -g 1999 docker");
    nodes.parallelStream()
        .forEach(
            node -> run(node, PREPARE, hosts, lan, String.valueOf(208 + 4 * nodes.indexOf(node))));
    pi1.output("docker", "swarm", "init", "--advertise-addr", pi1.address());
    String token = pi1.output("docker", "swarm", "join-token", "-q", "worker");
    nodes.stream()
        .skip(1)
        .forEach(node -> node.output("docker", "swarm", "join", "--token", token, pi1.address()));
    run(pi1, "gluster peer probe pi2; gluster peer probe $1", pi3.address());
    context.await(
        Duration.ofMinutes(1),
        "all peers to be connected",
        () ->
            nodes.stream()
                .allMatch(node ->
                    node.output("gluster", "peer", "status")
                            .lines()
                            .filter(line -> line.endsWith("Peer in Cluster (Connected)"))
                            .count()
                        == 2));
    run(pi1, CREATE_VOLUME, BRICK, pi3.address());
    nodes.parallelStream().forEach(node -> run(node, MOUNT));
    run(pi1, DEPLOY);
    context.await(
        Duration.ofMinutes(1),
        "a container on every node",
        () -> nodes.stream().noneMatch(node -> node.output("docker", "ps", "-q").isEmpty()));
  }

  private static void run(RealNode node, String script, String... arguments) {
    node.output(
        Stream.concat(Stream.of("sh", "-ec", script, "sh"), Stream.of(arguments))
            .toArray(String[]::new));
  }
}
