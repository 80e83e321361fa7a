package org.personalcontainers.cli.install;

import static org.personalcontainers.cli.install.PackageSource.PACKAGES;
import static org.personalcontainers.cli.install.PackageSource.REPOSITORY;
import static org.personalcontainers.cli.install.PackageSource.REPOSITORY_KEY;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.ssh.SshConnection;
import org.personalcontainers.cli.ssh.SshOptions;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.Subnet;

/** {@code pcctl node install}. */
public final class NodeInstallCommand {
  static final String DEFAULT_CLUSTER = "home";
  private static final String CLOUD_INIT = "--cloud-init";
  private static final String MANAGER = "--manager";
  private static final String NEW_CLUSTER = "--new-cluster";
  private static final String SUBNET = "--subnet";

  private NodeInstallCommand() {}

  public static CliCommand command() {
    return CliCommand.of("pcctl node install [USER@]HOST... | --cloud-init [OPTIONS]")
        .description(
            """
            Checks each machine over SSH, then installs the packages and join.yml. The user must be
            root or have sudo, and is added to the group pcctl. Running the command again changes
            nothing; it does not upgrade installed packages.

            If one of the hosts belongs to a cluster, the others join that cluster. Otherwise, they
            join the cluster of the local manager or the current context. If there is none, they
            are prepared for pcctl cluster bootstrap.

            A host that fails its check might belong to a cluster. So if no other host belongs to
            one, the command stops without changes. To continue, select the cluster with
            --new-cluster or --context.

            With --cloud-init, prints user-data that does the same on a machine's first boot. It
            contains a new join key, so use the same output for all machines.
            """)
        .examples(
            "pcctl node install pi@pi1 pi@pi2 pi@pi3",
            "pcctl node install pi@pi1 pi@pi4  # adds pi4 to the cluster of pi1",
            "pcctl node install root@203.0.113.7 -i ~/.ssh/server --packages ./debs",
            "pcctl node install --cloud-init --manager 192.168.1.11 > user-data")
        .optionalArguments("[USER@]HOST", "Machines to install, as you pass them to ssh")
        .option("DIR", "Upload the .deb files in this directory", PACKAGES)
        .option("URL", "Install from this apt repository", REPOSITORY)
        .option("FILE", "Public key of the repository (default: download it)", REPOSITORY_KEY)
        .option(
            "NAME",
            "Ignore the context and prepare a new cluster (default name: home)",
            NEW_CLUSTER)
        .option(
            "CIDR",
            "Network between the nodes of a new cluster (default: that of the default route)",
            SUBNET)
        .with(SshOptions::addTo)
        .flag("Print cloud-init user-data instead of using SSH", CLOUD_INIT)
        .repeatable(
            "HOST",
            "With --cloud-init: a node of the new cluster (default: only the machine itself)",
            MANAGER)
        .flag("Copy a join key found on one host without asking", "-y", CliOptions.YES)
        .add(CliOptions.dryRun(), OutputFormat.option(), EndpointResolver.option())
        .runs(NodeInstallCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    List<String> hosts = List.of(cli.arguments(0));
    if (hosts.isEmpty() != cli.isSet(CLOUD_INIT)) {
      throw CliException.invalidInput(
          "specify either hosts or --cloud-init\nFor example: pcctl node install pi@pi1 pi@pi2 pi@pi3");
    }
    rejectWith(cli, PACKAGES, REPOSITORY, REPOSITORY_KEY);
    rejectWith(cli, NEW_CLUSTER, "--context");
    rejectWith(
        cli,
        CLOUD_INIT,
        PACKAGES,
        SshOptions.PORT,
        SshOptions.IDENTITY,
        SshOptions.SSH_OPTION,
        SshOptions.PASSWORD_STDIN);
    if (!hosts.isEmpty() && cli.isSet(MANAGER)) {
      throw CliException.invalidInput(MANAGER + " requires " + CLOUD_INIT);
    }
    Optional<ApiClient> client =
        cli.isSet(NEW_CLUSTER) || cli.isSet(MANAGER)
            ? Optional.empty()
            : new EndpointResolver(cli.console()).findManager(cli.args());
    try {
      if (hosts.isEmpty()) {
        return printUserData(cli, findCluster(client));
      }
      try (SshInstallation installation =
          new SshInstallation(settings(hosts, cli), cli.console())) {
        return installation.run(() -> findCluster(client));
      }
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(e.problem() + "\n" + e.remedy());
    } finally {
      client.ifPresent(ApiClient::close);
    }
  }

  private static void rejectWith(Invocation cli, String option, String... others) {
    for (String other : others) {
      if (cli.isSet(option) && cli.isSet(other)) {
        throw CliException.invalidInput(
            "conflicting options: " + option + " and " + other + " cannot be used together");
      }
    }
  }

  private static Optional<ExistingCluster> findCluster(Optional<ApiClient> client) {
    try {
      return client.flatMap(api ->
          api.find(ClusterApi.GET_CLUSTER.call())
              .map(info -> new ExistingCluster.ThroughApi(info.cluster(), api)));
    } catch (CliException e) {
      throw e.withHint("To prepare a new cluster instead, add " + NEW_CLUSTER + " NAME");
    }
  }

  private static SshInstallation.Settings settings(List<String> hosts, Invocation cli) {
    List<String> ssh = SshOptions.of(cli);
    return new SshInstallation.Settings(
        hosts.stream().distinct().toList(),
        host -> new SshConnection(host, ssh),
        cli.isSet(SshOptions.PASSWORD_STDIN) ? cli.console().readLine() : Optional.empty(),
        PackageSource.of(cli, cli.console().environment()),
        option(cli, SUBNET, Subnet::parse),
        option(cli, NEW_CLUSTER, ClusterName::new),
        cli.isSet(NEW_CLUSTER) || cli.isSet("--context"),
        cli.isDryRun(),
        question -> cli.confirm(question),
        cli.format());
  }

  private static ExitCode printUserData(Invocation cli, Optional<ExistingCluster> cluster) {
    PackageSource.Repository repository =
        PackageSource.repository(cli, cli.console().environment())
            .orElseThrow(() ->
                CliException.invalidInput(
                    "--cloud-init needs an apt repository, and this build of pcctl has no"
                        + " default\nPass --repository URL, or install over SSH."));
    Optional<Subnet> subnet = option(cli, SUBNET, Subnet::parse);
    List<AgentAddress> managers = values(cli, MANAGER).map(AgentAddress::parse).toList();
    ClusterName name =
        cluster
            .map(ExistingCluster::name)
            .or(() -> option(cli, NEW_CLUSTER, ClusterName::new))
            .orElse(new ClusterName(DEFAULT_CLUSTER));
    boolean dryRun = cli.isDryRun();
    String joinFile =
        dryRun
            ? "# This is a dry run. No join key was created."
            : cluster
                .map(existing -> existing.createJoinFile(Optional.empty()))
                .orElseGet(() ->
                    InstallFiles.joinFile(
                        name,
                        InstallFiles.newKey().reveal(),
                        managers.isEmpty() ? List.of(InstallFiles.THIS_NODE) : managers));
    String userData = InstallFiles.userData(joinFile, repository, subnet);
    if (cli.printsTables()) {
      cli.out().print(userData);
    } else {
      new KeyValueOutput(new LinkedHashMap<>(Map.of("userData", userData)))
          .print(cli.out(), cli.format());
    }
    cli.out().flush();
    if (!dryRun) {
      cli.err().print(nextStep(name, cluster.isPresent(), managers));
    }
    return ExitCode.SUCCESS;
  }

  private static String nextStep(ClusterName name, boolean exists, List<AgentAddress> managers) {
    if (exists) {
      return """
      Machines that boot with this user-data within 24 hours join cluster %s automatically.
      For a later machine, run: pcctl node admit NODE
      """
          .formatted(name);
    }
    return """
    This user-data is for the new cluster %s%s.
    When cloud-init has finished on all machines, run on %s: sudo pcctl cluster bootstrap
    """
        .formatted(
            name,
            managers.isEmpty() ? ", with one node. For more nodes, list each with " + MANAGER : "",
            managers.isEmpty() ? "the node" : managers.getFirst().host());
  }

  private static <T> Optional<T> option(Invocation cli, String name, Function<String, T> parser) {
    return cli.option(name).map(parser);
  }

  private static Stream<String> values(Invocation cli, String name) {
    return Stream.of(cli.option(name, new String[0]));
  }
}
