package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.ServicePort.Mode;
import org.personalcontainers.core.compose.ServicePort.Range;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;

/**
 * Rewrites a compose file for nodes without IPVS, on which virtual IPs and the routing mesh do not
 * work. Services get {@code endpoint_mode: dnsrr} and host-mode ports.
 */
public final class IpvsFallback {
  /** Marks a rewritten service. */
  static final String LABEL = "org.personalcontainers.ipvs-fallback";

  /** The long syntax has no ranges, so each port of a range becomes one entry. */
  private static final int MAX_PORTS = 200;

  private static final String ENDPOINT_MODE = "endpoint_mode";

  private final ComposeFile file;
  private final List<String> warnings = new ArrayList<>();

  private IpvsFallback(ComposeFile file) {
    this.file = file;
  }

  /** The file to render, and the warnings for the plan. */
  public record Result(ComposeFile file, List<String> warnings) {}

  /** Returns whether any service of the stack was rewritten, without parsing it. */
  public static boolean isApplied(RenderedStack rendered) {
    return rendered.compose().contains(LABEL);
  }

  /**
   * Rewrites the services that do not need a virtual IP.
   *
   * @param cause the start of the first warning
   */
  public static Result apply(ComposeFile file, String cause) {
    return new IpvsFallback(file).rewriteServices(cause);
  }

  private Result rewriteServices(String cause) {
    YamlNode.Mapping document = file.document();
    SortedMap<ServiceName, ComposeService> services = new TreeMap<>(file.services());
    List<String> rewritten = new ArrayList<>();
    for (ComposeService service : file.services().values()) {
      ServiceName name = service.name();
      Optional<String> obstacle = obstacle(service);
      if (obstacle.isPresent()) {
        warnings.add(
            "service %s keeps its virtual IP because %s, so its name and its ingress ports do not work on nodes without IPVS"
                .formatted(name, obstacle.get()));
      } else if (hasIngressPorts(service) || file.deploySetting(name, ENDPOINT_MODE).isEmpty()) {
        ComposeService parsed = withHostPorts(service);
        rewritten.add(name.value());
        services.put(name, parsed);
        document =
            YamlTreeEdits.updateService(
                document, name.value(), tree -> rewrite(tree, service, parsed));
      }
    }
    if (!rewritten.isEmpty()) {
      warnings.addFirst(
          "%s, so these services use endpoint_mode: dnsrr instead of a virtual IP: %s"
              .formatted(cause, String.join(", ", rewritten)));
    }
    return new Result(file.with(document, services), List.copyOf(warnings));
  }

  /** Returns why the service must stay as it is. Docker rejects dnsrr with an ingress port. */
  private Optional<String> obstacle(ComposeService service) {
    ServiceName name = service.name();
    if (file.deploySetting(name, ENDPOINT_MODE).equals(Optional.of("vip"))) {
      return Optional.of("it sets endpoint_mode: vip");
    }
    if (ComposeNode.root(file).itemsAt("services", name.value(), "ports").stream()
        .flatMap(port -> port.textAt("mode").stream())
        .anyMatch("ingress"::equalsIgnoreCase)) {
      return Optional.of("a port sets mode: ingress");
    }
    if (!hasIngressPorts(service)) {
      return Optional.empty();
    }
    if (service.resources().ports().stream().mapToLong(IpvsFallback::count).sum() > MAX_PORTS) {
      return Optional.of("it publishes more than " + MAX_PORTS + " ports");
    }
    // Host ports would move the replicas to different nodes, where they could find different data.
    boolean hasData =
        new RenderedServices(file).hasNamedVolume(name)
            || service.resources().mounts().stream()
                .anyMatch(mount ->
                    mount instanceof ServiceMount.HostBind
                        || mount instanceof ServiceMount.LocalBind);
    return replicas(name) > 1 && hasData
        ? Optional.of("its replicas share a mount and a published port")
        : Optional.empty();
  }

  private int replicas(ServiceName service) {
    return new RenderedServices(file).replicas(service).orElse(1);
  }

  private static boolean hasIngressPorts(ComposeService service) {
    return service.resources().ports().stream().anyMatch(port -> port.mode() == Mode.INGRESS);
  }

  private static int count(ServicePort port) {
    return port.published().orElse(port.target()).count();
  }

  private static ComposeService withHostPorts(ComposeService service) {
    ComposeService.Resources old = service.resources();
    List<ServicePort> ports = old.ports().stream().flatMap(IpvsFallback::hostPorts).toList();
    var resources =
        new ComposeService.Resources(ports, old.mounts(), old.envFiles(), old.hostAccess());
    return new ComposeService(
        service.name(), service.image(), resources, service.references(), service.metadata());
  }

  private static Stream<ServicePort> hostPorts(ServicePort port) {
    return IntStream.range(0, count(port))
        .mapToObj(i ->
            new ServicePort(
                port.published().map(range -> portAt(range, i)),
                portAt(port.target(), i),
                port.protocol(),
                Mode.HOST));
  }

  /** Several published ports can have the same target. */
  private static Range portAt(Range range, int index) {
    int port = Math.min(range.first() + index, range.last());
    return new Range(port, port);
  }

  private YamlNode.Mapping rewrite(
      YamlNode.Mapping tree, ComposeService before, ComposeService after) {
    YamlNode.Mapping service =
        YamlTreeEdits.update(
            tree,
            "deploy",
            deploy ->
                YamlTreeEdits.withSetting(
                    YamlTreeEdits.withDefault(deploy, ENDPOINT_MODE, "dnsrr"),
                    "labels",
                    LABEL,
                    "true"));
    if (!hasIngressPorts(before)) {
      return service;
    }
    ServiceName name = before.name();
    warnings.add(
        "service %s publishes its ports in host mode, so they answer only on the nodes that run it%s"
            .formatted(
                name,
                replicas(name) > 1
                    ? ", and each of its " + replicas(name) + " replicas needs its own node"
                    : ""));
    for (String config : List.of("update_config", "rollback_config")) {
      if (file.deploySetting(name, config, "order").equals(Optional.of("start-first"))) {
        warnings.add(
            "service %s uses stop-first as its %s.order, because two tasks cannot share a host port"
                .formatted(name, config));
        service = YamlTreeEdits.update(service, "deploy", deploy -> stopFirst(deploy, config));
      }
    }
    List<YamlNode> ports =
        after.resources().ports().stream().map(port -> longSyntax(tree.position(), port)).toList();
    return YamlTreeEdits.with(
        service, "ports", new YamlNode.Sequence(tree.position(), ports, YamlNode.Extent.COMPLETE));
  }

  private static YamlNode.Mapping stopFirst(YamlNode.Mapping deploy, String config) {
    YamlNode order = YamlTreeEdits.text(deploy.position(), "stop-first");
    return YamlTreeEdits.update(deploy, config, old -> YamlTreeEdits.with(old, "order", order));
  }

  private static YamlNode longSyntax(SourcePosition at, ServicePort port) {
    YamlNode.Mapping target = withPort(YamlTreeEdits.empty(at), "target", port.target());
    YamlNode.Mapping numbers =
        port.published().map(range -> withPort(target, "published", range)).orElse(target);
    String protocol = port.protocol().name().toLowerCase(Locale.ROOT);
    return YamlTreeEdits.withDefault(
        YamlTreeEdits.withDefault(numbers, "protocol", protocol), "mode", "host");
  }

  private static YamlNode.Mapping withPort(YamlNode.Mapping entry, String key, Range port) {
    return YamlTreeEdits.with(
        entry, key, new YamlNode.Scalar(entry.position(), port.toString(), YamlNode.Style.PLAIN));
  }
}
