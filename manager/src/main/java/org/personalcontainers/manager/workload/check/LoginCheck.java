package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.cert.TraefikHostNames;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ExternalResource;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.ingress.AccessChange;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.privilege.ComposePrivileges;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.ExternalReferences;
import org.personalcontainers.core.compose.yaml.LoginLabels;
import org.personalcontainers.core.compose.yaml.NetworkAttachments;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Checks that the cluster's login can protect the routes of a stack. */
public final class LoginCheck implements DeploymentCheck {
  /** Returns why the cluster cannot serve its login. */
  public static Optional<ApiError> obstacle(ClusterSpec spec, Map<StackName, DesiredStack> stacks) {
    if (stacks.get(StackCatalogue.HAPROXY_STACK) instanceof DesiredStack.Running
        || (IngressNetworks.runningIngress(stacks).isEmpty()
            && spec.stacks().containsKey(StackCatalogue.HAPROXY_STACK))) {
      return Optional.of(
          ApiError.of(
              ErrorCode.UNPROCESSABLE,
              "HAProxy cannot enforce the cluster's login",
              "switch to the core stack, or deploy with --auth none and use basic authentication"));
    }
    return Optional.of(
            ApiError.of(
                ErrorCode.UNPROCESSABLE,
                "the cluster's login needs the web UI behind the ingress",
                "set ingress.domain, and set ingress.ui to public or internal: pcctl cluster edit"))
        .filter(_ -> spec.ingress().uiHost().isEmpty());
  }

  @Override
  public List<String> checkRevision(DeploymentInput input) {
    requireOwnHosts(input.resolved().stack(), input.others());
    return input
        .current()
        .flatMap(before -> removalWarning(before.stack(), input.revision().stack()))
        .stream()
        .toList();
  }

  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    return Stream.concat(validate(input).stream(), joinedNetworks(input, file).stream()).toList();
  }

  /** Returns a warning for each way around the login, and throws if the cluster cannot serve it. */
  private static List<String> validate(DeploymentInput input) {
    StackRevision revision = input.revision();
    List<ComposeService> services = LoginLabels.services(revision.stack());
    String requested =
        revision.values().find(VariableName.LOGIN).map(VariableValue::reveal).orElse("");
    if (services.isEmpty()) {
      return requested.equals(AccessChange.CLUSTER)
          ? List.of(
              "--auth cluster protects nothing, because the stack has no route; add one with --domain")
          : List.of();
    }
    Optional<ApiError> obstacle = obstacle(input.spec(), input.stacks());
    if (obstacle.isPresent()) {
      throw new ApiException(obstacle.get());
    }
    ComposeFile file = input.rendered();
    List<String> warnings = new ArrayList<>();
    services.forEach(service ->
        bypasses(input.name(), file, service)
            .forEach(way ->
                warnings.add(
                    "service %s can be reached without the login %s"
                        .formatted(service.name(), way))));
    if (requested.equals(AccessChange.NONE)) {
      warnings.add("the login stays on, because the file has the label " + LoginLabels.LABEL);
    }
    if (input.spec().ingress().ui() == IngressSpec.Ui.INTERNAL
        && !TraefikHostNames.publicNames(file).isEmpty()) {
      warnings.add(
          "users can log in only where they reach the internal entry point, because ingress.ui is internal");
    }
    return warnings;
  }

  private static List<String> bypasses(StackName name, ComposeFile file, ComposeService service) {
    List<String> ways = new ArrayList<>();
    SortedMap<String, String> labels = service.metadata().deployLabels();
    LoginLabels.route(name, labels)
        .exempt()
        .forEach(path ->
            ways.add("at " + path.value() + " and below; the app must protect that itself"));
    service
        .resources()
        .ports()
        .forEach(
            port -> ways.add("on its published port " + port.published().orElse(port.target())));
    service
        .resources()
        .hostAccess()
        .flatMap(HostAccess::lanAddress)
        .ifPresent(address -> ways.add("at its LAN address " + address));
    NetworkAttachments.sharedNetworks(file, service)
        .forEach(network ->
            ways.add(
                network.equals("host")
                    ? "on its own port in the LAN"
                    : "from the network " + network));
    if (labels.keySet().stream()
        .anyMatch(label -> label.matches("(?i)traefik\\.(tcp|udp)\\.routers\\..*"))) {
      ways.add("through its TCP or UDP router");
    }
    return ways;
  }

  /** Returns a warning for each network of a protected stack that the revision joins. */
  private static List<String> joinedNetworks(DeploymentInput input, SubmittedFile file) {
    return ExternalReferences.of(file.compose()).stream()
        .map(ExternalReferences.Reference::resource)
        .filter(it -> it.kind() == ExternalResource.Kind.NETWORK)
        .flatMap(network ->
            ComposePrivileges.providerOf(network.name())
                .filter(other ->
                    Optional.ofNullable(input.others().get(other))
                        .filter(LoginLabels::isUsed)
                        .isPresent())
                .map(other ->
                    "on network %s, this stack can reach stack %s without its login"
                        .formatted(network.name(), other))
                .stream())
        .toList();
  }

  /** Returns a warning if a service loses the login, which a rollback can cause too. */
  private static Optional<String> removalWarning(RenderedStack before, RenderedStack next) {
    List<String> hosts = LoginLabels.hosts(before);
    return hosts.stream()
        .filter(host -> !LoginLabels.hosts(next).contains(host) && serves(next, host))
        .findFirst()
        .map(host -> "this removes the cluster's login from " + host);
  }

  /** A browser sends the cookie of a host to every app on it. */
  private static void requireOwnHosts(RenderedStack stack, Map<StackName, RenderedStack> others) {
    List<String> own = LoginLabels.hosts(stack);
    for (var other : others.entrySet()) {
      Optional<String> shared =
          Stream.concat(
                  own.stream().filter(host -> serves(other.getValue(), host)),
                  LoginLabels.hosts(other.getValue()).stream().filter(host -> serves(stack, host)))
              .findFirst();
      if (shared.isPresent()) {
        throw ApiException.conflict(
            "stack \"%s\" also uses %s, and a host name with the cluster's login must belong to one stack"
                .formatted(other.getKey(), shared.get()),
            "use another domain");
      }
    }
  }

  private static boolean serves(RenderedStack stack, String host) {
    return stack.compose().toLowerCase(Locale.ROOT).contains(host)
        && ComposeYaml.services(stack)
            .map(service -> service.metadata().deployLabels())
            .filter(TraefikLabels::isEnabled)
            .anyMatch(labels -> TraefikLabels.hosts(labels).contains(host));
  }
}
