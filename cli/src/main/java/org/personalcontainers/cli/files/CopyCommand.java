package org.personalcontainers.cli.files;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.StackFileApi;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.disk.IoErrorText;

/** The {@code pcctl stack cp} command. */
public final class CopyCommand {
  private static final Pattern IN_STACK = Pattern.compile("(?s)[A-Za-z0-9][\\w.-]*:.*");

  private CopyCommand() {}

  public static CliCommand command() {
    return CliCommand.api("pcctl stack cp STACK SOURCE TARGET")
        .description(
            """
            One path is on this machine. The other is SERVICE:PATH, in a volume or a shared directory
            of the service. The stack can be running or stopped.

            As with docker cp, a source that is copied to a directory goes into it, and DIRECTORY/.
            copies only the content. Existing files are replaced. Owners, modes and times are kept;
            a download keeps the owners only for root. Symbolic links are copied, and not followed.
            """)
        .examples(
            "pcctl stack cp blog ./photos web:/data",
            "pcctl stack cp blog ./data/. web:/data",
            "pcctl stack cp blog web:/data/app.ini .")
        .add(CliOptions.dryRun())
        .argument("STACK", "Stack name")
        .argument("SOURCE", "File or directory to copy")
        .argument("TARGET", "Where to copy it")
        .runs(CopyCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    StackName stack =
        CliOptions.parse(cli.argument(0), StackName::new, "To list stacks, run: pcctl stack ls");
    String source = cli.argument(1);
    String target = cli.argument(2);
    boolean downloads = IN_STACK.matcher(source).matches();
    if (downloads == IN_STACK.matcher(target).matches()) {
      throw CliException.invalidInput("exactly one path must be in the stack, such as web:/data")
          .withHint("start a local path that has a colon with ./");
    }
    RemotePath remote = new RemotePath(cli, stack, downloads ? source : target);
    long bytes;
    try {
      if (cli.isDryRun()) {
        return preview(
            remote,
            source,
            target,
            downloads ? FileTransfers.Space.NONE : ArchiveUpload.measure(Path.of(source)));
      }
      bytes =
          downloads
              ? new ArchiveDownload(remote).to(Path.of(target))
              : new ArchiveUpload(remote).from(source);
    } catch (IOException e) {
      throw CliException.failed("cannot copy " + source + ": " + IoErrorText.of(e));
    } catch (InvalidPathException e) {
      throw CliException.invalidInput("invalid path: " + e.getMessage());
    }
    return cli.printMessage(
        "path", target, "Copied %s to %s.".formatted(ByteSizes.format(bytes), target));
  }

  private static ExitCode preview(
      RemotePath remote, String source, String target, FileTransfers.Space space) {
    Optional<String> wait =
        remote
            .cli()
            .send(remote.call(StackFileApi.PREPARE_MOUNT).withBody(space).dryRun())
            .waitingFor();
    return remote
        .cli()
        .printMessage(
            "path",
            target,
            "Would copy %s%s to %s%s."
                .formatted(
                    source,
                    space.files() == 0 ? "" : " (" + ByteSizes.format(space.bytes()) + ")",
                    target,
                    wait.map(", after waiting for "::concat).orElse("")));
  }
}
