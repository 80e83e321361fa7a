package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.NetworkNamespace;
import org.personalcontainers.core.compose.ServiceDependency;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.StackName;

class SharedNetworksTest {
  private static final ServiceName APP = new ServiceName("app");
  private static final ServiceName VPN = new ServiceName("vpn");
  private static final String LOGIN = LoginLabels.LABEL + "=cluster";
  private static final String JOINS = "image: a, network_mode: 'service:vpn'";

  private static ComposeFile parse(String text, Map<String, String> values) {
    var result = ComposeYaml.parse("-", text, VariableValues.plain(values));
    return assertInstanceOf(ComposeParseResult.Parsed.class, result, result::toString).file();
  }

  private static RenderedStack render(String stack, String text, Map<String, String> values) {
    var result = ComposeYaml.render(parse(text, values), new StackName(stack), Map.of());
    return ((RenderResult.Ready) result).stack();
  }

  private static RenderedStack render(String services) {
    return render("media", "services: {" + services + "}", Map.of());
  }

  private static ComposeService service(RenderedStack stack, ServiceName name) {
    return at(ComposeYaml.parse(stack).orElseThrow().services(), name);
  }

  private static <T> T at(Map<ServiceName, T> values, ServiceName name) {
    return Objects.requireNonNull(values.get(name));
  }

  private static ComposeFile forDocker(RenderedStack stack) {
    String text = ComposeYaml.withoutServices(ComposeYaml.parse(stack).orElseThrow(), Set.of());
    return parse(DockerComposeFile.print(parse(text, Map.of())), Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"service:vpn", "container:gluetun", "service:other"})
  void joinsFinalOwnerAndStartsAfterIt(String mode) {
    RenderedStack stack =
        render(
            "vpn: {image: v, container_name: gluetun}, other: {%s}, app: {image: a, network_mode: '%s'}"
                .formatted(JOINS, mode));

    var access = HostAccessKeys.of(stack);
    assertEquals(
        Optional.of(new NetworkNamespace("media_vpn", VPN, true)), at(access, APP).network());
    assertEquals(
        Optional.of(new NetworkNamespace("media_vpn", VPN, false)), at(access, VPN).network());
    assertEquals(
        List.of(VPN),
        at(ServiceDependencies.of(stack), APP).stream().map(ServiceDependency::service).toList());
  }

  @Test
  void fileCannotNameNamespaceOfAnotherStack() {
    String forged = "x-network-namespace: {stack: bank, owner: db}";
    RenderedStack stack =
        render(
            "media",
            "services: {vpn: {image: v}, app: {%s, %s}, other: {image: o, %2$s}}"
                .formatted(JOINS, forged),
            Map.of("PCCTL_STACK", "bank"));

    assertEquals(Set.of(APP, VPN), HostAccessKeys.of(stack).keySet());
    assertEquals("media_vpn", at(HostAccessKeys.of(stack), APP).network().orElseThrow().name());
  }

  @Test
  void ownerRunsOnlyWhereAllMembersCanAndOthersFollowIt() {
    String ssd = "node.labels.disk == ssd";
    RenderedStack stack =
        render(
            "vpn: {image: v}, app: {%s, devices: [/dev/dri], deploy: {placement: {constraints: [%s]}}}"
                .formatted(JOINS, ssd));
    HostAccess app = at(HostAccessKeys.of(stack), APP);
    HostAccess vpn = at(HostAccessKeys.of(stack), VPN);

    var services = forDocker(stack).services();

    assertEquals(
        Set.of(ssd, vpn.constraint(), app.constraint()),
        Set.copyOf(at(services, VPN).metadata().constraints()));
    assertEquals(
        Set.of(ssd, app.constraint(), app.network().orElseThrow().constraint()),
        Set.copyOf(at(services, APP).metadata().constraints()));
  }

  @Test
  void plainRuncCannotStartJoiningServiceAndItHasNoRawSockets() {
    ComposeFile file = forDocker(render("vpn: {image: v}, app: {" + JOINS + "}"));

    assertEquals(
        "/proc/host-access", at(file.services(), APP).resources().mounts().getFirst().target());
    assertEquals(
        List.of("NET_RAW"),
        ComposeNode.root(file)
            .descendant("services", "app", "cap_drop")
            .orElseThrow()
            .texts()
            .toList());
  }

  @Test
  void volumesOfAllMembersStayTogether() {
    ComposeFile file =
        parse(
            """
            services:
              vpn: {image: v}
              app: {%1$s, volumes: ['a:/a']}
              other: {%1$s, volumes: ['b:/b']}
              alone: {image: a, volumes: ['c:/c']}
            volumes: {a: {}, b: {}, c: {}}
            """
                .formatted(JOINS),
            Map.of());

    assertEquals(
        List.of("[alone]", "[app, other, vpn]"),
        NamedVolumes.groups(file, VolumeMount.all(file, new StackName("media"))).stream()
            .map(group -> group.services().toString())
            .toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"app.example.org", "app.example.org=app", "app.example.org=app:8080"})
  void domainLeadsToOwner(String domain) {
    RenderedStack stack =
        render(
            "media",
            "services: {vpn: {image: v, ports: ['81:8080']}, app: {" + JOINS + "}}",
            Map.of(VariableName.DOMAINS.value(), domain));

    assertTrue(TraefikLabels.isEnabled(service(stack, VPN).metadata().deployLabels()));
    assertEquals(List.of(), service(stack, VPN).resources().ports());
    assertFalse(TraefikLabels.isEnabled(service(stack, APP).metadata().deployLabels()));
  }

  @Test
  void traefikLabelsMoveToOwner() {
    RenderedStack stack =
        render(
            "vpn: {image: v}, app: {%s, deploy: {labels: [%s, %s, %s]}}"
                .formatted(
                    JOINS,
                    "traefik.enable=true",
                    "traefik.http.routers.r.rule=Host(`a.example.org`)",
                    "traefik.http.services.s.loadbalancer.server.port=80"));

    assertEquals(
        "s", service(stack, VPN).metadata().deployLabels().get("traefik.http.routers.r.service"));
    assertFalse(TraefikLabels.isEnabled(service(stack, APP).metadata().deployLabels()));
  }

  @Test
  void loginMovesWithTheRoute() {
    RenderedStack stack =
        render("vpn: {image: v}, app: {%s, %s}".formatted(JOINS, route("a", LOGIN)));

    assertEquals("cluster", service(stack, VPN).metadata().deployLabels().get(LoginLabels.LABEL));
  }

  @Test
  void routesWithDifferentLoginsAreRefused() {
    String text =
        "services: {vpn: {image: v, %s}, app: {%s, %s}}"
            .formatted(route("v", "a=b"), JOINS, route("a", LOGIN));

    assertTrue(
        ComposeYaml.parse("-", text, VariableValues.NONE).toString().contains("another login"));
  }

  private static String route(String name, String label) {
    return "deploy: {labels: [traefik.enable=true, traefik.http.routers.%s.rule=Host(`%1$s.example.org`), %s]}"
        .formatted(name, label);
  }

  @Test
  void deviceOfAnotherMemberUpdatesOwner() {
    String services = "vpn: {image: v}, app: {" + JOINS + "%s}";

    assertNotEquals(
        service(render(services.formatted("")), VPN).metadata().deployLabels(),
        service(render(services.formatted(", devices: [/dev/dri]")), VPN)
            .metadata()
            .deployLabels());
  }

  @Test
  void restoredCopyStartsWithoutItsVpn() {
    RenderedStack stack =
        render(
            "copy",
            "x-isolated: true\nservices: {vpn: {image: v}, app: {" + JOINS + "}}",
            Map.of());

    assertEquals(Map.of(), HostAccessKeys.of(stack));
    assertEquals(Map.of(), ServiceDependencies.of(stack));
    assertEquals("[default]", service(stack, APP).references().networks().toString());
  }
}
