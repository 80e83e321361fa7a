package org.personalcontainers.cli.install;

import static org.personalcontainers.cli.command.CliOptions.flag;
import static org.personalcontainers.cli.command.CliOptions.repeatable;
import static org.personalcontainers.cli.command.CliOptions.value;
import static org.personalcontainers.cli.install.PackageSource.PACKAGES;
import static org.personalcontainers.cli.install.PackageSource.REPOSITORY;
import static org.personalcontainers.cli.install.PackageSource.REPOSITORY_KEY;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.spec.AgentAddress;
import org.personalcontainers.core.spec.ClusterName;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.Subnet;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node install}. */
public final class NodeInstallCommand implements CliCommand {
  static final String PASSWORD_STDIN = "--sudo-password-stdin";
  static final String DEFAULT_CLUSTER = "home";

  private static final String CLOUD_INIT = "--cloud-init";
  private static final String MANAGER = "--manager";
  private static final String NEW_CLUSTER = "--new-cluster";
  private static final String SUBNET = "--subnet";
  private static final String PORT = "--port";
  private static final String IDENTITY = "--identity";
  private static final String SSH_OPTION = "--ssh-option";

  private static final List<String> DESCRIPTION =
      List.of(
          "Checks each machine over SSH, then installs the packages and join.yml. The user must be"
              + " root or have sudo, and is added to the group pcctl. Running the command again"
              + " changes nothing; it does not upgrade installed packages.",
          "",
          "If one of the hosts belongs to a cluster, the others join that cluster. Otherwise, they"
              + " join the cluster of the local manager or the current context. If there is none,"
              + " they are prepared for pcctl cluster bootstrap. If a host fails its check and no other host belongs to a cluster, nothing is changed unless you pass --new-cluster or --context.",
          "",
          "With --cloud-init, prints user-data that does the same on a machine's first boot. It"
              + " contains a new join key, so use the same output for all machines.");

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl node install [USER@]HOST... | --cloud-init [OPTIONS]",
            DESCRIPTION,
            List.of(
                "pcctl node install pi@pi1 pi@pi2 pi@pi3",
                "pcctl node install pi@pi1 pi@pi4  # adds pi4 to the cluster of pi1",
                "pcctl node install root@203.0.113.7 -i ~/.ssh/server --packages ./debs",
                "pcctl node install --cloud-init --manager 192.168.1.11 > user-data"))
        .addPositional(
            CliOptions.positionals(0, "[USER@]HOST", "Machines to install, as you pass them to ssh")
                .toBuilder()
                .arity("0..*")
                .required(false)
                .build())
        .addOption(value("DIR", "Upload the .deb files in this directory", PACKAGES))
        .addOption(value("URL", "Install from this apt repository", REPOSITORY))
        .addOption(
            value("FILE", "Public key of the repository (default: download it)", REPOSITORY_KEY))
        .addOption(
            value(
                "NAME",
                "Ignore the context and prepare a new cluster (default name: home)",
                NEW_CLUSTER))
        .addOption(
            value(
                "CIDR",
                "Network between the nodes of a new cluster (default: that of the default route)",
                SUBNET))
        .addOption(value("PORT", "SSH port", "-p", PORT))
        .addOption(value("FILE", "SSH private key", "-i", IDENTITY))
        .addOption(repeatable("KEY=VALUE", "Option for ssh, such as ProxyJump=HOST", SSH_OPTION))
        .addOption(flag("Read one sudo password for all hosts from standard input", PASSWORD_STDIN))
        .addOption(flag("Print cloud-init user-data instead of using SSH", CLOUD_INIT))
        .addOption(
            repeatable(
                "HOST",
                "With --cloud-init: a node of the new cluster (default: only the machine itself)",
                MANAGER))
        .addOption(flag("Copy a join key found on one host without asking", "-y", CliOptions.YES))
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    List<String> hosts = List.of(args.matchedPositionalValue(0, new String[0]));
    if (hosts.isEmpty() != args.hasMatchedOption(CLOUD_INIT)) {
      throw CliException.invalidInput(
          "specify either hosts or --cloud-init\nFor example: pcctl node install pi@pi1 pi@pi2 pi@pi3");
    }
    rejectWith(args, PACKAGES, REPOSITORY, REPOSITORY_KEY);
    rejectWith(args, NEW_CLUSTER, "--context");
    rejectWith(args, CLOUD_INIT, PACKAGES, PORT, IDENTITY, SSH_OPTION, PASSWORD_STDIN);
    if (!hosts.isEmpty() && args.hasMatchedOption(MANAGER)) {
      throw CliException.invalidInput(MANAGER + " requires " + CLOUD_INIT);
    }
    Optional<ApiClient> client =
        args.hasMatchedOption(NEW_CLUSTER) || args.hasMatchedOption(MANAGER)
            ? Optional.empty()
            : new EndpointResolver(console).findManager(args);
    try {
      if (hosts.isEmpty()) {
        return printUserData(args, findCluster(client), console);
      }
      try (SshInstallation installation =
          new SshInstallation(settings(hosts, args, console), console)) {
        return installation.run(() -> findCluster(client));
      }
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(e.problem() + "\n" + e.remedy());
    } finally {
      client.ifPresent(ApiClient::close);
    }
  }

  private static void rejectWith(ParseResult args, String option, String... others) {
    for (String other : others) {
      if (args.hasMatchedOption(option) && args.hasMatchedOption(other)) {
        throw CliException.invalidInput(
            "conflicting options: " + option + " and " + other + " cannot be used together");
      }
    }
  }

  private static Optional<ExistingCluster> findCluster(Optional<ApiClient> client) {
    try {
      return client.flatMap(
          api ->
              api.find(ApiEndpoints.GET_CLUSTER.call())
                  .map(info -> new ExistingCluster.ThroughApi(info.cluster(), api)));
    } catch (CliException e) {
      throw e.withHint("To prepare a new cluster instead, add " + NEW_CLUSTER + " NAME");
    }
  }

  private static SshInstallation.Settings settings(
      List<String> hosts, ParseResult args, CliConsole console) {
    List<String> ssh = new ArrayList<>();
    option(args, PORT, port -> List.of("-p", port)).ifPresent(ssh::addAll);
    option(args, IDENTITY, file -> List.of("-i", file)).ifPresent(ssh::addAll);
    values(args, SSH_OPTION).forEach(option -> ssh.addAll(List.of("-o", option)));
    if (!console.isTerminal()) {
      ssh.add(SshConnection.NO_PROMPTS);
    }
    return new SshInstallation.Settings(
        hosts.stream().distinct().toList(),
        host -> new SshConnection(host, ssh),
        args.hasMatchedOption(PASSWORD_STDIN) ? console.readLine() : Optional.empty(),
        PackageSource.of(args, console.environment()),
        option(args, SUBNET, Subnet::parse),
        option(args, NEW_CLUSTER, ClusterName::new),
        args.hasMatchedOption(NEW_CLUSTER) || args.hasMatchedOption("--context"),
        args.hasMatchedOption(CliOptions.DRY_RUN),
        question ->
            ConfirmationPrompt.confirm(question, args, console) == ConfirmationPrompt.Choice.YES,
        OutputFormat.of(args));
  }

  private static ExitCode printUserData(
      ParseResult args, Optional<ExistingCluster> cluster, CliConsole console) {
    PackageSource.Repository repository =
        PackageSource.repository(args, console.environment())
            .orElseThrow(
                () ->
                    CliException.invalidInput(
                        "--cloud-init needs an apt repository, and this build of pcctl has no"
                            + " default\nPass --repository URL, or install over SSH."));
    Optional<Subnet> subnet = option(args, SUBNET, Subnet::parse);
    List<AgentAddress> managers = values(args, MANAGER).map(AgentAddress::parse).toList();
    ClusterName name =
        cluster
            .map(ExistingCluster::name)
            .or(() -> option(args, NEW_CLUSTER, ClusterName::new))
            .orElse(new ClusterName(DEFAULT_CLUSTER));
    boolean dryRun = args.hasMatchedOption(CliOptions.DRY_RUN);
    String joinFile =
        dryRun
            ? "# This is a dry run. No join key was created."
            : cluster
                .map(existing -> existing.createJoinFile(Optional.empty()))
                .orElseGet(
                    () ->
                        InstallFiles.joinFile(
                            name,
                            InstallFiles.newKey().reveal(),
                            managers.isEmpty() ? List.of(InstallFiles.THIS_NODE) : managers));
    String userData = InstallFiles.userData(joinFile, repository, subnet);
    if (OutputFormat.of(args) == OutputFormat.TABLE) {
      console.out().print(userData);
    } else {
      new KeyValueOutput(new LinkedHashMap<>(Map.of("userData", userData)))
          .print(console.out(), OutputFormat.of(args));
    }
    console.out().flush();
    if (!dryRun) {
      console.err().print(nextStep(name, cluster.isPresent(), managers));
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

  private static <T> Optional<T> option(ParseResult args, String name, Function<String, T> parser) {
    return Optional.<String>ofNullable(args.matchedOptionValue(name, null)).map(parser);
  }

  private static Stream<String> values(ParseResult args, String name) {
    return Stream.of(args.matchedOptionValue(name, new String[0]));
  }
}
