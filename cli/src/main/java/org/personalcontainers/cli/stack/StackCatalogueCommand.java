package org.personalcontainers.cli.stack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.Catalogue;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.disk.IoErrorText;

/** {@code pcctl stack catalogue}. */
final class StackCatalogueCommand {
  private static final String COMPOSE = "--compose";
  private static final String ADD = "--add";
  private static final String REMOVE = "--remove";

  private StackCatalogueCommand() {}

  static CliCommand command() {
    return CliCommand.api("pcctl stack catalogue [ENTRY] [OPTIONS]")
        .description(
            "With a name, prints the stack's README, which lists its settings.",
            "To deploy or update a stack, pass its name to pcctl stack deploy.")
        .examples(
            "pcctl stack catalogue",
            "pcctl stack catalogue core",
            "pcctl stack catalogue whoami --compose > whoami.yml",
            "pcctl stack catalogue --add ./my-stacks",
            "pcctl stack deploy core")
        .optionalArgument("ENTRY", "Name of a built-in stack")
        .flag("Print the compose file instead of the README", COMPOSE)
        .option("DIRECTORY", "Add or update your own entry, or each entry in this directory", ADD)
        .option("NAME", "Remove an entry that was added", REMOVE)
        .add(CliOptions.dryRun())
        .runs(StackCatalogueCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    if (cli.isSet(ADD) || cli.isSet(REMOVE)) {
      change(cli);
      return ExitCode.SUCCESS;
    }
    String entry = cli.argument(0);
    if (entry.isEmpty() && !cli.isSet(COMPOSE)) {
      Catalogue all =
          query(WorkloadApi.LIST_CATALOGUE.call(), cli).orElseGet(StackCatalogueCommand::builtIn);
      return cli.print(all, tables(all));
    }
    SequencedMap<String, String> files = new LinkedHashMap<>();
    if (StackCatalogue.contains(entry)) {
      files.put("readme", StackCatalogue.readme(entry));
      files.put("compose", compose(entry));
    } else {
      Catalogue.Directory added =
          InvalidValueException.ifValid(() -> new StackName(entry))
              .flatMap(name ->
                  query(WorkloadApi.GET_CATALOGUE_FILES.with(ApiParameters.STACK, name), cli))
              .orElseThrow(() ->
                  CliException.invalidInput("no built-in stack is named \"" + entry + "\"")
                      .withHint("use one of: " + String.join(", ", StackCatalogue.names())));
      files.put("readme", added.text(Catalogue.Directory.README));
      files.put("compose", added.text(Catalogue.Directory.COMPOSE));
    }
    if (cli.printsTables()) {
      cli.out().print(files.get(cli.isSet(COMPOSE) ? "compose" : "readme"));
    } else {
      new KeyValueOutput(files).print(cli.out(), cli.format());
    }
    return ExitCode.SUCCESS;
  }

  /** The built-in entries are also available without a cluster. */
  static <R> Optional<R> query(ApiCall<?, R> call, Invocation cli) {
    try (ApiClient client =
        new EndpointResolver(cli.console()).findManager(cli.args()).orElse(null)) {
      return client == null ? Optional.empty() : client.withoutRetries().find(call);
    } catch (CliException e) {
      cli.warn("cannot read the cluster's catalogue: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static String compose(String name) {
    return new String(StackCatalogue.find(name).orElseThrow(), StandardCharsets.UTF_8);
  }

  private static Catalogue builtIn() {
    return new Catalogue(
        StackCatalogue.names().stream()
            .map(name ->
                new Catalogue.Entry(
                    new StackName(name),
                    StackCatalogue.description(name),
                    false,
                    Catalogue.Listing.of(name, StackExtensions.listing(compose(name))),
                    false,
                    false))
            .toList());
  }

  private static List<TextTable> tables(Catalogue catalogue) {
    var rows = TextTable.builder();
    var notes = TextTable.builder();
    rows.add("NAME", "TESTED", "DESCRIPTION");
    for (Catalogue.Entry entry : catalogue.entries()) {
      rows.add(entry.name().value(), entry.listing().tested() ? "yes" : "no", entry.description());
      if (entry.updateAvailable()) {
        notes.add("An update is available: pcctl stack deploy " + entry.name());
      }
    }
    notes.add("For the settings of a stack, run: pcctl stack catalogue NAME");
    return List.of(rows.build(), notes.build());
  }

  /** Validates all changes before it makes the first. */
  private static void change(Invocation cli) {
    Map<String, ApiCall<?, NoBody>> calls = new TreeMap<>();
    cli.option(REMOVE)
        .ifPresent(name ->
            calls.put(
                "Removed " + name,
                WorkloadApi.REMOVE_FROM_CATALOGUE.with(
                    ApiParameters.STACK, CliOptions.parse(name, StackName::new))));
    cli.option(ADD)
        .ifPresent(directory ->
            read(Path.of(directory))
                .forEach((name, files) ->
                    calls.put(
                        "Added " + name + "; every deployer can read " + files.files().keySet(),
                        WorkloadApi.ADD_TO_CATALOGUE.call(files).with(ApiParameters.STACK, name))));
    calls.values().forEach(call -> cli.send(call.dryRun()));
    if (cli.isDryRun()) {
      cli.err().println("The change is valid. Nothing was changed.");
      return;
    }
    calls.forEach((message, call) -> {
      cli.send(call);
      cli.err().println(message + ".");
    });
  }

  /** Skips hidden files, such as .env and .git. */
  private static Map<StackName, Catalogue.Directory> read(Path root) {
    Map<StackName, Catalogue.Directory> entries = new TreeMap<>();
    try (Stream<Path> candidates = Files.walk(root.toRealPath(), 1)) {
      for (Path directory :
          candidates.filter(it -> Files.exists(it.resolve(Catalogue.Directory.COMPOSE))).toList()) {
        SortedMap<LocalFilePath, String> files = new TreeMap<>();
        try (Stream<Path> all =
            Files.find(
                directory,
                8,
                (path, found) ->
                    found.isRegularFile() && !("/" + directory.relativize(path)).contains("/."))) {
          for (Path file : all.toList()) {
            try (InputStream in = Files.newInputStream(file)) {
              files.put(
                  LocalFilePath.of(directory.relativize(file).toString()),
                  GzipCodec.encode(ComposeInput.readBounded(file.toString(), in)));
            }
          }
        }
        entries.put(
            CliOptions.parse(String.valueOf(directory.getFileName()), StackName::new),
            new Catalogue.Directory(files));
      }
    } catch (IOException e) {
      throw CliException.invalidInput("cannot read " + root + ": " + IoErrorText.of(e));
    }
    if (entries.isEmpty()) {
      throw CliException.invalidInput("no stack.yml in " + root + " or its subdirectories")
          .withHint("create NAME/stack.yml for each entry");
    }
    return entries;
  }
}
