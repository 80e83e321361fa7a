package org.personalcontainers.manager.workload.certificates;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.DynamicDnsStatus;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsSpec;
import org.personalcontainers.core.spec.DnsZone;
import org.personalcontainers.core.spec.DynamicDnsSpec;
import org.personalcontainers.core.status.DnsRecordState;
import org.personalcontainers.core.value.AlertUrl;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.TypedDocument;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.stack.StackRepository;

/**
 * Runs on the leader. Updates the DNS providers when the cluster's address or its domains change.
 */
public final class DynamicDnsController {
  public static final TypedDocument<DynamicDnsStatus> STATUS =
      new TypedDocument<>(
          new DocumentName("dynamic-dns"), DynamicDnsStatus.class, DynamicDnsStatus.OFF);

  private static final List<URI> DEFAULT_LOOKUP =
      Stream.of(
              "https://ipv4.icanhazip.com",
              "https://checkip.amazonaws.com",
              "https://api.ipify.org")
          .map(URI::create)
          .toList();
  private static final Duration LOOKUP_INTERVAL = Duration.ofMinutes(1);

  /** Providers block clients that repeat their requests too often. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(10);

  private static final Duration REFRESH_INTERVAL = Duration.ofDays(1);
  private static final Pattern PRIVATE =
      Pattern.compile(
          "(0|10|127|169\\.254|172\\.(1[6-9]|2\\d|3[01])|192\\.168|100\\.(6[4-9]|[7-9]\\d|1[01]\\d|12[0-7]))\\..*");

  /** DuckDNS and the dyndns2 protocol report errors with the status 200. */
  private static final Pattern REFUSAL =
      Pattern.compile("KO|badauth|badagent|nohost|notfqdn|numhost|abuse|dnserr|911");

  private final ApiContext context;
  private final Function<AddressUpdate, AddressUpdate.Result> zones;

  /** The last result of each request, which is an {@link AddressUpdate} or a URL. */
  private final Map<Object, Sent> sent = new HashMap<>();

  private Optional<ClusterState> checked = Optional.empty();
  private Instant nextLookup = Instant.MIN;

  private record Sent(IpAddress address, Instant expires, AddressUpdate.Result result) {}

  public DynamicDnsController(
      ApiContext context, Function<AddressUpdate, AddressUpdate.Result> zones) {
    this.context = context;
    this.zones = zones;
  }

  public void runPass() {
    PlanningInput input = context.cluster().lastPass().map(ReconcilePass::input).orElse(null);
    if (input == null) {
      sent.clear();
      return;
    }
    ClusterState state = context.state();
    Instant now = context.clock().instant();
    if (now.isBefore(nextLookup)
        && checked
            .filter(it -> it.spec().equals(state.spec()) && it.stacks().equals(state.stacks()))
            .isPresent()) {
      return;
    }
    checked = Optional.of(state);
    nextLookup = now.plus(LOOKUP_INTERVAL);
    DynamicDnsStatus last = STATUS.read(context.cluster().documents());
    DynamicDnsStatus next =
        state
            .spec()
            .ingress()
            .dynamicDns()
            .filter(spec -> spec.enabled() && !state.spec().isPaused())
            .map(spec ->
                address(state.spec(), spec)
                    .map(address -> update(state.planningInput(input), spec, address))
                    .orElse(
                        new DynamicDnsStatus(
                            last.address(),
                            last.names(),
                            List.of(
                                "the lookup services do not respond, or do not agree on a public IPv4 address"))))
            .orElse(DynamicDnsStatus.OFF);
    STATUS.write(context.cluster().documents(), next).ifPresent(context::write);
    if (next.address().filter(it -> !isPrivate(it)).isPresent()
        && !next.address().equals(last.address())) {
      context
          .eventLog()
          .record(
              EventType.PUBLIC_ADDRESS_CHANGED,
              EventSubject.CLUSTER,
              "the public address is " + next.address().get());
    }
  }

  private static Optional<IpAddress> address(ClusterSpec cluster, DynamicDnsSpec spec) {
    return switch (spec.address()) {
      case LAN -> cluster.lanAddress();
      case PUBLIC -> lookUp(spec.lookup().isEmpty() ? DEFAULT_LOOKUP : spec.lookup());
    };
  }

  /** Returns whether the address cannot be reached from the internet. */
  public static boolean isPrivate(IpAddress address) {
    return PRIVATE.matcher(address.value()).matches();
  }

  /** Returns the host names that get a record, if one of the zones contains them. */
  public static SortedSet<DomainName> publicNames(PlanningInput input, StackRepository stacks) {
    SortedSet<CertificateDomain> served = RequiredCertificates.running(input, stacks);
    served.removeAll(RequiredCertificates.internalOnly(input, stacks));
    SortedSet<DomainName> names = new TreeSet<>();
    served.stream().filter(name -> !name.isWildcard()).forEach(name -> names.add(name.domain()));
    return names;
  }

  /** Two services must agree, so that a single one cannot redirect the domains. */
  private static Optional<IpAddress> lookUp(List<URI> services) {
    Set<IpAddress> seen = new HashSet<>();
    for (URI service : services) {
      try {
        IpAddress address = new IpAddress(get(service));
        if (address.isIpv4()
            && !isPrivate(address)
            && (!seen.add(address) || services.size() == 1)) {
          return Optional.of(address);
        }
      } catch (IOException | InvalidValueException e) {
        // The other services can still agree.
      }
    }
    return Optional.empty();
  }

  private DynamicDnsStatus update(PlanningInput input, DynamicDnsSpec spec, IpAddress address) {
    sent.values()
        .removeIf(
            it -> !it.address.equals(address) || it.expires.isBefore(context.clock().instant()));
    SortedSet<DomainName> names = publicNames(input, StackRepository.of(context));
    names.addAll(spec.adopt());
    List<AddressUpdate.Result> results = new ArrayList<>();
    DnsSpec dns = input.spec().ingress().dns().orElse(null);
    if (dns != null) {
      for (var entry : dns.zones().entrySet()) {
        DomainName zone = entry.getKey();
        DnsZone access = entry.getValue();
        List<DomainName> own =
            names.stream().filter(name -> dns.zoneOf(name).equals(Optional.of(zone))).toList();
        Function<String, AddressUpdate> request =
            secret -> {
              var solver = new SolverConfig.Dns(zone, access.provider(), new DnsCredential(secret));
              return new AddressUpdate(
                  solver, input.spec().cluster(), address, own, spec.adopt(), false);
            };
        results.add(send(access.secret(), address, request, zones));
      }
    }
    spec.urlSecret()
        .ifPresent(name ->
            results.add(
                send(
                    name,
                    address,
                    secret ->
                        AlertUrl.parse(secret.strip().replace("{address}", address.value()))
                            .orElseThrow(() -> new IllegalArgumentException("it is not a URL")),
                    DynamicDnsController::requestUpdate)));
    SortedMap<DomainName, DnsRecordState> states = new TreeMap<>();
    results.forEach(result -> states.putAll(result.names()));
    return new DynamicDnsStatus(
        Optional.of(address),
        states,
        results.stream().flatMap(result -> result.error().stream()).toList());
  }

  private <T> AddressUpdate.Result send(
      SecretName secret,
      IpAddress address,
      Function<String, T> prepare,
      Function<T, AddressUpdate.Result> provider) {
    T request;
    try {
      request =
          prepare.apply(
              new SecretRepository(context.cluster().documents())
                  .text(secret)
                  .orElseThrow(() -> new IllegalArgumentException("it does not exist")));
    } catch (IllegalArgumentException e) {
      return failure("cannot use secret " + secret + ": " + e.getMessage());
    }
    return sent.computeIfAbsent(
            request,
            _ -> {
              AddressUpdate.Result result = provider.apply(request);
              boolean complete =
                  result.error().isEmpty()
                      && !result.names().containsValue(DnsRecordState.NOT_OWNED);
              return new Sent(
                  address,
                  context.clock().instant().plus(complete ? REFRESH_INTERVAL : RETRY_DELAY),
                  result);
            })
        .result;
  }

  private static AddressUpdate.Result requestUpdate(URI url) {
    try {
      Matcher refusal = REFUSAL.matcher(get(url));
      return refusal.lookingAt()
          ? failure("the update URL responded with " + refusal.group())
          : new AddressUpdate.Result(new TreeMap<>(), Optional.empty());
    } catch (IOException e) {
      return failure("the request to the update URL failed: " + e.getMessage());
    }
  }

  private static AddressUpdate.Result failure(String error) {
    return new AddressUpdate.Result(new TreeMap<>(), Optional.of(error));
  }

  /**
   * The URL can be a credential, so it is not an argument. A valid URI has no character to escape.
   */
  private static String get(URI url) throws IOException {
    List<String> curl =
        List.of(
            "curl",
            "--disable",
            "-4fsSg",
            "--max-time",
            "10",
            "--max-filesize",
            "65536",
            "--config",
            "-");
    return switch (new ProcessCommandRunner(List.of())
        .run(Duration.ofSeconds(15), curl, "url = \"" + url + "\"\n")) {
      case CommandRunner.Exited(int status, String body, _) when status == 0 -> body.strip();
      case CommandRunner.Exited exited ->
          throw new IOException(exited.stderr().lines().findFirst().orElse(""));
      case CommandRunner.Failed failed -> throw new IOException(failed.reason());
    };
  }
}
