package org.personalcontainers.cli.share;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.storage.ShareList;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.ShareUrl;

/** The {@code pcctl share} command group. */
public final class ShareCommands {
  private static final String USERNAME = "--username";
  private static final String OPTIONS = "--options";
  private static final Duration MOUNT_TIMEOUT = Duration.ofMinutes(2);

  private ShareCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("add", "Mount an NFS or SMB share on every node", ShareCommands::addCommand)
        .add("ls", "List shares", ShareCommands::listCommand)
        .add("rm", "Unmount a share", ShareCommands::removeCommand);
  }

  private static CliCommand addCommand() {
    return CliCommand.change("pcctl share add NAME URL [OPTIONS]")
        .description(
            """
            Services and backups use the share at /mnt/shares/NAME. The cluster neither replicates
            it nor backs it up. With --username, the password is read from a prompt or from standard
            input, and stored as a secret. Run it again to replace all settings of a share; this
            restarts its services.
            """)
        .examples(
            "pcctl share add media nfs://192.168.1.20/volume1/media",
            "pcctl share add photos smb://192.168.1.20/photos --username anna")
        .argument("NAME", "Share name")
        .argument("URL", "nfs://SERVER/PATH or smb://SERVER/SHARE")
        .option("NAME", "SMB user (default: guest)", "-u", USERNAME)
        .option("LIST", "Mount options, such as ro or uid=33,gid=33", OPTIONS)
        .runs(ShareCommands::add);
  }

  private static ExitCode add(Invocation cli) {
    ShareName name = CliOptions.parse(cli.argument(0), ShareName::new);
    ShareUrl url = CliOptions.parse(cli.argument(1), ShareUrl::new);
    Optional<String> user = cli.option(USERNAME);
    var settings =
        new ShareList.Settings(
            url, user, user.map(it -> readPassword(it, cli.console())), cli.option(OPTIONS));
    ExitCode result =
        new SpecChangeFlow(cli)
            .execute(StorageApi.SET_SHARE.call(settings).with(ApiParameters.SHARE, name));
    if (result == ExitCode.SUCCESS && !cli.isDryRun() && !cli.isSet(CliOptions.NO_WAIT)) {
      awaitMounts(name, cli);
    }
    return result;
  }

  private static SharePassword readPassword(String user, CliConsole console) {
    return new SharePassword(
        PasswordPrompt.isInteractive(console)
            ? PasswordPrompt.read("Password of " + user + ": ", console)
            : PasswordPrompt.readStdin(console));
  }

  /** The steps do not wait for the server, so a wrong path or password shows only here. */
  private static void awaitMounts(ShareName name, Invocation cli) {
    long deadline = System.nanoTime() + MOUNT_TIMEOUT.toNanos();
    SortedMap<NodeName, ShareStatus> nodes;
    do {
      LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
      nodes =
          cli.send(StorageApi.LIST_SHARES).shares().stream()
              .filter(share -> share.name().equals(name))
              .findFirst()
              .map(ShareList.Share::nodes)
              .orElseGet(TreeMap::new);
    } while (System.nanoTime() - deadline < 0
        && nodes.values().stream().anyMatch(it -> it.state() == ShareStatus.State.MOUNTING));
    if (!nodes.values().stream().allMatch(ShareStatus::isMounted)) {
      throw CliException.failed(
              "share " + name + " was saved, but is not mounted on all nodes\n" + status(nodes))
          .withHint(
              "the nodes keep trying; check the NAS, or run this command again with other settings");
    }
    if (cli.printsTables()) {
      cli.out().print(status(nodes) + " at " + name.path() + ".\n");
    }
  }

  private static String status(SortedMap<NodeName, ShareStatus> nodes) {
    long mounted = nodes.values().stream().filter(ShareStatus::isMounted).count();
    return "Mounted on %d/%d nodes".formatted(mounted, nodes.size())
        + nodes.entrySet().stream()
            .filter(node -> !node.getValue().isMounted())
            .limit(3)
            .map(node -> "; " + node.getKey() + ": " + node.getValue().describe())
            .collect(Collectors.joining());
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl share ls [--output FORMAT]")
        .examples("pcctl share ls", "pcctl share ls --output json")
        .runs(ShareCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    ShareList response = cli.send(StorageApi.LIST_SHARES);
    var rows = TextTable.builder("NAME", "URL", "PATH", "USED BY", "STATUS");
    for (ShareList.Share share : response.shares()) {
      StringJoiner users = new StringJoiner(", ").setEmptyValue("-");
      share.stacks().forEach(stack -> users.add(stack.value()));
      if (share.backups()) {
        users.add("(backups)");
      }
      rows.add(
          share.name().value(),
          share.config().url().value(),
          share.path().value(),
          users.toString(),
          status(share.nodes()));
    }
    return cli.print(response, rows.build());
  }

  private static CliCommand removeCommand() {
    return CliCommand.change("pcctl share rm NAME [OPTIONS]")
        .description("The files on the NAS and the secret with the password are kept.")
        .examples("pcctl share rm media", "pcctl share rm media --dry-run")
        .argument("NAME", "Share name")
        .runs(ShareCommands::remove);
  }

  private static ExitCode remove(Invocation cli) {
    ShareName name = CliOptions.parse(cli.argument(0), ShareName::new);
    return new SpecChangeFlow(cli).execute(StorageApi.REMOVE_SHARE.with(ApiParameters.SHARE, name));
  }
}
