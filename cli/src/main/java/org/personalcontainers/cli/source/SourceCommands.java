package org.personalcontainers.cli.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.user.UserOptions;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.SourceApi;
import org.personalcontainers.core.api.workload.SourceList;
import org.personalcontainers.core.compose.SharedResource;
import org.personalcontainers.core.value.GitUrl;
import org.personalcontainers.core.value.SourceName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.disk.IoErrorText;

/** The {@code pcctl source} command group. */
public final class SourceCommands {
  private static final String BRANCH = "--branch";
  private static final String PATH = "--path";
  private static final String USERNAME = "--username";
  private static final String CA_FILE = "--ca-file";
  private static final String ALLOW = "--allow";
  private static final String ADMIN = "--admin";
  private static final String FORCE = "--force";
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private SourceCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("add", "Follow a Git repository", SourceCommands::addCommand)
        .add("ls", "List sources and their stacks", SourceCommands::listCommand)
        .add("sync", "Poll a repository now", SourceCommands::syncCommand)
        .add("attach", "Let a source deploy over an existing stack", SourceCommands::attachCommand)
        .add("detach", "Manage a stack by hand again", SourceCommands::detachCommand)
        .add("rm", "Stop following a repository", SourceCommands::removeCommand);
  }

  private static CliCommand addCommand() {
    return CliCommand.api("pcctl source add NAME URL [OPTIONS]")
        .description(
            """
            Each directory with a compose file is a stack. The cluster polls every minute, and deploys the stacks that have changed. It builds nothing and removes nothing.
            For SSH, the command prints a key to add to the repository. With --username, the password or token is read from a prompt or from standard input.
            Run it again to replace all settings. With the same URL, the source keeps its login and its CA.
            """)
        .examples(
            "pcctl source add home git@github.com:anna/stacks.git",
            "pcctl source add home https://git.example.org/anna/stacks -u anna")
        .argument("NAME", "Source name")
        .argument("URL", "HTTPS or SSH address of the repository")
        .option("NAME", "Branch (default: that of the repository)", BRANCH)
        .option("DIRECTORY", "Directory that contains the stacks (default: the root)", PATH)
        .option("NAME", "User for HTTPS", "-u", USERNAME)
        .option("FILE", "Certificate of a private CA, for HTTPS", CA_FILE)
        .repeatable(
            "KIND=NAME",
            "Let the stacks use a secret, network, share, writable-share, registry or forward-auth address",
            ALLOW)
        .flag("Allow every setting; anyone who can push then has root on the nodes", ADMIN)
        .add(CliOptions.dryRun(), CliOptions.noWait())
        .runs(SourceCommands::add);
  }

  private static ExitCode add(Invocation cli) {
    var settings =
        new SourceList.Settings(
            CliOptions.parse(cli.argument(1), GitUrl::new),
            cli.option(BRANCH),
            cli.option(PATH),
            cli.isSet(ADMIN),
            Stream.of(cli.option(ALLOW, new String[0])).map(SourceCommands::resource).toList());
    SourceName name = name(cli);
    boolean hadKey = find(name, cli).flatMap(SourceList.Source::publicKey).isPresent();
    var request =
        new SourceList.SetRequest(
            settings,
            cli.option(USERNAME).map(user -> login(user, cli.console())),
            cli.option(CA_FILE).map(SourceCommands::readFile));
    SourceList.Source source =
        cli.sendOrPreview(SourceApi.SET_SOURCE.call(request).with(ApiParameters.SOURCE, name));
    if (source.publicKey().isPresent() && !hadKey) {
      return cli.print(
          source,
          TextTable.ofRow(
              "Source " + name + " added. Give this deploy key read access to the repository:"),
          TextTable.ofRow(source.publicKey().get()),
          TextTable.ofRow("Then run: pcctl source sync " + name));
    }
    return awaitPoll(source, cli);
  }

  private static SharedResource resource(String text) {
    List<SharedResource.Kind> kinds = List.of(SharedResource.Kind.values());
    return kinds.stream()
        .filter(kind -> text.startsWith(kind.label() + "="))
        .findFirst()
        .map(kind -> kind.named(text.split("=", 2)[1]))
        .orElseThrow(() ->
            CliException.invalidInput(
                    "invalid value for %s: \"%s\": expected KIND=NAME".formatted(ALLOW, text))
                .withHint(
                    "the kinds are "
                        + kinds.stream()
                            .map(SharedResource.Kind::label)
                            .collect(Collectors.joining(", "))));
  }

  private static SourceList.Login login(String user, CliConsole console) {
    return new SourceList.Login(
        user,
        PasswordPrompt.isInteractive(console)
            ? PasswordPrompt.read("Password or token of " + user + ": ", console)
            : PasswordPrompt.readStdin(console));
  }

  private static String readFile(String file) {
    try {
      return Files.readString(Path.of(file));
    } catch (IOException e) {
      throw CliException.invalidInput("cannot read " + file + ": " + IoErrorText.of(e));
    }
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl source ls [--output FORMAT]")
        .examples("pcctl source ls", "pcctl source ls --output json")
        .runs(SourceCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    SourceList list = cli.send(SourceApi.LIST_SOURCES);
    ExitCode result = cli.print(list, SourceTables.of(list.sources()));
    list.sources().forEach(source -> SourceTables.problems(source).forEach(cli::warn));
    return result;
  }

  private static CliCommand syncCommand() {
    return CliCommand.api("pcctl source sync NAME [OPTIONS]")
        .description(
            "Waits until the changed stacks have passed their health checks. Fails if a stack has a problem.")
        .examples("pcctl source sync home", "pcctl source sync home --force")
        .argument("NAME", "Source name")
        .flag(
            "Accept a rewritten branch, and deploy stacks again that were rolled back or restored",
            FORCE)
        .add(CliOptions.dryRun(), CliOptions.noWait())
        .runs(cli ->
            awaitPoll(
                cli.sendOrPreview(
                    SourceApi.SYNC_SOURCE
                        .call(new SourceList.SyncRequest(cli.isSet(FORCE)))
                        .with(ApiParameters.SOURCE, name(cli))),
                cli));
  }

  private static CliCommand attachCommand() {
    return CliCommand.api("pcctl source attach NAME STACK [OPTIONS]")
        .description(
            "The repository's files replace those of the stack, and its data is kept. To compare them first, run pcctl stack diff in a clone.")
        .examples("pcctl source attach home blog")
        .argument("NAME", "Source name")
        .argument("STACK", "Stack name")
        .add(CliOptions.dryRun(), CliOptions.noWait())
        .runs(cli -> awaitPoll(sendForStack(SourceApi.ATTACH_STACK, cli), cli));
  }

  private static CliCommand detachCommand() {
    return CliCommand.api("pcctl source detach NAME STACK [OPTIONS]")
        .description(
            "The stack keeps running and belongs to the admins. The source ignores its directory.")
        .examples("pcctl source detach home blog")
        .argument("NAME", "Source name")
        .argument("STACK", "Stack name")
        .add(CliOptions.dryRun())
        .runs(SourceCommands::detach);
  }

  private static ExitCode detach(Invocation cli) {
    sendForStack(SourceApi.DETACH_STACK, cli);
    return cli.printMessage(
        "stack",
        cli.argument(1),
        "Stack " + cli.argument(1) + (cli.isDryRun() ? " would be detached." : " detached."));
  }

  private static SourceList.Source sendForStack(
      ApiEndpoint<NoBody, SourceList.Source> endpoint, Invocation cli) {
    return cli.sendOrPreview(
        endpoint
            .with(ApiParameters.SOURCE, name(cli))
            .with(ApiParameters.STACK, CliOptions.parse(cli.argument(1), StackName::new)));
  }

  private static CliCommand removeCommand() {
    return CliCommand.api("pcctl source rm NAME [OPTIONS]")
        .description(
            "Its stacks keep running and belong to the admins. Its key or password is deleted.")
        .examples("pcctl source rm home")
        .argument("NAME", "Source name")
        .add(CliOptions.yes(), CliOptions.dryRun())
        .runs(cli ->
            UserOptions.remove(
                "Source",
                cli.argument(0),
                SourceApi.REMOVE_SOURCE.with(ApiParameters.SOURCE, name(cli)),
                cli));
  }

  private static ExitCode awaitPoll(SourceList.Source requested, Invocation cli) {
    SourceName name = requested.name();
    if (cli.isDryRun() || cli.isSet(CliOptions.NO_WAIT)) {
      return cli.printMessage(
          "source",
          name.value(),
          "Source "
              + name
              + (cli.isDryRun() ? " would poll " : " polls ")
              + requested.settings().url()
              + ".");
    }
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    Set<String> announced = new HashSet<>();
    SourceList.Source source = requested;
    while (source.syncing() || !unfinished(source).isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw CliException.failed("source " + name + " has not finished; the cluster continues")
            .withHint("to see its state, run: pcctl source ls");
      }
      unfinished(source).stream()
          .filter(stack -> announced.add(stack) && cli.printsTables())
          .forEach(stack -> cli.out().println("Deploying " + stack + "."));
      LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
      source =
          find(name, cli).orElseThrow(() -> CliException.failed("source " + name + " was removed"));
    }
    cli.print(source, SourceTables.of(List.of(source)));
    List<String> problems = SourceTables.problems(source);
    problems.forEach(cli::warn);
    return problems.isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILURE;
  }

  private static List<String> unfinished(SourceList.Source source) {
    return source.status().stacks().entrySet().stream()
        .filter(it ->
            it.getValue().state() == SourceList.State.DEPLOYING
                || (it.getValue().state() == SourceList.State.WAITING
                    && source.status().problem().isEmpty()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Optional<SourceList.Source> find(SourceName name, Invocation cli) {
    return cli.send(SourceApi.LIST_SOURCES).sources().stream()
        .filter(it -> it.name().equals(name))
        .findFirst();
  }

  private static SourceName name(Invocation cli) {
    return CliOptions.parse(cli.argument(0), SourceName::new);
  }
}
