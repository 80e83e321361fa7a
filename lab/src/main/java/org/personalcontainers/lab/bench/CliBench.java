package org.personalcontainers.lab.bench;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.personalcontainers.lab.real.LabException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the startup time of pcctl and compares it with the Docker CLI. */
@Command(
    name = "cli",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the startup of the packaged pcctl, interleaved with `docker --version`.",
      "The package is unpacked into a temporary directory with its own AOT cache."
    },
    footer = {"", "Examples:", "  ./pcctl lab bench cli", "  ./pcctl lab bench cli --rounds 51"})
public final class CliBench implements Callable<Integer> {
  static final int MIN_ROUNDS = 11;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Number of rounds, at least 11 (default: ${DEFAULT-VALUE}).")
  private int rounds = 21;

  @Override
  public Integer call() {
    if (rounds < MIN_ROUNDS) {
      throw new LabException.InvalidRequestException(
          "invalid value " + rounds + " for --rounds: must be at least 11");
    }
    try (UnpackedPackage pcctl = UnpackedPackage.fromCheckout()) {
      List<TimedCommand> commands = commands(pcctl);
      print(InterleavedTimings.measure(commands, rounds), System.out);
    }
    return 0;
  }

  /**
   * The reference comes first. The last two commands show the cost of the plain JVM and of the
   * harness.
   */
  private static List<TimedCommand> commands(UnpackedPackage pcctl) {
    List<TimedCommand> commands = new ArrayList<>();
    commands.add(TimedCommand.of("docker --version", List.of("docker", "--version")));
    commands.add(pcctl.command("--help"));
    commands.add(pcctl.command("version"));
    commands.add(pcctl.command("version", "--help"));
    commands.add(pcctl.onPlainJava("version"));
    commands.add(TimedCommand.of("true (any process)", List.of("true")));
    return commands;
  }

  private void print(InterleavedTimings results, PrintStream out) {
    Timings reference = results.timings().getFirst();
    out.println(
        "Milliseconds, " + rounds + " interleaved rounds; ratio to " + reference.name() + ":");
    out.println(row("", "median", "min", "max", "ratio", "min", "max"));
    for (Timings timings : results.timings()) {
      Timings ratios = timings.ratiosTo(reference);
      out.println(
          row(
              timings.name(),
              oneDecimal(timings.median()),
              oneDecimal(timings.min()),
              oneDecimal(timings.max()),
              oneDecimal(ratios.median()),
              oneDecimal(ratios.min()),
              oneDecimal(ratios.max())));
    }
    out.println("Budget for pcctl --help: ratio 6.");
  }

  private static String row(String name, String... cells) {
    StringBuilder row = new StringBuilder("%-28s".formatted(name));
    for (String cell : cells) {
      row.append("%9s".formatted(cell));
    }
    return row.toString();
  }

  private static String oneDecimal(double value) {
    return "%.1f".formatted(value);
  }
}
