package org.personalcontainers.lab.drill;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.drill.bootstrap.KilledBootstrapDrill;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.health.HealthDrill;
import org.personalcontainers.lab.drill.load.BusyHealDrill;
import org.personalcontainers.lab.drill.load.BusyHourDrill;
import org.personalcontainers.lab.drill.load.HealthyLoadDrill;
import org.personalcontainers.lab.drill.load.SoakDrill;
import org.personalcontainers.lab.drill.node.ColdStartDrill;
import org.personalcontainers.lab.drill.node.FrozenLeaderDrill;
import org.personalcontainers.lab.drill.node.HostileNetworkDrill;
import org.personalcontainers.lab.drill.node.KillProcessesDrill;
import org.personalcontainers.lab.drill.node.LeaderPartitionDrill;
import org.personalcontainers.lab.drill.node.LostManagerDrill;
import org.personalcontainers.lab.drill.node.LostQuorumDrill;
import org.personalcontainers.lab.drill.node.LostRaftLogsDrill;
import org.personalcontainers.lab.drill.node.ManualChangesDrill;
import org.personalcontainers.lab.drill.node.NewSystemDiskDrill;
import org.personalcontainers.lab.drill.node.NodePartitionDrill;
import org.personalcontainers.lab.drill.node.OldSystemDiskDrill;
import org.personalcontainers.lab.drill.node.PowerCutDrill;
import org.personalcontainers.lab.drill.node.RebootDrill;
import org.personalcontainers.lab.drill.node.RemovedNodeDrill;
import org.personalcontainers.lab.drill.node.SingleManagerDrill;
import org.personalcontainers.lab.drill.node.SlowClockDrill;
import org.personalcontainers.lab.drill.node.SpoofedAddressDrill;
import org.personalcontainers.lab.drill.node.WipedNodeDrill;
import org.personalcontainers.lab.drill.storage.AdoptDrill;
import org.personalcontainers.lab.drill.storage.DatabaseFailoverDrill;
import org.personalcontainers.lab.drill.storage.DatabaseFault;
import org.personalcontainers.lab.drill.storage.DeleteVolumeDrill;
import org.personalcontainers.lab.drill.storage.GrowDrill;
import org.personalcontainers.lab.drill.storage.HealRaceDrill;
import org.personalcontainers.lab.drill.storage.LateDiskDrill;
import org.personalcontainers.lab.drill.storage.MoveBlockStoreDrill;
import org.personalcontainers.lab.drill.storage.MoveBrickDrill;
import org.personalcontainers.lab.drill.storage.ReplaceNodeDrill;
import org.personalcontainers.lab.drill.storage.SplitBrainDrill;
import org.personalcontainers.lab.drill.storage.StorageTlsDrill;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.real.RealLab;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code ./pcctl lab drill}, which runs failure scenarios on a temporary or an existing
 * cluster.
 */
@Command(
    name = "drill",
    mixinStandardHelpOptions = true,
    description = "Inject failures into a cluster of real nodes and report how it recovers.",
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab drill ls",
      "  ./pcctl lab drill kill-processes",
      "  ./pcctl lab drill power-cut --lab mine",
      "  ./pcctl lab drill health --fault crash-loop",
      "  ./pcctl lab drill killed-bootstrap --seed 4711"
    })
public final class DrillCommand implements Callable<Integer> {
  private static final Duration BOOTSTRAP_TIMEOUT = Duration.ofMinutes(3);

  private static final List<Drill> DRILLS =
      List.of(
          new KillProcessesDrill(),
          new RebootDrill(),
          new PowerCutDrill(),
          new ManualChangesDrill(),
          new LateDiskDrill(),
          new SlowClockDrill(),
          new NodePartitionDrill(),
          new ColdStartDrill(),
          new WipedNodeDrill(),
          new NewSystemDiskDrill(),
          new LeaderPartitionDrill(),
          new FrozenLeaderDrill(),
          new LostManagerDrill(),
          // These run last, because they leave a fourth node behind.
          new OldSystemDiskDrill(),
          new RemovedNodeDrill());

  /** These run only when they are named explicitly. */
  private static final List<Drill> LONG_DRILLS =
      List.of(
          new AdoptDrill(),
          new BusyHealDrill(),
          new BusyHourDrill(),
          new GrowDrill(false),
          new GrowDrill(true),
          new DeleteVolumeDrill(),
          new HealRaceDrill(),
          new HealthyLoadDrill(),
          new KilledBootstrapDrill(),
          new MoveBrickDrill(),
          new MoveBlockStoreDrill(),
          new ReplaceNodeDrill(),
          new HostileNetworkDrill(),
          new LostQuorumDrill(true),
          new LostQuorumDrill(false),
          new LostRaftLogsDrill(),
          new SpoofedAddressDrill(),
          new StorageTlsDrill(),
          new SplitBrainDrill(),
          new SingleManagerDrill());

  @Parameters(
      arity = "1..*",
      paramLabel = "NAME",
      description = "Drills to run; ls lists them, and all runs all except the long ones.")
  private List<String> names = List.of();

  @Option(
      names = "--lab",
      paramLabel = "NAME",
      description = "Use this running lab instead of a temporary cluster.")
  private Optional<LabName> existingLab = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Random seed (default: a new seed, which is printed).")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--fault",
      paramLabel = "NAME",
      description =
          "For the health, database-failover and soak drills: inject only this fault. Can be repeated.")
  private List<String> faults = new ArrayList<>();

  @Option(
      names = "--hold",
      paramLabel = "SECONDS",
      description = "For the health drill: keep each fault this long after its finding appears.")
  private int holdSeconds;

  @Option(
      names = "--without-fence",
      description = "For the database-failover drill: disable the fence, so that the drill fails.")
  private boolean withoutFence;

  @Option(
      names = "--without-socket-kill",
      description = "For the database-failover drill: make ss ignore -K, as on a Raspberry Pi 5.")
  private boolean withoutSocketKill;

  @Option(
      names = "--volume-size",
      paramLabel = "GIB",
      description =
          "For the database-failover drill: use a volume of this size, and fill half of it.")
  private Optional<Integer> volumeGib = Optional.empty();

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "For the soak drill: its duration (default: 120, or 12 with --short).")
  private Optional<Long> minutes = Optional.empty();

  @Option(
      names = "--short",
      description = "Run the short variant of a long drill: fewer rounds, faults or minutes.")
  private boolean shortRun;

  @Override
  public Integer call() {
    if (names.equals(List.of("ls"))) {
      allDrills()
          .forEach(drill -> log(String.format("%-17s %s", drill.name(), drill.description())));
      return 0;
    }
    List<Drill> selected = selectedDrills();
    if (existingLab.isPresent()) {
      run(selected, RealLab.of(LabHome.fromEnvironment(), existingLab.get(), DrillCommand::log));
    } else {
      runOnTemporaryLab(selected);
    }
    return 0;
  }

  /** Returns the names of all drills. */
  public List<String> drillNames() {
    return allDrills().map(Drill::name).toList();
  }

  private List<Drill> selectedDrills() {
    return names.equals(List.of("all")) ? DRILLS : names.stream().map(this::drill).toList();
  }

  private Stream<Drill> allDrills() {
    List<String> selected =
        faults.isEmpty() && shortRun ? HealthDrill.SHORT_RUN : faultsOf("health");
    Drill health = new HealthDrill(selected, Duration.ofSeconds(holdSeconds));
    Drill databases =
        new DatabaseFailoverDrill(
            faultsOf(DatabaseFailoverDrill.NAME).stream().map(DatabaseFault::named).toList(),
            withoutFence,
            withoutSocketKill,
            volumeGib);
    return Stream.of(
            DRILLS,
            LONG_DRILLS,
            List.of(
                databases,
                health,
                new SoakDrill(minutes.map(Duration::ofMinutes), faultsOf("soak"))))
        .flatMap(List::stream);
  }

  private List<String> faultsOf(String drill) {
    return names.contains(drill) ? faults : List.of();
  }

  private Drill drill(String name) {
    return allDrills()
        .filter(drill -> drill.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new LabException.InvalidRequestException(
                "unknown drill \""
                    + name
                    + "\"; available drills: "
                    + String.join(", ", drillNames())));
  }

  private void runOnTemporaryLab(List<Drill> selected) {
    LabName name = new LabName("drill-" + ProcessHandle.current().pid());
    try (RealLab lab = RealLab.of(LabHome.fromEnvironment(), name, DrillCommand::log)) {
      lab.bindToCurrentProcess();
      lab.up(selected.getFirst().nodes(), List.of());
      if (selected.getFirst().initialState() == Drill.InitialState.HEALTHY) {
        bootstrap(lab);
      }
      run(selected, lab);
    }
  }

  private static void bootstrap(RealLab lab) {
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
  }

  private void run(List<Drill> selected, RealLab lab) {
    long actualSeed = seed.orElseGet(() -> new SecureRandom().nextInt(1_000_000) + 0L);
    DrillContext context = new DrillContext(lab, DrillCommand::log, actualSeed, shortRun);
    for (Drill drill : selected) {
      if (drill.initialState() == Drill.InitialState.HEALTHY) {
        ClusterHealthCheck.await(lab, BOOTSTRAP_TIMEOUT);
      }
      log("drill " + drill.name() + ": " + drill.description());
      long startNanos = System.nanoTime();
      drill.run(context);
      double seconds = DrillContext.secondsSince(startNanos);
      log(String.format(Locale.ROOT, "drill %s: passed in %.0f s", drill.name(), seconds));
    }
  }

  private static void log(String message) {
    System.out.println(message);
  }
}
