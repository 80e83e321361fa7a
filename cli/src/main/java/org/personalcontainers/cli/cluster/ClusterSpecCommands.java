package org.personalcontainers.cli.cluster;

import java.io.PrintStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.cli.change.PlanTables;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.SetVipRequest;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ValueOrigins;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.TimeZoneName;
import org.yaml.snakeyaml.Yaml;

/** The {@code pcctl cluster} commands that show or change cluster.yml. */
final class ClusterSpecCommands {
  private static final String FILE = "--file";
  private static final String REVISION = "--revision";
  private static final String ZONE = "--time-zone";

  private ClusterSpecCommands() {}

  static CliCommand showCommand() {
    return CliCommand.of("pcctl cluster show [--file FILE] [--output FORMAT]")
        .description(
            """
            Shows the source of each value: a line in the file or a default. If the file is
            invalid, all errors are listed. Without --file, shows the current cluster.yml. With
            --file, no cluster is contacted.
            """)
        .examples(
            "pcctl cluster show",
            "pcctl cluster show --file cluster.yml",
            "pcctl cluster show --file cluster.yml --output yaml > full.yml",
            "pcctl cluster show --file - --output json < cluster.yml")
        .option("FILE", "The cluster.yml to read, or - for standard input", "-f", FILE)
        .add(OutputFormat.option(), EndpointResolver.option())
        .runs(ClusterSpecCommands::show);
  }

  private static ExitCode show(Invocation cli) {
    ClusterSpecFile file =
        cli.isSet(FILE)
            ? ClusterSpecFile.load(cli.option(FILE, "-"), cli.console().in())
            : fetchSpec(cli);
    return switch (file.parse()) {
      case ClusterSpecResult.Valid valid -> {
        new ResolvedSpecPrinter(valid.spec(), valid.origins()).print(cli.out(), cli.format());
        yield ExitCode.SUCCESS;
      }
      case ClusterSpecResult.Invalid(List<FileProblem> problems) ->
          throw CliException.invalidFile(file.name(), problems);
    };
  }

  /** With {@code --file}, this is skipped, so the command needs no daemon. */
  private static ClusterSpecFile fetchSpec(Invocation cli) {
    SpecRevision current = cli.send(ControlApi.GET_SPEC);
    return ClusterSpecFile.ofText("revision " + current.revision(), current.yaml());
  }

  static CliCommand planCommand() {
    return CliCommand.api("pcctl cluster plan [--file FILE] [--output FORMAT]")
        .description(
            """
            Lists the steps that the cluster would run, without changing anything. Steps with the
            same pass number run in parallel. Without --file, plans for the current cluster.yml.
            """)
        .examples(
            "pcctl cluster plan",
            "pcctl cluster plan --file cluster.yml",
            "pcctl cluster plan --output json | jq '.steps, .waiting'")
        .option("FILE", "Plan for this cluster.yml, or - for standard input", "-f", FILE)
        .runs(ClusterSpecCommands::plan);
  }

  private static ExitCode plan(Invocation cli) {
    Optional<String> yaml =
        cli.option(FILE)
            .map(name -> ClusterSpecFile.load(name, cli.console().in()).validatedText());
    PlanResponse plan = cli.send(ControlApi.PLAN_SPEC.call(new PlanResponse.Request(yaml)));
    return cli.print(plan, PlanTables.tables(plan));
  }

  static CliCommand applyCommand() {
    return CliCommand.change("pcctl cluster apply --file FILE [--revision N] [OPTIONS]")
        .description(
            """
            Shows the diff and the plan, then asks for confirmation. An unchanged file has no
            effect. Removing a resource from the file does not delete it from the cluster. A copy
            of an older revision is rejected because it would undo newer changes; to apply it
            anyway, set --revision to the latest number in pcctl cluster history.
            """)
        .examples(
            "pcctl cluster apply --file cluster.yml",
            "pcctl cluster apply --file cluster.yml --dry-run",
            "pcctl cluster apply --file - --yes < cluster.yml")
        .option("FILE", "The cluster.yml to apply, or - for standard input", "-f", FILE)
        .option("N", "Fail unless N is the current revision of cluster.yml", REVISION)
        .runs(ClusterSpecCommands::apply);
  }

  private static ExitCode apply(Invocation cli) {
    if (!cli.isSet(FILE)) {
      throw CliException.invalidInput(
          "pcctl cluster apply: --file is required\n"
              + "To edit the current cluster.yml instead, run: pcctl cluster edit");
    }
    ClusterSpecFile file = ClusterSpecFile.load(cli.option(FILE, "-"), cli.console().in());
    String yaml = file.validatedText();
    return new SpecChangeFlow(cli).execute(applyRequest(cli, yaml, "apply " + file.name()));
  }

  private static ApiCall<?, ApplySpecResult> applyRequest(
      Invocation cli, String yaml, String reason) {
    if (!cli.isSet(REVISION)) {
      long latest = cli.send(ClusterApi.GET_CLUSTER).revision();
      return SpecUpdateRequests.withoutBaseRevision(yaml, latest, reason);
    }
    long baseRevision = SpecUpdateRequests.parseNumber(REVISION, cli.option(REVISION, ""));
    return SpecUpdateRequests.basedOn(yaml, baseRevision, reason);
  }

  static CliCommand vipCommand() {
    return CliCommand.change("pcctl cluster vip ADDRESS [OPTIONS]")
        .description(
            """
            The floating address is always on one node whose ingress responds. Forward ports 80 and
            443 of your router to it. Choose a free address of the LAN, outside the router's DHCP
            range. pcctl cluster status shows the node that has it.
            """)
        .examples("pcctl cluster vip 192.168.1.10", "pcctl cluster vip none")
        .argument("ADDRESS", "IPv4 address, or none to remove it")
        .runs(ClusterSpecCommands::vip);
  }

  private static ExitCode vip(Invocation cli) {
    SetVipRequest request = new SetVipRequest(parseVip(cli.argument(0)));
    return new SpecChangeFlow(cli).execute(ClusterApi.SET_VIP.call(request));
  }

  private static Optional<IpAddress> parseVip(String text) {
    try {
      return text.equals("none") ? Optional.empty() : Optional.of(new IpAddress(text));
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(
          e.problem() + "\nUse an address such as 192.168.1.10, or none");
    }
  }

  static CliCommand windowCommand() {
    return CliCommand.change("pcctl cluster window TIME [--time-zone ZONE] [OPTIONS]")
        .description(
            """
            In the three hours from this time, a healthy cluster starts OS updates, the reboots
            that they need, and automatic image updates. A single node's apps are down while it
            reboots.
            """)
        .examples("pcctl cluster window \"Sun 04:00\"", "pcctl cluster window none")
        .argument("TIME", "Days and time, only a time for every day, or none")
        .option("ZONE", "Time zone (default: that of this machine)", ZONE)
        .runs(ClusterSpecCommands::window);
  }

  private static ExitCode window(Invocation cli) {
    Optional<MaintenanceSpec.Window> window =
        Optional.of(cli.argument(0))
            .filter(text -> !text.equals("none"))
            .map(text -> CliOptions.parse(text, MaintenanceSpec.Window::new));
    TimeZoneName zone =
        CliOptions.parse(cli.option(ZONE, ZoneId.systemDefault().getId()), TimeZoneName::new);
    boolean prune = cli.send(ClusterApi.GET_MAINTENANCE).settings().prune();
    return new SpecChangeFlow(cli)
        .execute(ClusterApi.SET_MAINTENANCE.call(new MaintenanceSpec(window, zone, prune)));
  }

  static CliCommand historyCommand() {
    return CliCommand.api("pcctl cluster history [REVISION] [--output FORMAT]")
        .description(
            "With a revision number, prints that cluster.yml as it was written, and its diff.")
        .examples("pcctl cluster history", "pcctl cluster history 3")
        .optionalArgument("REVISION", "Revision to show")
        .runs(ClusterSpecCommands::history);
  }

  private static ExitCode history(Invocation cli) {
    String revision = cli.argument(0);
    return revision.isEmpty()
        ? cli.query(ControlApi.LIST_REVISIONS.call(), ClusterSpecCommands::historyTables)
        : showRevision(SpecUpdateRequests.parseNumber("REVISION", revision), cli);
  }

  private static List<TextTable> historyTables(RevisionList response) {
    var rows = TextTable.builder("REVISION", "CREATED", "USER", "REASON");
    for (RevisionList.Entry entry : response.revisions()) {
      String createdAt = StateLabels.time(entry.at());
      rows.add(String.valueOf(entry.revision()), createdAt, entry.by(), entry.reason());
    }
    return List.of(rows.build());
  }

  private static ExitCode showRevision(long revision, Invocation cli) {
    RevisionList.Revision entry =
        cli.send(ControlApi.GET_REVISION.with(ApiParameters.REVISION, revision));
    if (cli.printsTables()) {
      printRevision(entry, cli.console());
    } else {
      cli.print(entry);
    }
    return ExitCode.SUCCESS;
  }

  /** Only the file goes to standard output, so that it can be saved and applied again. */
  private static void printRevision(RevisionList.Revision entry, CliConsole console) {
    console.out().print(entry.yaml());
    console.out().flush();
    if (!entry.diff().isEmpty()) {
      console.err().print("Changes:\n" + entry.diff());
    }
  }

  static CliCommand rollbackCommand() {
    return CliCommand.change("pcctl cluster rollback [REVISION] [OPTIONS]")
        .description(
            """
            The rollback is saved as a new revision, so no history is lost. The default is the
            previous revision. Resources added since that revision are not deleted.
            """)
        .examples("pcctl cluster rollback", "pcctl cluster rollback 3 --dry-run")
        .optionalArgument("REVISION", "Revision from pcctl cluster history")
        .runs(ClusterSpecCommands::rollback);
  }

  private static ExitCode rollback(Invocation cli) {
    long current = cli.send(ClusterApi.GET_CLUSTER).revision();
    return new SpecChangeFlow(cli).execute(rollbackRequest(cli, current));
  }

  private static ApiCall<?, ApplySpecResult> rollbackRequest(Invocation cli, long current) {
    String argument = cli.argument(0);
    long revision =
        argument.isEmpty() ? current - 1 : SpecUpdateRequests.parseNumber("REVISION", argument);
    if (revision < 1) {
      throw CliException.invalidInput("no revision before revision " + current);
    }
    return ControlApi.ROLLBACK_SPEC.call(new RevisionList.RollbackTarget(revision, current));
  }

  /** Prints a cluster spec with all defaults, and the origin of each value. */
  private record ResolvedSpecPrinter(ClusterSpec spec, ValueOrigins origins) {
    void print(PrintStream out, OutputFormat format) {
      switch (format) {
        case TABLE -> table().print(out);
        case JSON -> out.print(JsonText.pretty(data()));
        case YAML -> out.print(ClusterYaml.print(spec, origins));
      }
    }

    private TextTable table() {
      List<List<String>> rows = new ArrayList<>();
      rows.add(List.of("PATH", "VALUE", "SOURCE"));
      addLeaves(KeyPath.ROOT, specData(), rows);
      return new TextTable(rows);
    }

    private void addLeaves(KeyPath path, Object value, List<List<String>> rows) {
      switch (value) {
        case Map<?, ?> fields when !fields.isEmpty() ->
            fields.forEach((name, field) -> addLeaves(path.key(name.toString()), field, rows));
        case List<?> items when !items.isEmpty() -> {
          for (int index = 0; index < items.size(); index++) {
            addLeaves(path.item(index), items.get(index), rows);
          }
        }
        default -> rows.add(List.of(path.toString(), value.toString(), origin(path)));
      }
    }

    private String origin(KeyPath path) {
      return origins.of(path).map(Object::toString).orElse("");
    }

    private JsonValue data() {
      SequencedMap<String, String> originsByPath = new LinkedHashMap<>();
      origins
          .byPath()
          .forEach((path, origin) -> originsByPath.put(path.toString(), origin.toString()));
      SequencedMap<String, Object> all = new LinkedHashMap<>();
      all.put("spec", specData());
      all.put("origins", originsByPath);
      return JsonValue.of(all);
    }

    /** Parses the printed YAML, so that all output formats show the same data. */
    private Object specData() {
      return new Yaml().load(ClusterYaml.print(spec));
    }
  }
}
