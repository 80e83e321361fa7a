package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.Capability;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.NetworkNamespace;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/**
 * Implements {@code network_mode: service:NAME}; see ADR 96. The key stays in a rendered file, so
 * that an agent which does not know it refuses the file. Each member of a namespace also gets
 * {@link #KEY}.
 */
public final class SharedNetworks {
  /** Has the owner, and in a rendered file the stack. A user's values are overwritten. */
  static final String KEY = "x-network-namespace";

  static final String OWNER = "owner";
  static final String STACK = "stack";

  /** Changes the owner's content hash with the members' devices, which constrain its node. */
  static final String DEVICES = "devices";

  private static final String MODE = "network_mode";
  private static final String SERVICES = "services";
  private static final String ROUTERS = "traefik.http.routers.";
  private static final Pattern TARGET = Pattern.compile("(?s)(service|container):(.*)");

  /** These configure the namespace, so Docker Compose rejects them too. */
  private static final List<String> KEYS_OF_OWNER =
      List.of(
          "ports",
          "networks",
          "links",
          "hostname",
          "dns",
          "dns_search",
          "extra_hosts",
          HostAccessKeys.LAN_ADDRESS);

  private final ComposeNode root;
  private final ComposeDiagnostics diagnostics;

  private SharedNetworks(ComposeNode root, ComposeDiagnostics diagnostics) {
    this.root = root;
    this.diagnostics = diagnostics;
  }

  /** Checks the joining services, names their final owner, and marks all members. */
  static Mapping normalize(Mapping document, ComposeDiagnostics diagnostics) {
    var networks = new SharedNetworks(new ComposeNode(KeyPath.ROOT, document), diagnostics);
    Map<String, String> owners = new TreeMap<>();
    for (ComposeNode service : networks.root.children(SERVICES)) {
      if (joins(service)) {
        networks
            .resolve(service)
            .ifPresent(owner -> {
              owners.put(service.path().last(), owner);
              owners.put(owner, owner);
            });
      }
    }
    return YamlTreeEdits.mapServices(
        document,
        (node, service) ->
            Optional.ofNullable(owners.get(node.path().last()))
                .map(owner -> networks.member(node, service, owner))
                .orElseGet(() -> YamlTreeEdits.without(service, KEY)));
  }

  static boolean joins(ComposeNode service) {
    return service.textAt(MODE).filter(TARGET.asMatchPredicate()).isPresent();
  }

  /** Returns the service that has the ports and networks of this one, which is usually itself. */
  static String ownerOf(ComposeNode root, String service) {
    return root.textAt(SERVICES, service, KEY, OWNER).orElse(service);
  }

  /** Follows a chain of services to its end. */
  private Optional<String> resolve(ComposeNode service) {
    ComposeNode mode = service.child(MODE).orElseThrow();
    List<String> chain = new ArrayList<>();
    ComposeNode current = service;
    while (joins(current) && !chain.contains(current.path().last())) {
      chain.add(current.path().last());
      Optional<ComposeNode> next = target(current);
      if (next.isEmpty()) {
        diagnostics.reject(
            current.child(MODE).orElseThrow(),
            "the file has no such service, or it is not enabled",
            "use service:NAME with a service of the same stack");
        return Optional.empty();
      }
      current = next.get();
    }
    String owner = current.path().last();
    if (joins(current)) {
      diagnostics.reject(
          mode,
          "network cycle: " + String.join(" -> ", chain) + " -> " + owner,
          "remove network_mode from the service that provides the network");
    } else if (current.child(MODE).isPresent()
        || current.child("networks").stream()
            .flatMap(all -> all.names().stream())
            .anyMatch(name -> name.hasText("host"))) {
      diagnostics.reject(
          mode, "service " + owner + " is on the host's network", "use network_mode: host");
    } else {
      return Optional.of(owner);
    }
    return Optional.empty();
  }

  /** The form {@code container:NAME} selects a service by its {@code container_name}. */
  private Optional<ComposeNode> target(ComposeNode service) {
    String[] parts = service.textAt(MODE).orElseThrow().split(":", 2);
    return parts[0].equals("service")
        ? root.descendant(SERVICES, parts[1])
        : root.children(SERVICES).stream()
            .filter(other -> other.textAt("container_name").equals(Optional.of(parts[1])))
            .findFirst();
  }

  private Mapping member(ComposeNode node, Mapping service, String owner) {
    checkOneTask(node, owner);
    Mapping marked = YamlTreeEdits.update(service, KEY, key -> withText(key, OWNER, owner));
    if (!joins(node)) {
      return withPatientHealthcheck(node, marked);
    }
    String remedy = "move it to service " + owner;
    for (String key : KEYS_OF_OWNER) {
      node.child(key)
          .filter(value -> !value.hasText(""))
          .ifPresent(value ->
              diagnostics.reject(
                  value, "a service that joins another's network cannot have " + key, remedy));
    }
    ComposeLabels.of(node.child("sysctls")).keySet().stream()
        .filter(name -> name.startsWith("net."))
        .forEach(name ->
            diagnostics.reject(
                ComposeLabels.find(node.child("sysctls").orElseThrow(), name),
                "this setting belongs to the network of service " + owner,
                remedy));
    return withDependency(withText(marked, MODE, "service:" + owner), owner);
  }

  /**
   * Swarm replaces an unhealthy container, unlike Docker Compose. The check in a VPN's image can
   * fail for longer than its own settings allow while it looks for a server.
   */
  private static Mapping withPatientHealthcheck(ComposeNode node, Mapping owner) {
    return node.descendant("healthcheck", "disable").isPresent()
        ? owner
        : YamlTreeEdits.update(
            owner,
            "healthcheck",
            check -> {
              Mapping patient = YamlTreeEdits.withDefault(check, "start_period", "2m");
              return check.entry("retries").isPresent()
                  ? patient
                  : YamlTreeEdits.with(
                      patient,
                      "retries",
                      new YamlNode.Scalar(check.position(), "12", YamlNode.Style.PLAIN));
            });
  }

  private void checkOneTask(ComposeNode service, String owner) {
    boolean isJob = service.textAt("deploy", "mode").orElse("").endsWith("-job");
    if (!HostAccessKeys.hasOneTask(service) || (isJob && !joins(service))) {
      diagnostics.reject(
          service.child("deploy").orElse(service),
          "the services in the network of %s run on one node, so each can have only one task"
              .formatted(owner),
          "use one replica, and the update order stop-first");
    }
  }

  private static Mapping withText(Mapping mapping, String key, String text) {
    SourcePosition position = mapping.at(key).orElse(mapping).position();
    return YamlTreeEdits.with(mapping, key, YamlTreeEdits.text(position, text));
  }

  private static Mapping withDependency(Mapping service, String owner) {
    return YamlTreeEdits.child(service, ServiceDependencies.KEY).isEmpty()
        ? YamlTreeEdits.withItem(service, ServiceDependencies.KEY, owner)
        : YamlTreeEdits.update(
            service,
            ServiceDependencies.KEY,
            all ->
                YamlTreeEdits.update(
                    all,
                    owner,
                    it -> YamlTreeEdits.withDefault(it, "condition", "service_started")));
  }

  /** Only the owner has an address in swarm, so it gets the routes and the login of the others. */
  static Mapping moveRoutes(Mapping document, ComposeDiagnostics diagnostics) {
    ComposeNode root = new ComposeNode(KeyPath.ROOT, document);
    Mapping result = document;
    for (ComposeNode service : root.children(SERVICES)) {
      Map<String, String> labels = routeLabels(service);
      if (!joins(service) || service.child(KEY).isEmpty() || labels.isEmpty()) {
        continue;
      }
      ServiceName name = new ServiceName(service.path().last());
      result = YamlTreeEdits.withDeployLabels(result, name, labels.keySet(), Map.of());
      if (!TraefikLabels.isEnabled(labels)) {
        continue;
      }
      for (ComposeNode member : routedMembers(root, service)) {
        if (!loginLabels(member).equals(loginLabels(service))) {
          diagnostics.reject(
              service.descendant("deploy", "labels").orElseThrow(),
              "service %s has the same network and another login, but one login protects all routes of a network"
                  .formatted(member.path().last()),
              "give both services the same labels " + LoginLabels.LABEL);
        }
        result =
            YamlTreeEdits.withDeployLabels(
                result,
                new ServiceName(ownerOf(root, name.value())),
                List.of(),
                withRouterServices(routeLabels(member)));
      }
    }
    return result;
  }

  private static List<ComposeNode> routedMembers(ComposeNode root, ComposeNode service) {
    return members(root, service).filter(it -> TraefikLabels.isEnabled(routeLabels(it))).toList();
  }

  private static Map<String, String> routeLabels(ComposeNode service) {
    Map<String, String> labels = ComposeLabels.of(service.descendant("deploy", "labels"));
    labels.keySet().removeIf(it -> !it.startsWith("traefik.") && !it.startsWith(LoginLabels.LABEL));
    return labels;
  }

  private static Map<String, String> loginLabels(ComposeNode service) {
    Map<String, String> labels = routeLabels(service);
    labels.keySet().removeIf(name -> name.startsWith("traefik."));
    return labels;
  }

  /** Traefik links a router to its only service, but the owner can get several. */
  private static Map<String, String> withRouterServices(Map<String, String> labels) {
    Map<String, String> result = new TreeMap<>(labels);
    List<String> services = namesAfter("traefik.http.services.", labels);
    if (services.size() == 1) {
      namesAfter(ROUTERS, labels)
          .forEach(
              router -> result.putIfAbsent(ROUTERS + router + ".service", services.getFirst()));
    }
    return result;
  }

  private static List<String> namesAfter(String prefix, Map<String, String> labels) {
    return labels.keySet().stream()
        .filter(label -> label.startsWith(prefix))
        .map(label -> label.substring(prefix.length()).split("\\.", 2)[0])
        .distinct()
        .toList();
  }

  /** Reads a service that has been normalized. The name is complete only in a rendered file. */
  static Optional<NetworkNamespace> read(ComposeNode service) {
    return service
        .textAt(KEY, OWNER)
        .flatMap(owner -> InvalidValueException.ifValid(() -> new ServiceName(owner)))
        .map(owner ->
            new NetworkNamespace(
                service.textAt(KEY, STACK).orElse("") + "_" + owner, owner, joins(service)));
  }

  /** Returns the service and all others in its namespace. */
  public static List<ComposeService> members(ComposeFile file, ComposeService service) {
    return owner(service).isEmpty()
        ? List.of(service)
        : file.services().values().stream()
            .filter(other -> owner(other).equals(owner(service)))
            .toList();
  }

  private static Optional<ServiceName> owner(ComposeService service) {
    return service
        .resources()
        .hostAccess()
        .flatMap(HostAccess::network)
        .map(NetworkNamespace::owner);
  }

  /** Names the stack, and gives each member the placement constraints of all members. */
  static Mapping render(ComposeFile file, StackName stack) {
    return YamlTreeEdits.mapServices(
        file.document(),
        (node, service) -> {
          if (node.child(KEY).isEmpty()) {
            return service;
          }
          String devices = joins(node) ? "" : deviceIds(members(ComposeNode.root(file), node));
          return withConstraints(
              YamlTreeEdits.update(
                  service,
                  KEY,
                  key -> withText(withText(key, STACK, stack.value()), DEVICES, devices)),
              members(ComposeNode.root(file), node)
                  .flatMap(member -> member.itemsAt("deploy", "placement", "constraints").stream())
                  .flatMap(constraint -> constraint.text().stream()));
        });
  }

  private static String deviceIds(Stream<ComposeNode> members) {
    return members
        .flatMap(member -> HostAccessKeys.read(member).stream())
        .filter(access -> !access.devices().isEmpty())
        .map(access -> new HostAccess(access.devices(), Optional.empty()).id())
        .collect(Collectors.joining(" "));
  }

  /** A restored copy has no VPN and reaches nothing, so its services start on their own. */
  static Mapping remove(ComposeNode node, Mapping service) {
    Mapping rest = YamlTreeEdits.without(service, KEY);
    return joins(node)
        ? YamlTreeEdits.withoutSetting(
            YamlTreeEdits.without(rest, MODE),
            ServiceDependencies.KEY,
            node.textAt(KEY, OWNER).orElse(""))
        : rest;
  }

  private static Stream<ComposeNode> members(ComposeNode root, ComposeNode member) {
    return root.children(SERVICES).stream()
        .filter(other -> other.textAt(KEY, OWNER).equals(member.textAt(KEY, OWNER)));
  }

  private static Mapping withConstraints(Mapping service, Stream<String> constraints) {
    Mapping result = service;
    for (String constraint : constraints.distinct().sorted().toList()) {
      result =
          YamlTreeEdits.update(result, "deploy", it -> ComposeYaml.addConstraint(it, constraint));
    }
    return result;
  }

  /**
   * Prepares a member for Docker. The owner needs a node that has the grants of all members. The
   * others follow it, and are on the host's network, so that Docker sets up none for them.
   */
  static Mapping forDocker(ComposeNode root, ComposeNode node, Mapping service) {
    NetworkNamespace namespace = read(node).orElse(null);
    if (namespace == null) {
      return service;
    }
    Mapping rest = YamlTreeEdits.without(YamlTreeEdits.without(service, KEY), MODE);
    if (!namespace.joins()) {
      return withConstraints(
          rest,
          members(root, node)
              .flatMap(member -> HostAccessKeys.read(member).stream())
              .map(HostAccess::constraint));
    }
    // A service that really is on the host's network keeps NET_RAW.
    boolean addsRawSockets =
        node.itemsAt("cap_add").stream()
            .flatMap(item -> item.text().flatMap(Capability::parse).stream())
            .anyMatch(DockerComposeFile.GRANT_RAW_SOCKETS::contains);
    return withConstraints(
        YamlTreeEdits.withItem(
            addsRawSockets ? rest : YamlTreeEdits.withItem(rest, "cap_drop", "NET_RAW"),
            "networks",
            "host"),
        Stream.of(namespace.constraint()));
  }
}
