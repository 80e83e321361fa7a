package org.personalcontainers.manager.monitoring.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.DynamicDnsStatus;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.doctor.DiagnosticRequest;
import org.personalcontainers.core.doctor.SecretRedactor;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.DnsRecordState;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.certificates.DynamicDnsController;
import org.personalcontainers.manager.workload.certificates.RequiredCertificates;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.HttpProbe;

/** Runs the diagnostics from this manager's copy of the state, so it needs no quorum. */
public record ClusterDoctor(ApiContext context) {
  /** Longer than an agent needs, and shorter than pcctl waits. */
  private static final Duration TIMEOUT = Duration.ofSeconds(33);

  private static final int THREADS = 8;

  /** Short variables that are not marked as secret are usually numbers, flags or versions. */
  private static final int MIN_PLAIN_LENGTH = 8;

  public DiagnosticReport run() {
    ClusterState state = context.state();
    // A DNS lookup would block the carrier of a virtual thread.
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      List<CompletableFuture<DiagnosticReport>> nodes =
          state.spec().nodes().values().stream()
              .map(node ->
                  CompletableFuture.supplyAsync(
                      () -> askAgent(state.spec(), node), Thread::startVirtualThread))
              .toList();
      List<CompletableFuture<DiagnosticResult>> ingress = probeIngress(state, threads);
      List<NodeName> responded =
          nodes.stream().flatMap(node -> node.join().nodes().stream()).toList();
      Stream<DiagnosticResult> ofReachableNodes =
          ingress.stream()
              .map(CompletableFuture::join)
              .filter(result -> result.node().map(responded::contains).orElse(true));
      return new DiagnosticReport(
          responded,
          Stream.concat(
                  nodes.stream().flatMap(node -> node.join().results().stream()), ofReachableNodes)
              .toList());
    } finally {
      threads.shutdownNow();
    }
  }

  private DiagnosticReport askAgent(ClusterSpec spec, NodeSpec node) {
    DiagnosticCheck check = DiagnosticCheck.on(node.name(), "agent");
    var call = AgentEndpoints.RUN_DIAGNOSTICS.call(DiagnosticRequest.of(spec, node.name()));
    try {
      DiagnosticReport report = context.agents().send(node, call, TIMEOUT);
      List<DiagnosticResult> results = new ArrayList<>(report.results());
      results.addFirst(check.passed("The agent responds."));
      return new DiagnosticReport(List.of(node.name()), results);
    } catch (IOException e) {
      return new DiagnosticReport(
          List.of(),
          List.of(
              check.failed(
                  "The agent did not run the checks: " + e.getMessage() + ".",
                  "Check the node's power and network. If it is running, run there: pcctl cluster doctor --local")));
    }
  }

  private List<CompletableFuture<DiagnosticResult>> probeIngress(
      ClusterState state, ExecutorService threads) {
    if (StackCatalogue.INGRESS_STACKS.stream()
        .noneMatch(stack -> state.stacks().get(stack) instanceof DesiredStack.Running)) {
      return List.of(
          CompletableFuture.completedFuture(
              DiagnosticCheck.ofCluster("ingress").skipped("No ingress stack is deployed.")));
    }
    List<NodeSpec> nodes =
        state.spec().nodes().values().stream()
            .filter(node -> state.spec().ingress().isIngressNode(node.name()))
            .filter(node -> node.availability() == Availability.ACTIVE)
            .toList();
    PlanningInput input = context.planningInput(state);
    Set<CertificateDomain> internal =
        RequiredCertificates.internalOnly(input, StackRepository.of(context));
    List<CertificateDomain> domains =
        RequiredCertificates.running(input, StackRepository.of(context)).stream()
            .filter(domain -> !domain.isWildcard())
            .toList();
    Optional<String> host =
        domains.stream()
            .filter(domain -> !internal.contains(domain))
            .map(CertificateDomain::value)
            .findFirst();
    IngressDiagnostics ingress = IngressDiagnostics.SYSTEM;
    List<CompletableFuture<DiagnosticResult>> probes = new ArrayList<>();
    for (NodeSpec node : nodes) {
      probes.add(
          start(
              DiagnosticCheck.on(node.name(), "ingress"),
              () -> ingress.checkNode(node, host),
              threads));
    }
    List<IpAddress> own = new ArrayList<>(nodes.stream().map(NodeSpec::address).toList());
    state.spec().ingress().vip().ifPresent(own::add);
    DynamicDnsStatus records = DynamicDnsController.STATUS.read(context.cluster().documents());
    SortedSet<CertificateDomain> names = new TreeSet<>(domains);
    records.names().keySet().forEach(name -> names.add(new CertificateDomain(name.value())));
    for (CertificateDomain domain : names) {
      probes.add(
          start(
              DiagnosticCheck.ofCluster("domain"),
              () ->
                  ingress.checkDomain(
                      domain.value(),
                      internal.contains(domain),
                      own,
                      privateRecord(records, domain)),
              threads));
    }
    return probes;
  }

  /** Returns the private address that the cluster has published for the name. */
  private static Optional<IpAddress> privateRecord(
      DynamicDnsStatus records, CertificateDomain name) {
    DomainName record = DnsProvider.DuckDns.zoneOf(name.domain()).orElse(name.domain());
    return records
        .address()
        .filter(DynamicDnsController::isPrivate)
        .filter(_ -> records.names().get(record) == DnsRecordState.CURRENT);
  }

  private static CompletableFuture<DiagnosticResult> start(
      DiagnosticCheck check, Supplier<DiagnosticResult> probe, ExecutorService threads) {
    return CompletableFuture.supplyAsync(probe, threads)
        .completeOnTimeout(
            check.skipped("The check did not finish in time."),
            TIMEOUT.toSeconds(),
            TimeUnit.SECONDS);
  }

  /** Returns the node's files without the secrets that only managers know. */
  public SupportFiles supportFiles(NodeName name) {
    NodeSpec node = context.state().spec().nodes().get(name);
    if (node == null) {
      throw ApiException.notFound("no such node: \"" + name + "\"", ApiParameters.NODE.remedy());
    }
    try {
      return redact(
          context.agents().send(node, AgentEndpoints.GET_SUPPORT_FILES.call(), TIMEOUT).files());
    } catch (IOException e) {
      throw ApiException.unavailable(
          "cannot get the support files of " + name + ": " + e.getMessage(),
          "run on that node: sudo pcctl cluster doctor --local --bundle FILE");
    }
  }

  /** Adds the spec to the files, and removes all secrets. */
  public SupportFiles supportFiles(Map<String, String> files) {
    Map<String, String> all = new TreeMap<>(files);
    all.put("cluster.yml", ClusterYaml.print(withoutSettings(context.state().spec())));
    return redact(all);
  }

  /** Copies only the sections that cannot contain a credential. */
  private static ClusterSpec withoutSettings(ClusterSpec spec) {
    SortedMap<StackName, StackSpec> stacks = new TreeMap<>();
    for (StackSpec stack : spec.stacks().values()) {
      SortedMap<SettingName, String> settings = new TreeMap<>(stack.settings());
      settings.replaceAll((_, _) -> SecretRedactor.REDACTED);
      stacks.put(stack.name(), new StackSpec(stack.name(), settings));
    }
    return ClusterSpec.builder(spec.cluster(), spec.nodes())
        .managers(spec.managers())
        .networks(spec.networks())
        .firewall(spec.firewall())
        .storage(spec.storage())
        .failover(spec.failover())
        .ingress(spec.ingress())
        .stacks(stacks)
        .build();
  }

  private SupportFiles redact(Map<String, String> files) {
    return secretRedactor(context.state(), context.cluster().documents()).redact(files);
  }

  /** Finds the values in the store that a support bundle must not contain. */
  private static SecretRedactor secretRedactor(
      ClusterState state, SortedMap<DocumentName, StoredDocument> documents) {
    List<String> secrets = new ArrayList<>();
    List<String> plain = new ArrayList<>();
    new SecretRepository(documents)
        .all().values().stream()
            .flatMap(stored -> stored.record().stream())
            .forEach(secret ->
                secrets.add(new String(Base64.getDecoder().decode(secret.value()), UTF_8)));
    RegistryLoginRecord.credentials(documents)
        .forEach(login -> secrets.addAll(List.of(login.password(), login.basicAuth())));
    state.spec().stacks().values().forEach(stack -> plain.addAll(stack.settings().values()));
    state.stacks().keySet().stream()
        .flatMap(stack -> new StackRepository(documents).revisions(stack).stream())
        .flatMap(revision -> revision.variables().stream())
        .flatMap(variables -> variables.values().stream())
        .forEach(
            value -> (value instanceof VariableValue.Secret ? secrets : plain).add(value.reveal()));
    plain.stream().filter(value -> value.length() >= MIN_PLAIN_LENGTH).forEach(secrets::add);
    return new SecretRedactor(secrets);
  }

  /**
   * Probes the ingress and the DNS records of its domains. The methods block.
   *
   * @param resolver returns the addresses of a name, or none
   */
  record IngressDiagnostics(
      int httpPort, int httpsPort, Function<String, List<InetAddress>> resolver) {
    static final IngressDiagnostics SYSTEM =
        new IngressDiagnostics(80, 443, IngressDiagnostics::resolve);

    private static List<InetAddress> resolve(String name) {
      try {
        return List.of(InetAddress.getAllByName(name));
      } catch (UnknownHostException e) {
        return List.of();
      }
    }

    /** Probes HTTPS only if there is a domain, because the ingress may have no certificate. */
    DiagnosticResult checkNode(NodeSpec node, Optional<String> domain) {
      DiagnosticCheck check = DiagnosticCheck.on(node.name(), "ingress");
      InetAddress address = InetAddress.ofLiteral(node.address().value());
      String remedy =
          "Check the node's firewall, and the tasks of the ingress stack: pcctl stack ls";
      if (!respondsToHttp(address)) {
        return check.failed("The ingress does not respond on port " + httpPort + ".", remedy);
      }
      if (domain.isEmpty()) {
        return check.passed("The ingress responds to HTTP.");
      }
      return new HttpProbe(new InetSocketAddress(address, httpsPort), domain.get(), "/")
              .probe()
              .isPresent()
          ? check.passed("The ingress responds to HTTP and HTTPS.")
          : check.failed("The ingress does not respond on port " + httpsPort + ".", remedy);
    }

    private boolean respondsToHttp(InetAddress address) {
      return HttpProbe.respondsToHttp(new InetSocketAddress(address, httpPort));
    }

    /**
     * A problem is only a warning, because clients can use other name servers and routes than this
     * node.
     *
     * @param internal whether the domain is only on the internal entry point
     * @param own the addresses of the ingress nodes, and the floating address
     * @param privateRecord the private address that the cluster has published for the domain
     */
    DiagnosticResult checkDomain(
        String domain, boolean internal, List<IpAddress> own, Optional<IpAddress> privateRecord) {
      DiagnosticCheck check = DiagnosticCheck.ofCluster("domain");
      List<InetAddress> addresses = resolver.apply(domain);
      // Some name servers replace a blocked address with 0.0.0.0.
      if (privateRecord.isPresent()
          && addresses.stream().allMatch(InetAddress::isAnyLocalAddress)) {
        return check.warning(
            "%s does not resolve in the LAN, although its record is %s. Many routers drop answers with a private address."
                .formatted(domain, privateRecord.get()),
            "In the router or the LAN's name server, add %s to the exceptions of the DNS rebind protection. A new record can also need a few minutes."
                .formatted(
                    DnsProvider.DuckDns.zoneOf(new DomainName(domain))
                        .map(DomainName::value)
                        .orElse(domain)));
      }
      if (addresses.isEmpty()) {
        return check.warning(
            domain + " does not resolve.",
            "Create a DNS record with the address of "
                + (internal
                    ? "the internal entry point."
                    : "an ingress node, or of the router that forwards to it."));
      }
      List<InetAddress> others = new ArrayList<>(addresses);
      own.forEach(address -> others.remove(InetAddress.ofLiteral(address.value())));
      String resolves =
          domain
              + " resolves to "
              + addresses.stream()
                  .map(InetAddress::getHostAddress)
                  .collect(Collectors.joining(", "));
      if (internal || others.isEmpty()) {
        return check.passed(resolves + ".");
      }
      return others.stream().limit(2).anyMatch(this::respondsToHttp)
          ? check.passed(resolves + ", which is not a node's address but responds to HTTP.")
          : check.warning(
              resolves
                  + ", which is not the address of an ingress node and does not respond to HTTP.",
              "Correct the DNS record, or forward ports 80 and 443 in the router. Some routers forward only requests from outside, so also test from another network.");
    }
  }
}
