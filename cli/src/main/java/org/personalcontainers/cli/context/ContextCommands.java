package org.personalcontainers.cli.context;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.client.ContextStore;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.EnrollmentClient;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.output.YamlOutputPrinter;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.identity.CertificateRole;

/** The {@code pcctl context} command group. */
public final class ContextCommands {

  private ContextCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("add", "Add a context using an enrollment code", ContextCommands::addCommand)
        .add("ls", "List contexts", ContextCommands::listCommand)
        .add("use", "Set the current context", ContextCommands::useCommand)
        .add("rm", "Remove a context and its credentials", ContextCommands::removeCommand);
  }

  private static CliCommand addCommand() {
    return CliCommand.of("pcctl context add NAME https://MANAGER:7670 [OPTIONS]")
        .description(
            """
            Prompts for the code from pcctl user add or pcctl user enroll, or reads it from
            standard input. The private key is generated locally and never leaves this machine. The
            enrollment code is not sent either; pcctl and the manager only prove to each other that
            they have it. With --dry-run, no manager is contacted and the code stays valid.
            """)
        .examples("pcctl context add home https://pi1:7670")
        .argument("NAME", "Context name")
        .argument("URL", "URL of a manager")
        .add(CliOptions.dryRun(), OutputFormat.option())
        .runs(ContextCommands::add);
  }

  private static ExitCode add(Invocation cli) {
    ContextStore contexts = ContextStore.of(cli.console().environment());
    String name = cli.argument(0);
    String url = cli.argument(1);
    contexts.checkAvailable(name);
    ClusterContext.validateUrl(url);
    EnrollmentCode code = readCode(cli.console());
    if (cli.isDryRun()) {
      String directory = contexts.directory(name).toString();
      message(name, url, "Would connect to " + url + " and store the credentials in " + directory)
          .print(cli.out(), cli.format());
      return ExitCode.SUCCESS;
    }
    ClusterContext context = EnrollmentClient.enroll(contexts, name, url, code);
    activate(contexts, context, cli.console()).print(cli.out(), cli.format());
    return ExitCode.SUCCESS;
  }

  /** Makes the context the current one, unless its role can only read metrics. */
  private static MessageOutput activate(
      ContextStore contexts, ClusterContext context, CliConsole console) {
    if (context.role() == CertificateRole.METRICS) {
      return message(
          context,
          "To read the cluster's metrics, use the key and certificates in\n"
              + context.identityFile());
    }
    contexts.use(context);
    context.discoverManagers(console);
    return switchedTo(context, console);
  }

  private static EnrollmentCode readCode(CliConsole console) {
    if (console.isTerminal()) {
      console.err().print("Enrollment code from pcctl user add: ");
      console.err().flush();
    }
    try {
      return EnrollmentCode.parse(console.readLine().orElse(""));
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(String.valueOf(invalid.getMessage()));
    }
  }

  private static CliCommand listCommand() {
    return CliCommand.of("pcctl context ls [--output FORMAT]")
        .description(
            "On a manager node, pcctl uses the local cluster regardless of the current context.")
        .examples("pcctl context ls")
        .add(OutputFormat.option())
        .runs(ContextCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    ContextStore contexts = ContextStore.of(cli.console().environment());
    switch (cli.format()) {
      case TABLE -> listTable(contexts).print(cli.out());
      case JSON -> cli.out().print(JsonText.pretty(listData(contexts)));
      case YAML -> cli.out().print(YamlOutputPrinter.format(listData(contexts)));
    }
    return ExitCode.SUCCESS;
  }

  private static TextTable listTable(ContextStore contexts) {
    var rows = TextTable.builder("CURRENT", "NAME", "MANAGER");
    Optional<ClusterContext> current = contexts.current();
    for (ClusterContext context : contexts.all()) {
      String mark = current.filter(context::equals).isPresent() ? "*" : "";
      rows.add(mark, context.name(), context.url());
    }
    return rows.build();
  }

  private static JsonValue listData(ContextStore contexts) {
    SequencedMap<String, Object> all = new LinkedHashMap<>();
    contexts.current().ifPresent(context -> all.put("current", context.name()));
    SequencedMap<String, String> urls = new LinkedHashMap<>();
    contexts.all().forEach(context -> urls.put(context.name(), context.url()));
    all.put("contexts", urls);
    return JsonValue.of(all);
  }

  private static CliCommand useCommand() {
    return CliCommand.of("pcctl context use NAME [--dry-run] [--output FORMAT]")
        .description(
            "On a manager node, pcctl uses the local cluster regardless of the current context.")
        .examples("pcctl context use home")
        .argument("NAME", "Context name")
        .add(CliOptions.dryRun(), OutputFormat.option())
        .runs(ContextCommands::use);
  }

  private static ExitCode use(Invocation cli) {
    ContextStore contexts = ContextStore.of(cli.console().environment());
    ClusterContext context = contexts.get(cli.argument(0));
    if (cli.isDryRun()) {
      message(context, "Current context would be " + context.name() + ".")
          .print(cli.out(), cli.format());
      return ExitCode.SUCCESS;
    }
    contexts.use(context);
    switchedTo(context, cli.console()).print(cli.out(), cli.format());
    return ExitCode.SUCCESS;
  }

  private static CliCommand removeCommand() {
    return CliCommand.of("pcctl context rm NAME [--dry-run] [--output FORMAT]")
        .description(
            """
            Deletes the private key. The certificate is not revoked and stays valid until it
            expires.
            """)
        .examples("pcctl context rm home")
        .argument("NAME", "Context name")
        .add(CliOptions.dryRun(), OutputFormat.option())
        .runs(ContextCommands::remove);
  }

  private static ExitCode remove(Invocation cli) {
    ContextStore contexts = ContextStore.of(cli.console().environment());
    ClusterContext context = contexts.get(cli.argument(0));
    if (cli.isDryRun()) {
      message(context, "Context " + context.name() + " and its credentials would be removed.")
          .print(cli.out(), cli.format());
      return ExitCode.SUCCESS;
    }
    MessageOutput result =
        message(context, "Context " + context.name() + " and its credentials removed.");
    contexts.remove(context);
    result.print(cli.out(), cli.format());
    return ExitCode.SUCCESS;
  }

  /** Call this before removing a context, because its URL cannot be read afterwards. */
  private static MessageOutput message(ClusterContext context, String message) {
    return message(context.name(), context.url(), message);
  }

  /** Builds the message for a context that does not exist yet. */
  private static MessageOutput message(String name, String url, String message) {
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("name", name);
    fields.put("url", url);
    return new MessageOutput(fields, message);
  }

  /** Builds the message for a context that has become the current one. */
  private static MessageOutput switchedTo(ClusterContext context, CliConsole console) {
    return message(
        context,
        new EndpointResolver(console).hasLocalManager()
            ? "Context saved. On this node, pcctl still uses the local cluster; to use this"
                + " context, pass --context "
                + context.name()
            : "Current context is now " + context.name() + " (" + context.url() + ").");
  }
}
