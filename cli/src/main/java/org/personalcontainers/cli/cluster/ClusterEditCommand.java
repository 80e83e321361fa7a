package org.personalcontainers.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.SpecRevision;

/** {@code pcctl cluster edit}. */
final class ClusterEditCommand {
  /**
   * The launcher forces a UTF-8 locale for the JVM, but the editor should use the user's locale.
   */
  private static final String RESTORE_LOCALE = "LC_ALL=${PCCTL_LC_ALL-$LC_ALL}; ";

  /**
   * Without the trap, a shell that received Ctrl-C would exit with that signal after the editor
   * closes.
   */
  private static final String TRAP_SIGINT = "trap : INT; ";

  private ClusterEditCommand() {}

  static CliCommand command() {
    return CliCommand.change("pcctl cluster edit [OPTIONS]")
        .description(
            """
            Opens $VISUAL or $EDITOR, falling back to nano or vi. Nothing is changed if the file is
            invalid or another user changed cluster.yml in the meantime. In those cases, and after
            --dry-run, your edits are saved and their path is printed.
            """)
        .examples("pcctl cluster edit", "EDITOR=vim pcctl cluster edit --dry-run")
        .runs(ClusterEditCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    SpecRevision current = cli.send(ControlApi.GET_SPEC);
    Path file = writeTempFile(current);
    openEditor(file, cli.console());
    String yaml = read(file);
    if (yaml.equals(current.yaml())) {
      delete(file);
      printUnchanged(current, cli);
      return ExitCode.SUCCESS;
    }
    return execute(current, file, cli);
  }

  private static void printUnchanged(SpecRevision current, Invocation cli) {
    List<TextTable> table = List.of(TextTable.ofRow("Nothing was changed."));
    cli.print(current, table);
  }

  /**
   * Applies the edited file. The edits are kept if anything fails or the user interrupts the
   * prompt.
   */
  private static ExitCode execute(SpecRevision current, Path file, Invocation cli) {
    ProgressDisplay progress = new ProgressDisplay(cli.console(), cli.format());
    try (InterruptNotice _ = new InterruptNotice(progress, "Your edits are saved in " + file)) {
      String yaml = ClusterSpecFile.load(file.toString(), cli.console().in()).validatedText();
      ApiCall<?, ApplySpecResult> request =
          SpecUpdateRequests.basedOn(yaml, current.revision(), "edit");
      ExitCode code = new SpecChangeFlow(cli).execute(request);
      if (cli.isDryRun()) {
        cli.err().println(applyHint(file, "to apply them, run", current));
      } else if (code == ExitCode.FAILURE) {
        keepEdits(file, current, current).ifPresent(cli.err()::println);
      } else {
        delete(file);
      }
      return code;
    } catch (CliException error) {
      throw keepEdits(file, current, latestSpec(cli.client(), current))
          .map(error::withHint)
          .orElse(error);
    }
  }

  /** Returns the current spec, or the original one if the manager is unavailable. */
  private static SpecRevision latestSpec(ApiClient client, SpecRevision original) {
    try {
      return client.send(ControlApi.GET_SPEC);
    } catch (CliException unavailable) {
      return original;
    }
  }

  /** Returns how to apply the edits, or deletes the file if they have already been applied. */
  private static Optional<String> keepEdits(Path file, SpecRevision original, SpecRevision latest) {
    if (latest.revision() != original.revision() && latest.yaml().equals(read(file))) {
      delete(file);
      return Optional.empty();
    }
    String advice =
        latest.revision() == original.revision()
            ? "fix the file"
            : "merge the changes from revision " + latest.revision();
    return Optional.of(applyHint(file, advice + ", then run", latest));
  }

  private static String applyHint(Path file, String advice, SpecRevision latest) {
    return "Your edits are saved in %s; %s:\n    pcctl cluster apply --file %s --revision %d"
        .formatted(file, advice, file, latest.revision());
  }

  private static Path writeTempFile(SpecRevision current) {
    try {
      Path file = Files.createTempFile("cluster-" + current.revision() + "-", ".yml");
      return Files.writeString(file, current.yaml());
    } catch (IOException e) {
      throw CliException.failed("cannot create a temporary file for the editor: " + e.getMessage());
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw CliException.failed("cannot read " + file + ": " + e.getMessage());
    }
  }

  private static void delete(Path file) {
    try {
      Files.delete(file);
    } catch (IOException e) {
      // The file is in the temp directory and contains no secrets.
    }
  }

  private static void openEditor(Path file, CliConsole console) {
    String editor = editor(console.environment());
    console.out().flush();
    String command = TRAP_SIGINT + RESTORE_LOCALE + editor + " \"$1\"";
    try (SigintGuard _ = SigintGuard.install()) {
      int code =
          new ProcessBuilder("sh", "-c", command, "sh", file.toString())
              .inheritIO()
              .start()
              .waitFor();
      if (code != 0) {
        throw CliException.failed(
            "editor \""
                + editor
                + "\" exited with code "
                + code
                + "; nothing was changed\nYour edits are saved in "
                + file);
      }
    } catch (IOException e) {
      throw CliException.failed("cannot start editor \"" + editor + "\": " + e.getMessage());
    } catch (InterruptedException e) {
      throw CliException.failed(
          "interrupted; nothing was changed\nYour edits are saved in " + file);
    }
  }

  private static String editor(CliEnvironment environment) {
    return environment
        .variable("VISUAL")
        .or(() -> environment.variable("EDITOR"))
        .orElseGet(() ->
            List.of("/usr/bin/editor", "/usr/bin/nano", "/usr/bin/vi").stream()
                .filter(path -> Files.isExecutable(Path.of(path)))
                .findFirst()
                .orElseThrow(() ->
                    CliException.invalidInput(
                        "no editor found; set the EDITOR environment variable")));
  }
}
