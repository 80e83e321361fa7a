package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.NodeKind;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RetryingCli;

/** A bootstrapped cluster on which tests deploy catalogue stacks. */
public record CatalogueCluster(RealLab lab) {
  static final String DOMAIN = "lab.test";

  /** Bootstraps the cluster, unless the lab already has one. */
  public static CatalogueCluster bootstrap(RealLab lab) {
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    return new CatalogueCluster(lab);
  }

  /** Also deploys the core stack, unless it is already deployed. */
  static CatalogueCluster withTraefik(RealLab lab) {
    CatalogueCluster cluster = bootstrap(lab);
    cluster.load("traefik");
    if (!cluster.first().run("pcctl", "stack", "show", "core").ok()) {
      cluster.deploy("core", LabIngress.SMALL_POOL);
    }
    return cluster;
  }

  public RealNode first() {
    return nodes().getFirst();
  }

  List<RealNode> nodes() {
    return lab.nodes().stream().filter(node -> node.kind() == NodeKind.NODE).toList();
  }

  /** Loads lab images on the nodes that do not have them. */
  public void load(String... images) {
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), System.out::println);
    for (String image : images) {
      Path archive = store.archive(image);
      String name = store.name(image).toString();
      nodes().parallelStream()
          .filter(node -> !node.run("docker", "image", "inspect", name).ok())
          .forEach(node -> node.load(archive));
    }
  }

  /** Adds lines to a top-level section of cluster.yml. */
  public void addToSpec(String section, String lines) {
    String heading = "\n" + section + ":\n";
    String spec = pcctl("cluster", "show", "--output", "yaml");
    assertTrue(spec.contains(heading), spec);
    String script = "printf '%s' \"$1\" | pcctl cluster apply --yes --file -";
    first().output("sh", "-c", script, "sh", spec.replace(heading, heading + lines.indent(2)));
  }

  /** Deploys a catalogue stack with settings such as DOMAIN=lab.test, and returns the output. */
  public String deploy(String stack, String... settings) {
    return pcctl(
        Stream.concat(
                Stream.of("stack", "deploy", stack, "--yes"),
                Stream.of(settings).map(setting -> "--set=" + setting))
            .toArray(String[]::new));
  }

  /** Returns the value of a password setting, such as ADMIN_PASSWORD. */
  String password(String stack, String setting) {
    return pcctl("stack", "password", stack)
        .lines()
        .filter(line -> line.startsWith(setting + " "))
        .map(line -> line.substring(setting.length()).strip())
        .findFirst()
        .orElseThrow();
  }

  /** Runs pcctl on the first node and returns its standard output. Fails the test on an error. */
  public String pcctl(String... arguments) {
    String[] command =
        Stream.concat(Stream.of("pcctl"), Stream.of(arguments)).toArray(String[]::new);
    CommandResult result = RetryingCli.run(first(), command);
    assertTrue(result.ok(), result.out() + result.err());
    return result.out();
  }

  /** Requests https://HOST/PATH from a node's own ingress. Fails on an HTTP error status. */
  CommandResult curl(RealNode node, String host, String path, String... options) {
    Stream<String> command =
        Stream.of("curl", "-ksS", "--fail-with-body", "-m20", "--resolve", host + ":443:127.0.0.1");
    return node.run(
        Stream.of(command, Stream.of(options), Stream.of("https://" + host + path))
            .flatMap(part -> part)
            .toArray(String[]::new));
  }
}
