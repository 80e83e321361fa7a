package org.personalcontainers.manager.cluster.spec;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.SetDomainRequest;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.workload.SetSecretRequest;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.spec.DnsSpec;
import org.personalcontainers.core.spec.DnsZone;
import org.personalcontainers.core.spec.DynamicDnsSpec;
import org.personalcontainers.core.spec.DynamicDnsSpec.Address;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.status.DnsRecordState;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.certificates.DynamicDnsController;
import org.personalcontainers.manager.workload.secret.SecretUpdater;
import org.personalcontainers.manager.workload.stack.StackRepository;

/**
 * Sets the cluster's domain together with all that HTTPS needs: the DNS zone, a wildcard
 * certificate, the address records and the ingress. It changes only cluster.yml and one secret.
 *
 * @param providers sends a request to a DNS provider
 */
public record DomainService(
    ApiContext context, Function<AddressUpdate, AddressUpdate.Result> providers) {

  /** The zone that contains the domain, with the credential that the secret has or gets. */
  private record Zone(SolverConfig.Dns access, SecretName secret) {}

  public ApplySpecResult set(SetDomainRequest request, RequestContext caller)
      throws InterruptedException {
    ClusterState state = context.state();
    ClusterSpec spec = withIngress(state, request);
    List<PlanResponse.Wait> notes = new ArrayList<>();
    Optional<Zone> zone = zone(spec, request);
    if (zone.isPresent()) {
      spec = withZone(spec, zone.get(), request);
      SortedSet<DomainName> foreign = checkProvider(spec, zone.get());
      if (!foreign.isEmpty() && !request.overwrite() && !caller.isDryRun()) {
        throw ApiException.conflict(
            "the cluster did not create the DNS record of %s; nothing was changed"
                .formatted(NameListFormatter.format(List.copyOf(foreign))),
            "to point it to the cluster, add --overwrite");
      }
      foreign.forEach(name ->
          notes.add(
              note(
                  "the cluster did not create the DNS record of "
                      + name
                      + ", and will overwrite it")));
      spec = withAdopted(spec, zone.get(), foreign);
      redirection(state.spec(), spec).ifPresent(notes::add);
      exposure(spec).ifPresent(notes::add);
      if (!caller.isDryRun()) {
        store(zone.get(), caller);
      }
    }
    String yaml = NodeYamlEditor.withSections(context.history().yaml(state), spec);
    ApplySpecResult result =
        new SpecUpdater(context)
            .applySpec(
                new SpecUpdater.SpecUpdate(state.ledger().revision(), yaml, "domain"),
                caller,
                EventType.SPEC_CHANGED,
                EventSubject.CLUSTER);
    PlanResponse plan = result.plan();
    notes.addAll(0, plan.waiting());
    return new ApplySpecResult(
        result.outcome(),
        result.revision(),
        result.diff(),
        new PlanResponse(plan.cluster(), plan.revision(), plan.steps(), notes));
  }

  private static ClusterSpec withIngress(ClusterState state, SetDomainRequest request) {
    ClusterSpec spec = state.spec();
    IngressSpec ingress = spec.ingress();
    SortedMap<StackName, StackSpec> stacks = new TreeMap<>(spec.stacks());
    if (StackCatalogue.INGRESS_STACKS.stream()
        .noneMatch(name ->
            stacks.containsKey(name) || state.stacks().get(name) instanceof DesiredStack.Running)) {
      stacks.put(
          StackCatalogue.CORE_STACK, new StackSpec(StackCatalogue.CORE_STACK, new TreeMap<>()));
    }
    return spec.toBuilder()
        .stacks(stacks)
        .ingress(
            ingress.toBuilder()
                .domain(Optional.of(request.domain()))
                .email(request.email().or(ingress::email))
                .vip(request.vip().or(ingress::vip))
                .build())
        .build();
  }

  /** Returns empty if the cluster is not to manage the domain's records. */
  private Optional<Zone> zone(ClusterSpec spec, SetDomainRequest request) {
    Optional<DomainName> duckDns = DnsProvider.DuckDns.zoneOf(request.domain());
    Optional<DnsSpec> dns = spec.ingress().dns();
    DomainName name =
        duckDns
            .or(request::zone)
            .or(() -> dns.flatMap(it -> it.zoneOf(request.domain())))
            .orElse(request.domain().lastLabels(2));
    if (!request.domain().isIn(name)) {
      throw invalid("zone " + name + " does not contain " + request.domain(), "correct the zone");
    }
    Optional<DnsZone> current = dns.map(it -> it.zones().get(name));
    Optional<DnsProvider> provider =
        request
            .provider()
            .or(() -> current.map(DnsZone::provider))
            .or(() -> duckDns.map(_ -> new DnsProvider.DuckDns()));
    if (provider.isEmpty()) {
      if (request.credential().isPresent() || request.address().isPresent()) {
        throw invalid("the DNS provider of " + name + " is unknown", "select it with --provider");
      }
      return Optional.empty();
    }
    SecretRepository secrets = new SecretRepository(context.cluster().documents());
    DnsCredential credential =
        request
            .credential()
            .or(() ->
                current
                    .filter(it -> it.provider().equals(provider.get()))
                    .flatMap(it -> secrets.text(it.secret()))
                    .map(DnsCredential::new))
            .orElseThrow(() -> invalid("the token for " + name + " is missing", "enter the token"));
    return Optional.of(
        new Zone(
            new SolverConfig.Dns(name, provider.get(), credential),
            current
                .map(DnsZone::secret)
                .filter(_ -> request.credential().isEmpty())
                .orElseGet(() ->
                    secrets.nameFor(
                        credential.value(), current.map(DnsZone::secret), "dns.token"))));
  }

  private ClusterSpec withZone(ClusterSpec spec, Zone zone, SetDomainRequest request) {
    IngressSpec ingress = spec.ingress();
    Optional<DynamicDnsSpec> old = ingress.dynamicDns();
    Address address =
        request.address().or(() -> old.map(DynamicDnsSpec::address)).orElse(Address.LAN);
    if (ingress.email().isEmpty()) {
      throw invalid("certificates need an email address", "give one with --email");
    }
    if (address == Address.LAN
        && ingress.vip().isEmpty()
        && spec.nodes().keySet().stream().filter(ingress::isIngressNode).count() > 1) {
      throw invalid(
          "the domain needs a floating address, so that it answers when a node fails",
          "give a free address of the LAN with --vip; on rented servers, use --address public");
    }
    SortedMap<DomainName, DnsZone> zones = new TreeMap<>();
    SortedSet<DomainName> wildcards = new TreeSet<>(List.of(request.domain()));
    ingress.dns().ifPresent(it -> zones.putAll(it.zones()));
    ingress.dns().ifPresent(it -> wildcards.addAll(it.wildcards()));
    zones.put(zone.access().zone(), new DnsZone(zone.access().provider(), zone.secret()));
    DnsSpec dns = new DnsSpec(zones, wildcards);
    DynamicDnsSpec records =
        new DynamicDnsSpec(
            true,
            old.map(DynamicDnsSpec::adopt).orElse(List.of()),
            old.flatMap(DynamicDnsSpec::urlSecret),
            old.map(DynamicDnsSpec::lookup).orElse(List.of()),
            address);
    return spec.toBuilder()
        .ingress(ingress.toBuilder().dns(Optional.of(dns)).dynamicDns(Optional.of(records)).build())
        .build();
  }

  private SortedSet<DomainName> publicNames() {
    return DynamicDnsController.publicNames(
        context.planningInput(context.state()), StackRepository.of(context));
  }

  /** Throws unless the credential works. Returns the names whose records belong to someone else. */
  private SortedSet<DomainName> checkProvider(ClusterSpec spec, Zone zone) {
    DomainName name = zone.access().zone();
    AddressUpdate.Result result =
        providers.apply(
            new AddressUpdate(
                zone.access(),
                spec.cluster(),
                spec.lanAddress().orElseThrow(),
                publicNames().stream().filter(it -> it.isIn(name)).toList(),
                spec.ingress().dynamicDns().orElseThrow().adopt(),
                true));
    if (result.error().isPresent()) {
      throw invalid(
          "cannot change the DNS zone " + name + ": " + result.error().get(),
          "check the token, the zone's name and the internet connection of the nodes");
    }
    SortedSet<DomainName> foreign = new TreeSet<>();
    result.names().entrySet().stream()
        .filter(it -> it.getValue() == DnsRecordState.NOT_OWNED)
        .map(Map.Entry::getKey)
        .forEach(foreign::add);
    return foreign;
  }

  /** DuckDNS cannot record the owner of a name, so its name is always adopted. */
  private static ClusterSpec withAdopted(ClusterSpec spec, Zone zone, SortedSet<DomainName> names) {
    DynamicDnsSpec old = spec.ingress().dynamicDns().orElseThrow();
    SequencedSet<DomainName> adopted = new LinkedHashSet<>(old.adopt());
    adopted.addAll(names);
    if (zone.access().provider() instanceof DnsProvider.DuckDns) {
      adopted.add(zone.access().zone());
    }
    var records =
        new DynamicDnsSpec(
            true, List.copyOf(adopted), old.urlSecret(), old.lookup(), old.address());
    return spec.toBuilder()
        .ingress(spec.ingress().toBuilder().dynamicDns(Optional.of(records)).build())
        .build();
  }

  /** The kind of address applies to the records of all zones. */
  private Optional<PlanResponse.Wait> redirection(ClusterSpec before, ClusterSpec after) {
    Address next = after.ingress().dynamicDns().orElseThrow().address();
    return before
        .ingress()
        .dynamicDns()
        .filter(old -> old.enabled() && old.address() != next)
        .map(_ -> DynamicDnsController.STATUS.read(context.cluster().documents()).names().keySet())
        .map(names ->
            note(
                "all DNS records of the cluster %s: %s"
                    .formatted(
                        next == Address.LAN
                            ? "get its LAN address, and no longer work from the internet"
                            : "get its public address",
                        names.isEmpty()
                            ? "also that of an update URL"
                            : NameListFormatter.format(List.copyOf(names)))));
  }

  /** Returns a note on the admin tools, if the internet can reach them. */
  private Optional<PlanResponse.Wait> exposure(ClusterSpec spec) {
    if (spec.ingress().dynamicDns().orElseThrow().address() == Address.LAN
        && spec.lanAddress().filter(DynamicDnsController::isPrivate).isPresent()) {
      return Optional.empty();
    }
    List<String> tools = new ArrayList<>();
    if (spec.ingress().ui() == IngressSpec.Ui.PUBLIC) {
      tools.add("the web UI");
    }
    if (spec.ingress().internal().isEmpty()) {
      tools.add("the Traefik dashboard and Portainer if they are enabled");
      StackRepository.of(context)
          .running(context.state().stacks())
          .forEach((name, revision) -> {
            if (!name.equals(StackCatalogue.CORE_STACK)
                && revision.text().contains(SpecStackSettings.ADMIN_ENTRY_POINT.value())) {
              tools.add("stack " + name);
            }
          });
    }
    String text = "anyone on the internet can open the login pages of the apps";
    return Optional.of(
        note(
            tools.isEmpty()
                ? text
                : text
                    + " and of these admin tools: "
                    + String.join(", ", tools)
                    + "; to keep admin tools private, set ingress.internal"));
  }

  private void store(Zone zone, RequestContext caller) throws InterruptedException {
    if (new SecretRepository(context.cluster().documents()).find(zone.secret()).isEmpty()) {
      byte[] value = zone.access().credential().value().getBytes(StandardCharsets.UTF_8);
      new SecretUpdater(context, zone.secret())
          .set(
              new SetSecretRequest(Base64.getEncoder().encodeToString(value)),
              SecretUpdater.Precondition.MUST_NOT_EXIST,
              caller);
    }
  }

  private static PlanResponse.Wait note(String text) {
    return new PlanResponse.Wait(
        PlanResponse.Kind.UNMANAGED,
        PlanSubject.Kind.CERTIFICATES.unnamed(),
        Optional.empty(),
        text,
        Optional.empty(),
        Optional.empty());
  }

  private static ApiException invalid(String problem, String remedy) {
    return ApiException.unprocessable(problem + "; nothing was changed", remedy);
  }
}
