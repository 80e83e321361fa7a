package org.personalcontainers.cli.stack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.Catalogue;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.compose.GzipCodec;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.transport.disk.IoErrorText;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack catalogue}. */
final class StackCatalogueCommand implements CliCommand {
  private static final String COMPOSE = "--compose";
  private static final String ADD = "--add";
  private static final String REMOVE = "--remove";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl stack catalogue [ENTRY] [OPTIONS]",
            List.of(
                "With a name, prints the stack's README, which lists its settings.",
                "To deploy or update a stack, pass its name to pcctl stack deploy."),
            List.of(
                "pcctl stack catalogue",
                "pcctl stack catalogue core",
                "pcctl stack catalogue whoami --compose > whoami.yml",
                "pcctl stack catalogue --add ./my-stacks",
                "pcctl stack deploy core"))
        .addPositional(CliOptions.positional(0, "0..1", "ENTRY", "Name of a built-in stack"))
        .addOption(CliOptions.flag("Print the compose file instead of the README", COMPOSE))
        .addOption(
            CliOptions.value(
                "DIRECTORY", "Add or update your own entry, or each entry in this directory", ADD))
        .addOption(CliOptions.value("NAME", "Remove an entry that was added", REMOVE))
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    if (CliOptions.isSet(args, ADD) || CliOptions.isSet(args, REMOVE)) {
      change(args, console);
      return ExitCode.SUCCESS;
    }
    String entry = args.matchedPositionalValue(0, "");
    if (entry.isEmpty() && !CliOptions.isSet(args, COMPOSE)) {
      Catalogue all =
          query(ApiEndpoints.LIST_CATALOGUE.call(), args, console)
              .orElseGet(StackCatalogueCommand::builtIn);
      new ResponseOutput<>(JsonCodec.of(Catalogue.class), all, tables(all))
          .print(console.out(), format);
      return ExitCode.SUCCESS;
    }
    SequencedMap<String, String> files = new LinkedHashMap<>();
    if (StackCatalogue.contains(entry)) {
      files.put("readme", StackCatalogue.readme(entry));
      files.put("compose", compose(entry));
    } else {
      Catalogue.Directory added =
          InvalidValueException.ifValid(() -> new StackName(entry))
              .flatMap(
                  name ->
                      query(
                          ApiEndpoints.GET_CATALOGUE_FILES.with(ApiParameters.STACK, name),
                          args,
                          console))
              .orElseThrow(
                  () ->
                      CliException.invalidInput("no built-in stack is named \"" + entry + "\"")
                          .withHint("use one of: " + String.join(", ", StackCatalogue.names())));
      files.put("readme", added.text(Catalogue.Directory.README));
      files.put("compose", added.text(Catalogue.Directory.COMPOSE));
    }
    if (format == OutputFormat.TABLE) {
      console.out().print(files.get(CliOptions.isSet(args, COMPOSE) ? "compose" : "readme"));
    } else {
      new KeyValueOutput(files).print(console.out(), format);
    }
    return ExitCode.SUCCESS;
  }

  /** The built-in entries are also available without a cluster. */
  static <R> Optional<R> query(ApiCall<?, R> call, ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).findManager(args).orElse(null)) {
      return client == null ? Optional.empty() : client.withoutRetries().find(call);
    } catch (CliException e) {
      console.warn("cannot read the cluster's catalogue: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static String compose(String name) {
    return new String(StackCatalogue.find(name).orElseThrow(), StandardCharsets.UTF_8);
  }

  private static Catalogue builtIn() {
    return new Catalogue(
        StackCatalogue.names().stream()
            .map(
                name ->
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
    List<List<String>> rows = new ArrayList<>();
    List<List<String>> notes = new ArrayList<>();
    rows.add(List.of("NAME", "TESTED", "DESCRIPTION"));
    for (Catalogue.Entry entry : catalogue.entries()) {
      rows.add(
          List.of(
              entry.name().value(), entry.listing().tested() ? "yes" : "no", entry.description()));
      if (entry.updateAvailable()) {
        notes.add(List.of("An update is available: pcctl stack deploy " + entry.name()));
      }
    }
    notes.add(List.of("For the settings of a stack, run: pcctl stack catalogue NAME"));
    return List.of(new TextTable(rows), new TextTable(notes));
  }

  /** Validates all changes before it makes the first. */
  private static void change(ParseResult args, CliConsole console) {
    Map<String, ApiCall<?, NoBody>> calls = new TreeMap<>();
    CliOptions.find(args, REMOVE)
        .ifPresent(
            name ->
                calls.put(
                    "Removed " + name,
                    ApiEndpoints.REMOVE_FROM_CATALOGUE.with(
                        ApiParameters.STACK, CliOptions.parse(name, StackName::new))));
    CliOptions.find(args, ADD)
        .ifPresent(
            directory ->
                read(Path.of(directory))
                    .forEach(
                        (name, files) ->
                            calls.put(
                                "Added "
                                    + name
                                    + "; every deployer can read "
                                    + files.files().keySet(),
                                ApiEndpoints.ADD_TO_CATALOGUE
                                    .call(files)
                                    .with(ApiParameters.STACK, name))));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      calls.values().forEach(call -> client.send(call.dryRun()));
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        console.err().println("The change is valid. Nothing was changed.");
        return;
      }
      calls.forEach(
          (message, call) -> {
            client.send(call);
            console.err().println(message + ".");
          });
    }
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
