package org.personalcontainers.lab.bench;

import picocli.CommandLine.Command;

/**
 * Implements {@code ./pcctl lab bench}. Each benchmark prints its results next to the target and
 * asserts nothing.
 */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "BENCHMARK",
    description = "Run a benchmark and print the results next to their targets.",
    subcommands = {
      CliBench.class,
      PlanBench.class,
      BootstrapBench.class,
      ApplyBench.class,
      DeployBench.class,
      FailoverBench.class,
      IdleBench.class,
      ScaleBench.class,
      StorageBench.class,
      BackupBench.class
    })
public final class BenchCommand {}
