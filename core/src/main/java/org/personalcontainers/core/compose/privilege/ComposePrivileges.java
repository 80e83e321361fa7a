package org.personalcontainers.core.compose.privilege;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.MountOptions.Propagation;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.ServicePort.Range;
import org.personalcontainers.core.compose.SharedResource;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.compose.validation.PortConflictCheck;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.HostAccessKeys;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.ServiceMountParser;
import org.personalcontainers.core.compose.yaml.StackNetworks;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.compose.yaml.VolumeRewriter;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.StackName;

/**
 * Finds the settings of a stack that give its services access to the host or to other stacks. It
 * reads the rendered file, so variables are resolved, and keys that swarm does not support (such as
 * privileged, pid and security_opt) have already been removed.
 *
 * @param directory the stack's directory on the cluster volume; empty if there is no such volume
 */
public record ComposePrivileges(ClusterSpec spec, StackName stack, Optional<HostPath> directory) {
  /** Marks the container for which the agent writes scrape targets and a client certificate. */
  public static final String PROMETHEUS_LABEL = "org.personalcontainers.prometheus";

  /** Kubernetes' safe sysctls, and the listen backlog. */
  private static final Pattern SAFE_SYSCTL =
      Pattern.compile(
          "kernel\\.shm_rmid_forced|net\\.core\\.somaxconn|net\\.ipv4\\.(ip_local_port_range"
              + "|ip_local_reserved_ports|ip_unprivileged_port_start|ping_group_range"
              + "|tcp_(syncookies|fin_timeout|keepalive_(time|intvl|probes)|[rw]mem))");

  /** The labels of all stacks must fit into one response of the socket proxy. */
  private static final int MAX_TRAEFIK_CHARACTERS = 32_000;

  private static final List<Range> INGRESS_PORTS = List.of(new Range(80, 80), new Range(443, 443));

  /** The networks through which one stack lets others connect. */
  private static final Pattern STACK_NETWORK = Pattern.compile("(.+)_(clients|default)");

  private static final Pattern NODE_LOCAL_REGISTRY =
      Pattern.compile("((.*\\.)?localhost\\.?|(0|127|169\\.254)\\.[0-9.]+)(:[0-9]+)?");

  /** Returns one line for each privileged setting. An unreadable file counts as privileged. */
  public List<String> find(RenderedStack rendered) {
    ComposeFile file = ComposeYaml.parse(rendered).orElse(null);
    if (file == null) {
      return List.of("this manager cannot parse the stored compose file");
    }
    ComposeNode root = ComposeNode.root(file);
    if (file.services().values().stream()
            .flatMap(service -> service.metadata().deployLabels().entrySet().stream())
            .filter(label -> label.getKey().startsWith("traefik."))
            .mapToLong(label -> label.getKey().length() + label.getValue().length())
            .sum()
        > MAX_TRAEFIK_CHARACTERS) {
      return List.of("the Traefik labels have more than " + MAX_TRAEFIK_CHARACTERS + " characters");
    }
    List<String> found = new ArrayList<>();
    for (ComposeService service : file.services().values()) {
      ComposeNode node = root.descendant("services", service.name().value()).orElseThrow();
      Stream.of(
              options(node),
              DaemonPrivileges.of(root, node, service),
              TraefikLabels.privileges(service.metadata().deployLabels()),
              dnsNames(root, node, service),
              service.resources().mounts().stream().flatMap(mount -> mount(root, mount)),
              StackNetworks.used(service).stream().flatMap(key -> network(root, key)),
              service.resources().ports().stream().flatMap(ComposePrivileges::port),
              grants(root, "configs", service.references().configs(), rendered.configs()),
              grants(root, "secrets", service.references().secrets(), rendered.secrets()))
          .flatMap(settings -> settings)
          .forEach(setting -> found.add("service \"" + service.name() + "\": " + setting));
    }
    DaemonPrivileges.ofObjects(root).forEach(found::add);
    DaemonPrivileges.of(rendered).forEach(found::add);
    return List.copyOf(found);
  }

  /**
   * Returns what only an admin can add to an unprivileged stack: the cluster's networks other than
   * that of the ingress, NAS shares, and registries on a node's own addresses.
   */
  public Set<SharedResource> shared(RenderedStack rendered) {
    Set<SharedResource> found = new LinkedHashSet<>();
    for (RenderedServices services : RenderedServices.parse(rendered.compose()).stream().toList()) {
      ComposeNode root = new ComposeNode(KeyPath.ROOT, services.file().document());
      StackNetworks.used(services.file()).stream()
          .filter(key -> !key.value().equals(IngressNetworks.ISOLATED))
          .flatMap(key -> externalNames(root, key))
          .filter(name -> !name.equals(IngressNetworks.SHARED))
          .forEach(name -> found.add(SharedResource.Kind.NETWORK.named(name)));
      services.file().services().values().stream()
          .flatMap(service ->
              TraefikLabels.foreignAuthAddresses(stack, service.metadata().deployLabels()))
          .forEach(address -> found.add(SharedResource.Kind.FORWARD_AUTH.named(address)));
      services.images().values().stream()
          .filter(image -> image.contains("/"))
          .map(image -> image.substring(0, image.indexOf('/')).toLowerCase(Locale.ROOT))
          .filter(host -> host.startsWith("[") || NODE_LOCAL_REGISTRY.matcher(host).matches())
          .forEach(host -> found.add(SharedResource.Kind.REGISTRY.named(host)));
      for (VolumeMount mount : VolumeMount.all(services.file(), stack)) {
        mount
            .mount()
            .share()
            .ifPresent(share -> {
              found.add(SharedResource.Kind.SHARE.named(share));
              if (!mount.isReadOnly()) {
                found.add(SharedResource.Kind.WRITABLE_SHARE.named(share));
              }
            });
      }
    }
    return found;
  }

  /** Returns the stack that has created this network for its clients. */
  public static Optional<StackName> providerOf(String network) {
    return Optional.of(STACK_NETWORK.matcher(network))
        .filter(Matcher::matches)
        .flatMap(it -> InvalidValueException.ifValid(() -> new StackName(it.group(1))));
  }

  private static Stream<String> externalNames(ComposeNode root, ResourceName key) {
    return root.descendant("networks", key.value()).filter(ComposeNode::isExternal).stream()
        .flatMap(network -> names(network, key).stream());
  }

  /**
   * Docker's DNS server gives these names to every container on a shared network, so they must not
   * be those of hosts on the Internet, or the full names of other stacks' services.
   */
  private Stream<String> dnsNames(ComposeNode root, ComposeNode node, ComposeService service) {
    return StackNetworks.used(service).stream()
        .filter(key -> externalNames(root, key).findAny().isPresent())
        .flatMap(key ->
            Stream.concat(
                Stream.concat(Stream.of(service.name().value()), text(node, "hostname").stream()),
                node.itemsAt("networks", key.value(), "aliases").stream()
                    .flatMap(alias -> alias.text().stream())))
        .flatMap(name -> dnsNameProblem(name).stream());
  }

  private Optional<String> dnsNameProblem(String name) {
    if (name.matches("(?i)traefik|haproxy")) {
      return Optional.of("the name %s on a shared network belongs to the ingress".formatted(name));
    }
    return Optional.of(
            "the name %s on a shared network must have only letters, digits and hyphens, or start with %s_"
                .formatted(name, stack))
        .filter(_ -> !name.matches("[A-Za-z0-9-]+|" + stack + "_[\\w-]+"));
  }

  private static Stream<String> options(ComposeNode service) {
    List<String> found = new ArrayList<>();
    service
        .itemsAt("cap_add")
        .forEach(item -> found.add("cap_add: " + item.text().orElse("") + " adds a capability"));
    HostAccessKeys.read(service)
        .ifPresent(access -> {
          access
              .devices()
              .forEach(
                  device -> found.add("devices: " + device.source() + " is a device of the host"));
          access
              .lanAddress()
              .ifPresent(address ->
                  found.add("x-lan-address: " + address + " connects it directly to the LAN"));
          access
              .joined()
              .ifPresent(network ->
                  found.add("network_mode: it joins the network of service " + network.owner()));
        });
    ComposeLabels.of(service.child("sysctls")).keySet().stream()
        .filter(name -> !SAFE_SYSCTL.matcher(name).matches())
        .forEach(name -> found.add("sysctls: " + name + " is not a safe kernel parameter"));
    Stream.of(IngressSpec.LABEL.value(), PROMETHEUS_LABEL)
        .filter(ComposeLabels.of(service.child("labels"))::containsKey)
        .forEach(name -> found.add("labels: " + name + " marks a container that the agent trusts"));
    if (service.child("credential_spec").isPresent()) {
      found.add("credential_spec: can name a file of the host, or a config of another stack");
    }
    service.child("networks").map(ComposeNode::entries).orElse(List.of()).stream()
        .filter(entry -> service.descendant("networks", entry.key(), "driver_opts").isPresent())
        .forEach(entry -> found.add("networks: " + entry.key() + " has driver_opts"));
    return found.stream();
  }

  private Stream<String> mount(ComposeNode root, ServiceMount mount) {
    Optional<String> problem =
        switch (mount) {
          case ServiceMount.HostBind(String source, var _, _) ->
              mount.share().map(share -> shareBind(share, source)).orElseGet(() -> bind(source));
          case ServiceMount.LocalBind(var source, var _, _) -> bind(source.toString());
          case ServiceMount.Volume(var key, var _, _) ->
              key.flatMap(name -> root.descendant("volumes", name.value())).flatMap(this::volume);
          case ServiceMount.Ephemeral(var type, _, _, _) ->
              Optional.of(
                      "type " + ServiceMountParser.keyword(type) + " is not volume, bind or tmpfs")
                  .filter(_ -> type != ServiceMount.Ephemeral.Type.TMPFS);
        };
    Optional<String> propagation =
        mount
            .options()
            .propagation()
            .filter(it -> it == Propagation.SHARED || it == Propagation.RSHARED)
            .map(_ ->
                "with shared propagation, the mounts below "
                    + mount.target()
                    + " appear on the node");
    return problem.or(() -> propagation).map(text -> "volumes: " + text).stream();
  }

  /**
   * Returns the reason if only an admin can mount this host path. Docker follows symbolic links in
   * a source. All allowed sources have the same parent, which no container of the stack can mount,
   * so none of them can replace a source with a link. The pattern also excludes swarm's templates.
   */
  public Optional<String> bind(String source) {
    return directory
            .filter(own -> source.matches(Pattern.quote(own.value()) + "/(?!\\.\\.?/?$)[\\w.-]+/?"))
            .isPresent()
        ? Optional.empty()
        : Optional.of(
            source
                + " is not directly in "
                + directory.map(HostPath::value).orElse("a stack directory"));
  }

  /** A container can replace any directory in a share with a symbolic link, but not its root. */
  private static Optional<String> shareBind(ShareName share, String source) {
    return Optional.of(source + " is not the whole share " + share.path())
        .filter(_ -> !source.matches(share.path() + "/?"));
  }

  /** Docker reuses an existing volume with the options that it was created with. */
  private Optional<String> volume(ComposeNode volume) {
    String key = volume.path().last();
    if (VolumeMount.hasDriver(volume) && !isBlockVolume(volume)) {
      return Optional.of(key + " has a driver or driver_opts, which can mount any host path");
    }
    return volume.isExternal() || hasForeignName(volume)
        ? Optional.of(
            key
                + " is external, or its name does not start with "
                + stack
                + "_ or has special characters")
        : Optional.empty();
  }

  /** The name of the volume determines whose data it binds. */
  private static boolean isBlockVolume(ComposeNode volume) {
    return volume.child("driver").isEmpty()
        && text(volume, "name")
            .filter(name -> name.endsWith(VolumeMount.BLOCK_SUFFIX))
            .flatMap(name -> NamedVolumes.blockName(name.substring(0, name.lastIndexOf('.'))))
            .map(VolumeRewriter::options)
            .equals(Optional.of(ComposeLabels.of(volume.child("driver_opts"))));
  }

  private Stream<String> network(ComposeNode root, ResourceName key) {
    return root
        .descendant("networks", key.value())
        .flatMap(node -> networkDefinition(node, key))
        .stream()
        .map(text -> "networks: " + text);
  }

  private Optional<String> networkDefinition(ComposeNode network, ResourceName key) {
    if (network.isExternal()) {
      return names(network, key).stream()
          .filter(name ->
              !isClusterOverlay(name)
                  && (providerOf(name).isEmpty()
                      || spec.networks().keySet().stream().anyMatch(it -> it.value().equals(name))))
          .filter(name ->
              !key.value().equals(IngressNetworks.ISOLATED)
                  || IngressNetworks.number(name).isEmpty())
          .findFirst()
          .map(name -> name + " is not an overlay network from cluster.yml");
    }
    boolean plain =
        text(network, "driver").orElse("overlay").equals("overlay")
            && Set.of("encrypted")
                .containsAll(ComposeLabels.of(network.child("driver_opts")).keySet());
    if (!plain) {
      return Optional.of(key + " has a driver other than overlay, or driver_opts");
    }
    // The ingress connects to a task's address, which in a chosen subnet can be one in the LAN.
    if (network.child("ipam").isPresent()) {
      return Optional.of(key + " has ipam; remove it, and swarm chooses a subnet");
    }
    return hasForeignName(network)
        ? Optional.of(key + " has a name that does not start with " + stack + "_")
        : Optional.empty();
  }

  private boolean isClusterOverlay(String name) {
    return spec.networks().values().stream()
        .anyMatch(net -> net instanceof NetworkSpec.Overlay && net.name().value().equals(name));
  }

  private static Stream<String> port(ServicePort port) {
    return port.published().stream()
        .filter(range ->
            PortConflictCheck.isReserved(port.protocol(), range)
                || INGRESS_PORTS.stream().anyMatch(range::overlaps))
        .map(range -> "ports: " + range + " takes over a port of the ingress or the host");
  }

  /** Rendering turns the stack's own configs and secrets into external references too. */
  private Stream<String> grants(
      ComposeNode root,
      String section,
      Set<ResourceName> keys,
      Map<ContentHashedName, SwarmConfigOrSecret> own) {
    List<String> ownNames =
        own.keySet().stream()
            .filter(name -> name.isScopedTo(stack))
            .map(ContentHashedName::value)
            .toList();
    return keys.stream()
        .filter(key ->
            root.descendant(section, key.value())
                .filter(node -> ownNames.containsAll(names(node, key)))
                .isEmpty())
        .map(key ->
            "%s: %s is external and no cluster secret, or its name does not start with %s_"
                .formatted(section, key, stack));
  }

  private boolean hasForeignName(ComposeNode node) {
    // Docker checks the result of a template, and the agent never uses such a name.
    return text(node, "name")
        .filter(name -> !name.matches(Pattern.quote(stack + "_") + "[\\w.-]*(\\{\\{.*)?"))
        .isPresent();
  }

  /** Returns every name that Docker may use for an external object. */
  private static List<String> names(ComposeNode node, ResourceName key) {
    List<String> names =
        Stream.concat(text(node, "name").stream(), text(node, "external", "name").stream())
            .toList();
    return names.isEmpty() ? List.of(key.value()) : names;
  }

  private static Optional<String> text(ComposeNode node, String... keys) {
    return node.textAt(keys);
  }
}
