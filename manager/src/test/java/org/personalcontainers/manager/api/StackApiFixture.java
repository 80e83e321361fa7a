package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.SetSecretRequest;
import org.personalcontainers.core.api.workload.SetSecretResult;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackOwners;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.manager.control.preview.MachineFixtures;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.check.IngressMismatch;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention.StackQuota;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Deploys stacks through the real API over an in-memory cluster. */
public final class StackApiFixture {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");
  private static final String FOLDER = "stack-runs";

  private final UserApiFixture users = new UserApiFixture(FOLDER);
  private final ApiFixture fixture = users.fixture();
  private final FakeClusterAccess cluster = fixture.cluster();
  private final ManagerApi api = users.api();
  private UserApiFixture.Client client = new UserApiFixture.Client(ANNA, Map.of());

  public UserApiFixture users() {
    return users;
  }

  /** Sends all later requests as this client. */
  public void actAs(UserApiFixture.Client other) {
    client = other;
  }

  /** Swarm reports this state for one service, and the last state for the others. */
  public void observeService(
      String name, String service, UnaryOperator<ServiceStatus.Builder> change) {
    for (NodeStatus status : cluster.lastPass().orElseThrow().input().statuses().values()) {
      Fact<SwarmStatus> swarm =
          status
              .cluster()
              .map(all -> {
                StackStatus stack =
                    Objects.requireNonNull(
                        all.stacks().ifKnown().orElseThrow().get(new StackName(name)));
                SortedMap<ServiceName, ServiceStatus> services = new TreeMap<>(stack.services());
                services.computeIfPresent(
                    new ServiceName(service),
                    (_, before) -> change.apply(before.toBuilder()).build());
                return all.withStack(new StackName(name), new StackStatus(services));
              });
      cluster.observe(
          status.node(), new Observation.Reachable(status.withCluster(swarm), List.of()));
    }
  }

  public FakeClusterAccess cluster() {
    return cluster;
  }

  /** Deploys a stack and executes the plan. */
  public ServerResponse deploy(String name, String text, Map<String, String> values)
      throws InterruptedException {
    ServerResponse response = submit(name, text, values);
    executePlan();
    return response;
  }

  /** Submits a stack without executing the plan. */
  public ServerResponse submit(String name, String text, Map<String, String> values)
      throws InterruptedException {
    DeployStackRequest request =
        new DeployStackRequest(
            name + ".yml", text, VariableValues.plain(values).byName(), new TreeMap<>());
    return call(
        "POST", "/v1/stacks/" + name, JsonCodec.of(DeployStackRequest.class).write(request));
  }

  public void executePlan() throws InterruptedException {
    cluster.awaitChange(cluster.changes(), Duration.ZERO);
  }

  /** Submits a stack and asserts success, without executing the plan. */
  public void deployUnobserved(String name, String text) throws InterruptedException {
    assertEquals(200, submit(name, text, Map.of()).status());
  }

  /** Deploys a stack that fails to start, so that swarm rolls it back. */
  public void deployAndFail(String name, String text) throws InterruptedException {
    deployUnobserved(name, text);
    observeRollback(name);
  }

  /** Swarm reports a rollback to the running content as its latest change. */
  public void observeRollback(String name) {
    observe(name, Rollout.ROLLED_BACK, (_, before) -> before.content());
  }

  /** Swarm reports that it is rolling out the desired content. */
  public void observeRollout(String name) {
    SortedMap<ServiceName, ContentHash> desiredServices = desired(name).services();
    observe(
        name, Rollout.UPDATING, (service, _) -> Optional.ofNullable(desiredServices.get(service)));
  }

  /** Swarm reports a paused update, as after a task fails during a forced restart. */
  public void observePause(String name) {
    observe(name, Rollout.PAUSED, (_, before) -> before.content());
  }

  public DesiredStack.Running desired(String name) {
    return cluster.state().orElseThrow().stacks().get(new StackName(name))
            instanceof DesiredStack.Running run
        ? run
        : fail("stack " + name + " is not desired to run");
  }

  private void observe(
      String name,
      Rollout rollout,
      BiFunction<ServiceName, ServiceStatus, Optional<ContentHash>> content) {
    SortedMap<NodeName, NodeStatus> observed = cluster.lastPass().orElseThrow().input().statuses();
    for (NodeStatus status : observed.values()) {
      Fact<SwarmStatus> swarm =
          status.cluster().map(all -> withRollout(all, new StackName(name), rollout, content));
      cluster.observe(
          status.node(), new Observation.Reachable(status.withCluster(swarm), List.of()));
    }
  }

  private static SwarmStatus withRollout(
      SwarmStatus swarm,
      StackName name,
      Rollout rollout,
      BiFunction<ServiceName, ServiceStatus, Optional<ContentHash>> content) {
    StackStatus before =
        Optional.ofNullable(swarm.stacks().ifKnown().orElseThrow().get(name)).orElseThrow();
    SortedMap<ServiceName, ServiceStatus> services = new TreeMap<>();
    before
        .services()
        .forEach((service, observed) ->
            services.put(service, changed(observed, rollout, content.apply(service, observed))));
    return swarm.withStack(name, new StackStatus(services));
  }

  private static ServiceStatus changed(
      ServiceStatus before, Rollout rollout, Optional<ContentHash> content) {
    return before.toBuilder()
        .content(content)
        .rollout(rollout)
        .error(Optional.of(TaskError.of("exit code 1")))
        .version(before.version() + 1)
        .build();
  }

  /** The swarm loses its leader, so its stacks are unknown. */
  public void loseSwarmLeader() {
    for (NodeStatus status : cluster.lastPass().orElseThrow().input().statuses().values()) {
      NodeStatus leaderless = status.withCluster(Fact.unknown("no leader"));
      cluster.observe(status.node(), new Observation.Reachable(leaderless, List.of()));
    }
  }

  /** Sets a secret and asserts success, without executing the plan. */
  public SetSecretResult storeSecret(String secret, String value) throws InterruptedException {
    ServerResponse response = setSecret(secret, value);
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    return JsonCodec.of(SetSecretResult.class).read(response.body());
  }

  /** Returns the response, which may be an error. */
  public ServerResponse setSecret(String secret, String value) throws InterruptedException {
    String content = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
    byte[] body = JsonCodec.of(SetSecretRequest.class).write(new SetSecretRequest(content));
    return call("POST", "/v1/secrets/" + secret, body);
  }

  public ServerResponse removeSecret(String secret) throws InterruptedException {
    return call("DELETE", "/v1/secrets/" + secret, new byte[0]);
  }

  /** Returns the stacks that do not match the ingress section of the spec. */
  public List<IngressMismatch> ingressMismatches() {
    return IngressMismatch.findAll(
        cluster.lastPass().orElseThrow().input(), new StackRepository(cluster.documents()));
  }

  /** Returns the certificate list as JSON. */
  public String certificates() throws InterruptedException {
    ServerResponse response = call("GET", "/v1/certificates", new byte[0]);
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  /** Rolls back a stack without executing the plan. */
  public void rollBackUnobserved(String name) throws InterruptedException {
    assertEquals(200, call("POST", "/v1/stacks/" + name + "/rollback", new byte[0]).status());
  }

  public void failDeploySteps(String name) {
    cluster.setDeployError(new StackName(name), "one of its networks is missing");
  }

  /** All later changes have an unknown outcome. */
  void loseCommitResults() {
    cluster.forceChangeResult(new CommitResult.Unknown("no quorum"));
  }

  /** Writes a desired state directly, bypassing the API. */
  public void forceDesired(String name, DesiredStack desired) throws InterruptedException {
    cluster.change(state -> {
      SortedMap<StackName, DesiredStack> desiredStacks = new TreeMap<>(state.stacks());
      desiredStacks.put(new StackName(name), desired);
      return new Proposal.Accepted(state.withStacks(desiredStacks), List.of());
    });
    executePlan();
  }

  /**
   * Performs a stack action and executes the plan.
   *
   * @param action the last segment of the endpoint's path
   */
  public ServerResponse perform(String name, String action) throws InterruptedException {
    ServerResponse response = call("POST", "/v1/stacks/" + name + "/" + action, new byte[0]);
    executePlan();
    return response;
  }

  public ServerResponse remove(String name) throws InterruptedException {
    return call("DELETE", "/v1/stacks/" + name, new byte[0]);
  }

  /** Gives the stack to the user, or to the admins if the name is empty. */
  public ServerResponse setOwner(String name, String user) throws InterruptedException {
    var change =
        new StackOwners.Change(
            Optional.of(user).filter(text -> !text.isEmpty()).map(UserName::new));
    return call(
        "PUT",
        "/v1/stacks/" + name + "/owner",
        JsonCodec.of(StackOwners.Change.class).write(change));
  }

  /** Swarm reports a stack that was deployed with docker, with one service. */
  public void observeUnmanaged(String name, Map<String, String> labels) {
    ServiceStatus service =
        new ServiceStatus(
            "nginx",
            Optional.empty(),
            Optional.empty(),
            1,
            1,
            Rollout.STEADY,
            Optional.empty(),
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(TraefikLabels.names(name + "_web", labels)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    StackStatus stack = new StackStatus(new TreeMap<>(Map.of(new ServiceName("web"), service)));
    for (NodeStatus status : cluster.lastPass().orElseThrow().input().statuses().values()) {
      Fact<SwarmStatus> swarm =
          status.cluster().map(all -> all.withStack(new StackName(name), stack));
      cluster.observe(
          status.node(), new Observation.Reachable(status.withCluster(swarm), List.of()));
    }
  }

  /** Returns the stack's state as the API reports it, or empty if it is not listed. */
  public Optional<StackList.State> state(String name) throws InterruptedException {
    return stack(name).map(StackList.Stack::state);
  }

  public Optional<StackList.Stack> stack(String name) throws InterruptedException {
    byte[] body = call("GET", "/v1/stacks", new byte[0]).body();
    return JsonCodec.of(StackList.class).read(body).stacks().stream()
        .filter(stack -> stack.name().value().equals(name))
        .findFirst();
  }

  /** Applies the scenario's cluster.yml with extra lines appended, and executes the plan. */
  public void applySpec(String extraYaml) throws InterruptedException, IOException {
    ServerResponse response = submitSpec(extraYaml);
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    executePlan();
  }

  /** Returns the response, which may be an error. */
  public ServerResponse submitSpec(String extraYaml) throws InterruptedException, IOException {
    Path file = Path.of("src/test/resources/plans", FOLDER, "cluster.yml");
    long revision = cluster.state().orElseThrow().ledger().revision();
    SpecRevision spec = new SpecRevision(revision, Files.readString(file) + extraYaml);
    return call("PUT", "/v1/spec", JsonCodec.of(SpecRevision.class).write(spec));
  }

  /** Returns the reasons why the plan waits for the stack. */
  public String waitReasons(String name) {
    return cluster.lastPass().orElseThrow().plan().waiting().stream()
        .filter(waiting -> waiting.subject().equals(PlanSubject.Kind.STACK.named(name)))
        .map(waiting -> waiting.reason().toString())
        .collect(Collectors.joining("\n"));
  }

  /** Returns the rendered compose files of the stored revisions, newest first. */
  public List<String> storedRevisions(String name) {
    StackRepository stackRepository = new StackRepository(cluster.documents());
    return stackRepository.revisions(new StackName(name)).stream()
        .map(revision -> revision.stack().compose())
        .toList();
  }

  /** Rewrites all documents in one commit, as enabling encryption does. */
  public void rewriteDocuments() {
    cluster.write(
        cluster.documents().values().stream()
            .<DocumentWrite>map(
                old -> new DocumentWrite.Put(old.name(), old.revision(), old.content()))
            .toList());
  }

  /**
   * Fills the stack quota with a document that cannot be evicted, leaving the given number of bytes
   * free.
   */
  public void fillQuota(int freeBytes) {
    long used = new StackRepository(cluster.documents()).bytes(List.of());
    String filler = "x".repeat(Math.toIntExact(StackQuota.MAX_BYTES - used - freeBytes));
    DocumentName name = DocumentName.of("stack", "others/1");
    cluster.write(
        List.of(new DocumentWrite.Put(name, DocumentWrite.ABSENT, DocumentContent.of(filler))));
  }

  public ServerResponse call(String method, String path, byte[] body) throws InterruptedException {
    return call(method, RequestTarget.of(path), body);
  }

  public ServerResponse call(String method, RequestTarget target, byte[] body)
      throws InterruptedException {
    return api.handle(client.request(method, target.path(), target.query(), body));
  }

  /** The node reports these devices, and an interface in 192.168.1.0/24. It keeps its grants. */
  public void observeHardware(String name, boolean wireless, String... devices) {
    NodeName node = new NodeName(name);
    PlanningInput input = cluster.lastPass().orElseThrow().input();
    NodeStatus status = input.status(node).orElseThrow();
    var lan =
        new HostAccessStatus.Lan(
            new InterfaceName(wireless ? "wlan0" : "eth0"),
            Subnet.parse("192.168.1.0/24"),
            input.spec().node(node).orElseThrow().address(),
            wireless);
    var access =
        new HostAccessStatus(
            new TreeSet<>(Stream.of(devices).map(DevicePath::new).toList()),
            List.of(lan),
            new DeviceAndLanPlacement(input)
                .status(node)
                .map(HostAccessStatus::grants)
                .orElse(List.of()));
    cluster.observe(
        node,
        new Observation.Reachable(
            MachineFixtures.withMachine(
                    MachineFixtures.machine(new TreeMap<>(), Optional.empty()), status)
                .withHost(
                    status
                        .host()
                        .map(host -> host.toBuilder().access(Optional.of(access)).build())),
            List.of()));
  }
}
