package org.personalcontainers.cli.install;

import static org.personalcontainers.core.api.cluster.NodeList.Cause.JOIN_KEY_EXHAUSTED;
import static org.personalcontainers.core.api.cluster.NodeList.Cause.JOIN_KEY_EXPIRED;
import static org.personalcontainers.core.api.cluster.NodeList.Cause.NODE_KEY_REVOKED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.change.ProgressDisplay.Line;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.ssh.RemoteShell;
import org.personalcontainers.cli.ssh.SshOptions;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.doctor.UfwRules;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.Subnet;

/** Installs several machines in parallel. A machine that fails does not stop the others. */
final class SshInstallation implements AutoCloseable {
  private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration JOIN_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final int MAX_CONTACTS = 3;

  private final Settings settings;
  private final CliConsole console;
  private final ProgressDisplay display;
  private final List<Target> targets;
  private final List<String> nextCommands = new ArrayList<>();
  private Optional<String> typedPassword = Optional.empty();
  private boolean skipped;

  /**
   * The options of the command.
   *
   * @param namesCluster whether --new-cluster or --context was given
   * @param confirm asks the user a question
   */
  record Settings(
      List<String> hosts,
      Function<String, RemoteShell> shells,
      Optional<String> sudoPassword,
      PackageSource packages,
      Optional<Subnet> subnet,
      Optional<ClusterName> newCluster,
      boolean namesCluster,
      boolean dryRun,
      Predicate<String> confirm,
      OutputFormat format) {}

  /** One host and its progress. */
  private final class Target {
    final String label;
    final InstallHost host;
    final List<String> changes = new ArrayList<>();
    Optional<InstallHost.Facts> checked = Optional.empty();
    Optional<CliException> error = Optional.empty();
    List<String> installWarnings = List.of();
    boolean getsJoinFile;
    boolean answered;
    volatile String status = "Checking";

    Target(String label) {
      this.label = label;
      this.host = new InstallHost(settings.shells().apply(label), settings.subnet());
    }

    InstallHost.Facts facts() {
      return checked.orElseThrow();
    }

    boolean isMember() {
      return facts().membership().isPresent();
    }

    void show(String text) {
      if (!text.equals(status)) {
        status = text;
        showProgress();
      }
    }

    InstallReport.HostResult result() {
      return new InstallReport.HostResult(label, status, changes, error.map(Throwable::getMessage));
    }

    void attempt(Consumer<Target> step) {
      try {
        step.accept(this);
      } catch (CliException e) {
        error = Optional.of(e);
        status = "Failed";
      }
    }
  }

  SshInstallation(Settings settings, CliConsole console) {
    this.settings = settings;
    this.console = console;
    this.display = new ProgressDisplay(console, settings.format());
    this.targets = settings.hosts().stream().map(Target::new).toList();
  }

  /** The supplier returns the cluster of the local manager or the context, if there is one. */
  ExitCode run(Supplier<Optional<ExistingCluster>> currentCluster) {
    // One host at a time, because ssh and sudo may prompt.
    targets.forEach(target -> target.attempt(this::connect));
    inParallel(target -> target.checked = Optional.of(target.host.check()));
    active().forEach(target -> target.attempt(this::requireUnique));
    // A host that failed may be the member that selects the cluster.
    skipped =
        active().size() < targets.size()
            && active().stream().noneMatch(Target::isMember)
            && !settings.namesCluster();
    if (skipped) {
      active().forEach(target -> target.status = "Skipped");
    } else if (!active().isEmpty()) {
      Optional<ExistingCluster> cluster = clusterOfMembers().or(currentCluster);
      cluster.ifPresentOrElse(this::addNodes, this::prepareNewCluster);
    }
    return report();
  }

  private void connect(Target target) {
    if (target.host.connect()) {
      return;
    }
    try {
      target.host.useSudoPassword(
          settings
              .sudoPassword()
              .orElseThrow(() ->
                  CliException.failed(
                      "sudo requires a password\nRun the command in a terminal, or use "
                          + SshOptions.PASSWORD_STDIN)));
    } catch (CliException e) {
      if (!console.isTerminal()) {
        throw e;
      }
      String password = promptForPassword(target);
      target.host.useSudoPassword(password);
      typedPassword = Optional.of(password);
    }
  }

  /** A host can record what it receives, so it gets another host's password only on request. */
  private String promptForPassword(Target target) {
    String prompt = "sudo password for " + target.label;
    if (typedPassword.isEmpty()) {
      return PasswordPrompt.read(prompt + ": ", console);
    }
    String typed =
        console
            .environment()
            .readHidden(prompt + " (leave empty to send the previous one): ")
            .orElseThrow(() -> CliException.invalidInput("no password entered"));
    return typed.isEmpty() ? typedPassword.get() : typed;
  }

  private void requireUnique(Target target) {
    InstallHost.Facts facts = target.facts();
    for (Target other : active().subList(0, active().indexOf(target))) {
      if (other.facts().name().equals(facts.name())) {
        throw CliException.failed(
            "%s also has the host name %s\nTo change it, run: sudo hostnamectl set-hostname NAME"
                .formatted(other.label, facts.name()));
      }
      if (other.facts().address().equals(facts.address())) {
        throw CliException.failed(
            "%s also has the address %s\nSelect the network between the nodes with --subnet."
                .formatted(other.label, facts.address()));
      }
    }
  }

  /** Returns the cluster that some of the hosts already belong to. */
  private Optional<ExistingCluster> clusterOfMembers() {
    List<Target> members = active().stream().filter(Target::isMember).toList();
    List<InstallHost.Membership> clusters =
        members.stream()
            .flatMap(member -> member.facts().membership().stream())
            .distinct()
            .toList();
    if (clusters.size() > 1) {
      throw CliException.invalidInput(
          "the hosts belong to different clusters; nothing was changed");
    }
    if (clusters.isEmpty()) {
      return Optional.empty();
    }
    ClusterName name = clusters.getFirst().cluster();
    if (!settings.newCluster().orElse(name).equals(name)) {
      throw CliException.invalidInput(
          members.getFirst().label
              + " already belongs to cluster "
              + name
              + "; nothing was changed");
    }
    InstallHost manager =
        members.stream()
            .filter(member -> member.facts().isManager())
            .findFirst()
            .orElse(members.getFirst())
            .host;
    return Optional.of(new ExistingCluster.ThroughSsh(name, manager));
  }

  private void prepareNewCluster() {
    Optional<JoinFile> found =
        active().stream()
            .flatMap(target -> target.facts().joinFile().stream())
            .filter(file -> settings.newCluster().orElse(file.cluster()).equals(file.cluster()))
            .findFirst();
    found.filter(_ -> !settings.dryRun()).ifPresent(this::confirmKeyCopy);
    JoinFile file = found.map(this::withCurrentAddresses).orElseGet(this::newJoinFile);
    String text = InstallFiles.joinFile(file.cluster(), file.key().reveal(), file.managers());
    print("Cluster:  " + file.cluster() + " (new)");
    print("          To join an existing cluster instead, also list one of its manager nodes.");
    install(
        file.cluster(), target -> !target.facts().joinFile().equals(Optional.of(file)), () -> text);
    // Only the listed managers receive join requests.
    active().stream()
        .filter(target -> file.managers().contains(contact(target)))
        .findFirst()
        .ifPresent(
            target -> nextCommands.add(target.host.loginCommand() + " -t pcctl cluster bootstrap"));
  }

  /** The host that supplies the key can impersonate the cluster to the hosts that get it. */
  private void confirmKeyCopy(JoinFile file) {
    Predicate<Target> hasKey =
        target -> target.facts().joinFile().map(JoinFile::key).equals(Optional.of(file.key()));
    String source = active().stream().filter(hasKey).findFirst().orElseThrow().label;
    String question = source + " already has a join key. Copy it to the other hosts?";
    if (!active().stream().allMatch(hasKey) && !settings.confirm().test(question)) {
      throw CliException.failed(
          "the join key of %s was not accepted\n".formatted(source)
              + "To get a new key, run on it: sudo rm /etc/personal-containers/join.yml");
    }
  }

  private JoinFile withCurrentAddresses(JoinFile file) {
    return contacts().toList().containsAll(file.managers())
        ? file
        : new JoinFile(file.cluster(), file.key(), contacts().limit(MAX_CONTACTS).toList());
  }

  private JoinFile newJoinFile() {
    return new JoinFile(
        settings.newCluster().orElse(new ClusterName(NodeInstallCommand.DEFAULT_CLUSTER)),
        InstallFiles.newKey(),
        contacts().limit(MAX_CONTACTS).toList());
  }

  private Stream<AgentAddress> contacts() {
    return active().stream().map(SshInstallation::contact);
  }

  private static AgentAddress contact(Target target) {
    return AgentAddress.parse(target.facts().address().value());
  }

  /** A removed node keeps its membership. Only a manager can list the nodes. */
  private void failRemovedMembers(ExistingCluster cluster) {
    List<Target> members = active().stream().filter(Target::isMember).toList();
    if (members.stream().anyMatch(member -> member.facts().isManager())) {
      List<ClusterStatus.Node> nodes = cluster.nodes().nodes();
      members.forEach(member -> member.attempt(_ -> requireListed(member, nodes)));
    }
  }

  private static void requireListed(Target member, List<ClusterStatus.Node> nodes) {
    if (nodes.stream()
        .filter(node -> node.state() != ClusterStatus.NodeState.REMOVING)
        .noneMatch(node -> node.name().equals(member.facts().name()))) {
      throw CliException.failed(
          """
          it has joined the cluster before, but the cluster has no node %s
          If it was removed, see "A removed node does not rejoin" in docs/troubleshooting.md\
          """
              .formatted(member.facts().name()));
    }
  }

  private void addNodes(ExistingCluster cluster) {
    failRemovedMembers(cluster);
    List<Target> joining = active().stream().filter(target -> !target.isMember()).toList();
    List<NodeList.PendingNode> pending = joining.isEmpty() ? List.of() : cluster.nodes().pending();
    List<Target> needKey =
        joining.stream()
            .filter(target ->
                target.facts().joinFile().isEmpty() || findPending(target, pending).isEmpty())
            .toList();
    print("Cluster:  " + cluster.name() + " (exists)");
    install(
        cluster.name(),
        needKey::contains,
        () -> cluster.createJoinFile(Optional.of(needKey.size())));
    if (!settings.dryRun()) {
      awaitAdmission(cluster, joining);
    }
    nextCommands.add(cluster.command("pcctl cluster status"));
  }

  /** The join file is created only if a host needs it, because that can create a join key. */
  private void install(
      ClusterName cluster, Predicate<Target> needsJoinFile, Supplier<String> joinFile) {
    active().forEach(target -> target.attempt(_ -> requireNoOtherCluster(target, cluster)));
    for (Target target : active()) {
      target.changes.addAll(target.facts().changes());
      target.getsJoinFile = needsJoinFile.test(target);
      if (target.getsJoinFile) {
        target.changes.add("write join.yml");
      }
      String planned =
          settings.dryRun() ? "Would " + String.join(", ", target.changes) : "Starting";
      target.status = target.changes.isEmpty() ? "Unchanged" : planned;
    }
    if (active().stream().anyMatch(target -> !target.facts().hasPackages())) {
      print("Packages: " + settings.packages());
    }
    if (settings.dryRun()) {
      return;
    }
    Optional<String> text =
        active().stream().anyMatch(needsJoinFile) ? Optional.of(joinFile.get()) : Optional.empty();
    inParallel(target -> {
      if (!target.changes.isEmpty()) {
        target.installWarnings =
            target.host.install(
                Optional.of(settings.packages()).filter(_ -> !target.facts().hasPackages()),
                text.filter(_ -> needsJoinFile.test(target)),
                target::show);
        target.show("Installed");
      }
    });
  }

  private static void requireNoOtherCluster(Target target, ClusterName cluster) {
    Optional<ClusterName> other =
        target.facts().joinFile().map(JoinFile::cluster).filter(name -> !name.equals(cluster));
    if (other.isPresent()) {
      throw CliException.failed(
          "its join.yml is for cluster %s, not %s\n".formatted(other.get(), cluster)
              + "To use this machine anyway, run on it: sudo rm /etc/personal-containers/join.yml");
    }
  }

  private void awaitAdmission(ExistingCluster cluster, List<Target> joining) {
    List<Target> waiting = new ArrayList<>(joining);
    waiting.retainAll(active());
    waiting.forEach(target -> target.show("Joining"));
    long deadline = System.nanoTime() + JOIN_TIMEOUT.toNanos();
    while (!waiting.isEmpty()) {
      LockSupport.parkNanos(JOIN_POLL_INTERVAL.toNanos());
      boolean timedOut = System.nanoTime() > deadline;
      waiting.forEach(target -> target.attempt(_ -> checkAdmission(target, cluster, timedOut)));
      waiting.removeIf(target -> target.answered || target.error.isPresent());
    }
  }

  private void checkAdmission(Target target, ExistingCluster cluster, boolean timedOut) {
    if (target.host.hasJoined()) {
      target.answered = true;
      target.show("Joined; no admission is needed");
      return;
    }
    Optional<NodeList.PendingNode> pending = findPending(target, cluster.nodes().pending());
    NodeList.Cause cause = pending.map(NodeList.PendingNode::cause).orElse(null);
    boolean keyIsInvalid = cause == JOIN_KEY_EXPIRED || cause == JOIN_KEY_EXHAUSTED;
    // A request with the previous key stays in the list for a while.
    if (pending.isPresent() && !(keyIsInvalid && target.getsJoinFile)) {
      target.answered = true;
      target.show("Pending: " + pending.get().reason());
      if (keyIsInvalid || cause == NODE_KEY_REVOKED) {
        nextCommands.add(cluster.command("pcctl node admit " + target.facts().name()));
      }
    } else if (timedOut) {
      throw CliException.failed(
          """
          the node is installed, but has not joined
          Check that it can reach TCP port 7671 of the managers.
          For its log, run on it: sudo journalctl -u personal-containers-agent\
          """);
    }
  }

  private static Optional<NodeList.PendingNode> findPending(
      Target target, List<NodeList.PendingNode> pending) {
    return pending.stream().filter(node -> node.name().equals(target.facts().name())).findFirst();
  }

  private ExitCode report() {
    showProgress();
    for (Target target : targets) {
      target.error.ifPresentOrElse(
          error -> console.error(target.label + ": " + error.getMessage()), () -> warn(target));
    }
    boolean complete = active().size() == targets.size();
    List<String> next = complete && !settings.dryRun() ? withReboots(nextCommands) : List.of();
    if (settings.format() != OutputFormat.TABLE) {
      InstallReport report = new InstallReport(targets.stream().map(Target::result).toList(), next);
      new ResponseOutput<>(JsonCodec.of(InstallReport.class), report, List.of())
          .print(console.out(), settings.format());
    } else if (!next.isEmpty()) {
      print("\nNext, run:\n" + String.join("\n", next).indent(2).stripTrailing());
    }
    if (complete) {
      return ExitCode.SUCCESS;
    }
    if (!active().isEmpty()) {
      String failed =
          (targets.size() - active().size()) + " of " + targets.size() + " hosts failed";
      String retry = "\nFix the errors, then run the same command again.";
      if (!skipped) {
        console.error(failed + retry);
        return ExitCode.PARTLY_DONE;
      }
      console.error(
          failed
              + "; nothing was changed, because a failed host may already belong to a cluster"
              + retry
              + "\nTo install the other hosts now, add --new-cluster NAME or --context NAME.");
    }
    boolean unreachable =
        targets.stream()
            .flatMap(target -> target.error.stream())
            .allMatch(error -> error.code() == ExitCode.UNREACHABLE);
    return unreachable ? ExitCode.UNREACHABLE : ExitCode.FAILURE;
  }

  private void warn(Target target) {
    Stream.concat(target.facts().warnings().stream(), target.installWarnings.stream())
        .forEach(warning -> console.warn(target.label + ": " + warning));
    if (target.facts().hasUfw() && !target.isMember()) {
      console.warn(
          target.label
              + ": ufw is enabled and can block cluster traffic\n"
              + UfwRules.remedy(List.of()));
    }
  }

  private List<String> withReboots(List<String> commands) {
    Stream<String> reboots =
        targets.stream()
            .filter(target -> target.facts().needsReboot())
            .map(target -> target.host.loginCommand() + " -t sudo reboot  # enables memory limits");
    return Stream.concat(reboots, commands.stream()).toList();
  }

  private List<Target> active() {
    return targets.stream().filter(target -> target.error.isEmpty()).toList();
  }

  /** Uses platform threads, because reading from a process blocks the thread. */
  private void inParallel(Consumer<Target> step) {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      active().stream()
          .map(target -> CompletableFuture.runAsync(() -> target.attempt(step), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private synchronized void showProgress() {
    int width = targets.stream().mapToInt(target -> target.label.length()).max().orElse(0);
    display.showLines(
        targets.stream().map(target -> new Line(target.label, width, target.status)).toList());
  }

  private void print(String line) {
    if (settings.format() == OutputFormat.TABLE) {
      console.out().print(line + "\n");
      console.out().flush();
    }
  }

  @Override
  public void close() {
    targets.forEach(target -> target.host.close());
  }
}
