package org.personalcontainers.lab;

import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.bench.BenchCommand;
import org.personalcontainers.lab.commands.LabAttachCommand;
import org.personalcontainers.lab.commands.LabBootCommand;
import org.personalcontainers.lab.commands.LabCutCommand;
import org.personalcontainers.lab.commands.LabDownCommand;
import org.personalcontainers.lab.commands.LabExecCommand;
import org.personalcontainers.lab.commands.LabFillCommand;
import org.personalcontainers.lab.commands.LabImageCommand;
import org.personalcontainers.lab.commands.LabKillCommand;
import org.personalcontainers.lab.commands.LabLoadCommand;
import org.personalcontainers.lab.commands.LabLogsCommand;
import org.personalcontainers.lab.commands.LabReconnectCommand;
import org.personalcontainers.lab.commands.LabRewindCommand;
import org.personalcontainers.lab.commands.LabSlowCommand;
import org.personalcontainers.lab.commands.LabSnapshotCommand;
import org.personalcontainers.lab.commands.LabStatusCommand;
import org.personalcontainers.lab.commands.LabUpCommand;
import org.personalcontainers.lab.commands.LabWipeCommand;
import org.personalcontainers.lab.drill.DrillCommand;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.shard.LabTestCommand;
import org.personalcontainers.lab.sim.SimCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The entry point of {@code ./pcctl lab}, which runs real nodes in containers on this machine. */
@Command(
    name = "pcctl lab",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true,
    description = "Run real nodes in containers on this machine, for development and testing.",
    footer = {
      "",
      "Exit codes: 0 success, 1 failure, 2 invalid input. See docs/development/lab.md."
    })
public final class Lab {
  private static final int FAILED = 1;
  private static final int BAD_INPUT = 2;

  private Lab() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new Lab())
        .addSubcommand("up", new LabUpCommand())
        .addSubcommand("status", new LabStatusCommand())
        .addSubcommand("exec", new LabExecCommand())
        .addSubcommand("kill", new LabKillCommand())
        .addSubcommand("boot", new LabBootCommand())
        .addSubcommand("attach", new LabAttachCommand())
        .addSubcommand("cut", new LabCutCommand())
        .addSubcommand("reconnect", new LabReconnectCommand())
        .addSubcommand("slow", new LabSlowCommand())
        .addSubcommand("fill", new LabFillCommand())
        .addSubcommand("wipe", new LabWipeCommand())
        .addSubcommand("snapshot", new LabSnapshotCommand())
        .addSubcommand("rewind", new LabRewindCommand())
        .addSubcommand("image", new LabImageCommand())
        .addSubcommand("load", new LabLoadCommand())
        .addSubcommand("logs", new LabLogsCommand())
        .addSubcommand("down", new LabDownCommand())
        .addSubcommand("bench", new BenchCommand())
        .addSubcommand("drill", new DrillCommand())
        .addSubcommand("sim", new SimCommand())
        .addSubcommand("test", new LabTestCommand())
        .registerConverter(LabName.class, withPlainErrors(LabName::new))
        .registerConverter(NodeName.class, withPlainErrors(NodeName::new))
        .setExecutionExceptionHandler(Lab::handleException);
  }

  /** Reports the constructor's message instead of picocli's conversion error. */
  private static <T> ITypeConverter<T> withPlainErrors(ITypeConverter<T> converter) {
    return text -> {
      try {
        return converter.convert(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    };
  }

  private static int handleException(
      Exception e, CommandLine commandLine, CommandLine.ParseResult parsed) throws Exception {
    boolean badInput =
        e instanceof LabException.InvalidRequestException || e instanceof InvalidValueException;
    if (!badInput && !(e instanceof LabException)) {
      throw e;
    }
    commandLine.getErr().println("error: " + e.getMessage());
    return badInput ? BAD_INPUT : FAILED;
  }
}
