package org.personalcontainers.cli.app;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.exec.ExecCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.stack.InspectionCommands;
import org.personalcontainers.cli.stack.LifecycleCommands;
import org.personalcontainers.cli.stack.LogOptions;
import org.personalcontainers.cli.stack.LogViewer;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.cli.stack.StackKind;
import org.personalcontainers.cli.stack.StackTables;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.value.StackName;

/** The {@code pcctl app} command group. */
public final class AppCommands {

  private AppCommands() {}

  /** Returns true if the stack was created with {@code pcctl app deploy}. */
  public static boolean isApp(StackList.Stack stack) {
    return StackTables.isApp(stack);
  }

  public static CommandGroup group() {
    var inspection = new InspectionCommands(StackKind.APP);
    var lifecycle = new LifecycleCommands(StackKind.APP);
    return new CommandGroup()
        .add("deploy", "Deploy an image and serve it on a domain", AppCommands::deployCommand)
        .add("ls", "List apps", AppCommands::listCommand)
        .add("ps", "List the services and tasks of an app", inspection::psCommand)
        .add("show", "Show the compose file, settings and URLs of an app", inspection::showCommand)
        .add("history", "List the revisions of an app", inspection::historyCommand)
        .add("logs", "Show the logs of an app from all nodes", AppCommands::logsCommand)
        .add(
            "exec",
            "Run a command in a container of an app, on any node",
            ExecCommand.forApps()::command)
        .add("update", "Change the image or settings of an app", AppCommands::updateCommand)
        .add("scale", "Set the number of containers of an app", lifecycle::scaleCommand)
        .add("restart", "Restart the containers of an app", lifecycle::restartCommand)
        .add("start", "Start a stopped app", lifecycle::startCommand)
        .add("stop", "Stop an app and keep its configuration", lifecycle::stopCommand)
        .add("rollback", "Roll back an app to an earlier revision", lifecycle::rollbackCommand)
        .add("rm", "Remove an app", AppCommands::removeCommand);
  }

  private static CliCommand deployCommand() {
    return CliCommand.change("pcctl app deploy IMAGE --domain NAME [OPTIONS]")
        .description(
            """
            Generates a compose file from the options and deploys it as a stack; --show prints the
            file. The pcctl stack commands also work on apps. HTTPS requires the built-in core
            stack (pcctl stack deploy core).

            By default, the app has one replica and listens on port 80. A failed deployment is
            rolled back.

            Deploying again replaces the whole app, and asks before it resets omitted options. To
            change only some options, use pcctl app update.

            Values from --env-file are stored encrypted and are never displayed. The password for
            --auth is read from a prompt or standard input, never from an argument. Only its bcrypt
            hash leaves this machine.
            """)
        .examples(
            "pcctl app deploy nginx --domain blog.example.org",
            "pcctl app deploy grafana/grafana --port 3000 --domain stats.example.org",
            "pcctl app deploy redis --internal --volume data:/data",
            "pcctl app deploy nginx --internal --domain wiki.example.org",
            "pcctl app deploy nginx --domain shop.example.org --name shop",
            "pcctl app deploy nginx --domain blog.example.org -e TZ=UTC --memory 128M",
            "pcctl app deploy nginx --domain blog.example.org --auth me",
            "pcctl app deploy nginx --domain blog.example.org --auth cluster",
            "pcctl app deploy nginx --domain blog.example.org --show")
        .with(AppOptions::addDeployOptions)
        .add(CliOptions.noBackup())
        .argument("IMAGE", "Image to run, such as nginx:1.29")
        .runs(AppCommands::deploy);
  }

  private static ExitCode deploy(Invocation cli) {
    AppArguments arguments = new AppArguments(cli);
    String image = cli.argument(0);
    StackName name = arguments.name(image);
    if (arguments.isSet(AppOptions.SHOW)) {
      return arguments.show(() -> arguments.toChange(Optional.of(image), List::of).create(name));
    }
    AppChange change =
        arguments.toChange(
            Optional.of(image),
            () -> arguments.fetchSource(name).app(name).map(AppSpec::logins).orElse(List.of()));
    var call =
        WorkloadApi.DEPLOY_APP
            .call(change)
            .with(ApiParameters.OVERWRITE, arguments.isSet(AppOptions.NAME));
    return StackChangeFlow.deployApp(name, call, cli);
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl app ls [--output FORMAT]")
        .description("Lists the stacks that were created with pcctl app deploy.")
        .examples("pcctl app ls", "pcctl app ls --output json")
        .runs(AppCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    StackList all = cli.send(WorkloadApi.LIST_STACKS);
    StackList apps = all.filter(StackTables::isApp);
    return cli.print(apps, listTable(apps));
  }

  private static TextTable listTable(StackList apps) {
    var rows = TextTable.builder("NAME", "STATUS", "REPLICAS", "IMAGE", "URL", "MESSAGE");
    for (StackList.Stack app : apps.stacks()) {
      Optional<StackList.Service> service = app.services().stream().findFirst();
      rows.add(
          app.name().value(),
          StackTables.status(apps, app),
          service.map(found -> found.running() + "/" + found.desired()).orElse(""),
          service.map(found -> StackTables.shortImage(found.image())).orElse(""),
          String.join(", ", Stream.concat(app.urls().stream(), app.ports().stream()).toList()),
          StackTables.message(note(app), apps, app));
    }
    return rows.build();
  }

  private static String note(StackList.Stack app) {
    return app.services().stream()
        .map(StackList.Service::note)
        .filter(note -> !note.isEmpty())
        .findFirst()
        .orElse(app.note());
  }

  private static CliCommand logsCommand() {
    return CliCommand.api("pcctl app logs APP [-f] [OPTIONS]")
        .description("Works like pcctl stack logs.")
        .examples("pcctl app logs podinfo", "pcctl app logs podinfo -f --tail 20")
        .argument("APP", "App name")
        .with(LogOptions::addTo)
        .runs(cli -> LogViewer.show(StackChangeFlow.stackName(cli), "", cli));
  }

  private static CliCommand updateCommand() {
    return CliCommand.change("pcctl app update APP [IMAGE|:TAG|@DIGEST] [OPTIONS]")
        .description(
            """
            Changes only what you name. All other settings are kept, including secret values. If
            the update fails, it is rolled back and the reason is shown.

            With only APP, deploys the newest digest of its tag, or the newest version that its
            --auto-update policy accepts.

            --domain, --env, --volume and --auth add a value or replace the one with the same name
            or target. To remove a value, use the option that ends in -rm. To remove --route or
            --health, pass an empty value.
            """)
        .examples(
            "pcctl app update podinfo",
            "pcctl app update podinfo :6.9.3",
            "pcctl app update podinfo --auto-update patch",
            "pcctl app update podinfo --replicas 2 --memory 256M",
            "pcctl app update podinfo -e LOG_LEVEL=debug --env-rm DEBUG",
            "pcctl app update podinfo --domain new.example.org --domain-rm old.example.org",
            "pcctl app update podinfo stefanprodan/podinfo:6.9.3 --dry-run")
        .with(AppOptions::addUpdateOptions)
        .add(CliOptions.noBackup())
        .argument("APP", "App name")
        .optionalArgument("IMAGE", "Full image reference, or only a new :TAG or @DIGEST")
        .runs(AppCommands::update);
  }

  private static ExitCode update(Invocation cli) {
    StackName name = StackChangeFlow.stackName(cli);
    AppArguments arguments = new AppArguments(cli);
    AppSpec current = AppArguments.valid(() -> arguments.fetchSource(name).requireApp(name));
    if (!cli.hasArgument(1) && !AppOptions.hasUpdateOption(cli)) {
      return StackChangeFlow.runNamed(
          cli, StackChangeFlow.Goal.RUNNING, WorkloadApi.UPDATE_STACK_IMAGES);
    }
    AppChange change = arguments.toChange(cli.findArgument(1), current::logins);
    return arguments.isSet(AppOptions.SHOW)
        ? arguments.show(() -> change.applyTo(current))
        : StackChangeFlow.deployApp(name, WorkloadApi.UPDATE_APP.call(change), cli);
  }

  private static CliCommand removeCommand() {
    return CliCommand.change("pcctl app rm APP [OPTIONS]")
        .description("Works like pcctl stack rm. Data on the cluster volume is kept.")
        .examples("pcctl app rm podinfo", "pcctl app rm podinfo --yes")
        .argument("APP", "App name")
        .runs(AppCommands::remove);
  }

  private static ExitCode remove(Invocation cli) {
    return StackChangeFlow.runNamed(cli, StackChangeFlow.Goal.STOPPED, WorkloadApi.REMOVE_STACK);
  }
}
