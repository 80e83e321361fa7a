package org.personalcontainers.lab.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** A registry on a plain host, from which the nodes pull what they would pull from Docker Hub. */
record RegistryMirror(RealNode host) {
  static final NodeName HOST = new NodeName("server");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final String USE_MIRROR =
      """
      mkdir -p /etc/docker && cd /etc/docker
      { cat daemon.json || echo '{}'; } |
        jq --arg at "$0:5000" '. + {"registry-mirrors": ["http://" + $at], "insecure-registries": [$at]}' > daemon.new
      mv daemon.new daemon.json && sync -f . && systemctl reload docker
      """;

  static Optional<RegistryMirror> of(RealLab lab) {
    return lab.nodes().stream()
        .filter(node -> node.name().equals(HOST))
        .findFirst()
        .map(RegistryMirror::new);
  }

  void start(List<RealNode> nodes) {
    host.output("docker", "run", "--detach", "--network=host", load("registry"));
    nodes.forEach(node -> node.output("sh", "-ec", USE_MIRROR, host.address()));
    Await.until(TIMEOUT, "the registry", () -> host.run("curl", "-sf", "127.0.0.1:5000/v2/").ok());
  }

  void push(String image) {
    String name = load(image);
    String target = "127.0.0.1:5000/" + (name.contains("/") ? "" : "library/") + name;
    host.output("docker", "tag", name, target);
    host.outputWithin(TIMEOUT, "docker", "push", "--quiet", target);
  }

  private String load(String image) {
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), System.out::println);
    host.load(store.archive(image));
    return store.name(image).toString();
  }
}
