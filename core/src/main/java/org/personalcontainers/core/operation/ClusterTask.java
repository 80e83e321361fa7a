package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/** The operations that change or test the cluster as a whole. */
public sealed interface ClusterTask extends OperationTask {
  /** Turns TLS on or off for all of Gluster. */
  record SwitchStorageTls(boolean enabled) implements ClusterTask {
    @Override
    public String description() {
      return "turn storage TLS "
          + (enabled ? "on" : "off")
          + " (the services that use a replicated volume stop for about a minute)";
    }

    @Override
    public boolean needsApproval() {
      return true;
    }
  }

  /**
   * Makes the swarm and the volumes work without the lost nodes. The running operation is the
   * operator's approval of the forced steps.
   *
   * @param survivors the remaining nodes, starting with the one that has the recovered Raft store
   */
  record RecoverCluster(List<NodeName> survivors, SortedSet<NodeName> lostNodes)
      implements ClusterTask {
    public RecoverCluster {
      survivors = List.copyOf(survivors);
      lostNodes = SortedCopies.copy(lostNodes);
      if (survivors.isEmpty()) {
        throw new IllegalArgumentException("a recovery requires a surviving node");
      }
    }

    @Override
    public String description() {
      return lostNodes.isEmpty()
          ? "recover the cluster"
          : lostNodes.stream()
              .map(NodeName::value)
              .collect(Collectors.joining(", ", "recover the cluster without ", ""));
    }
  }

  /**
   * Measures the nodes, and moves a temporary block volume across them.
   *
   * @param name random, so that it is never the name of a stack's volume
   * @param index the position of the current check
   * @param files the number of files that are synced to the volume
   */
  record SelfTest(
      BlockVolumeName name,
      List<Check> checks,
      int index,
      int files,
      List<DiagnosticResult> results)
      implements ClusterTask {
    /** The owner of the volume in the ledger. */
    public static final StackName STACK = new StackName("pcctl-selftest");

    public SelfTest {
      checks = List.copyOf(checks);
      results = List.copyOf(results);
    }

    /** What a check does. */
    public enum Type {
      MACHINE,
      DISK,
      NETWORK,
      VOLUME,
      CLEANUP
    }

    /** One check on one node. */
    public record Check(Type type, NodeName node) {
      public String name() {
        return type.name().toLowerCase(Locale.ROOT);
      }
    }

    public Check current() {
      return checks.get(index);
    }

    public BlockVolumeGroup group() {
      return new BlockVolumeGroup(
          new TreeMap<>(Map.of(name, 4 * BlockVolumeName.SHARD_BYTES)), new TreeSet<>(), List.of());
    }

    public String jobName() {
      return "check-" + index;
    }

    /** Records the result of the current check, and continues with the next one. */
    public SelfTest with(DiagnosticResult result) {
      boolean wrote =
          current().type() == Type.VOLUME && result.outcome() == DiagnosticResult.Outcome.PASSED;
      return new SelfTest(
          name,
          checks,
          index + 1,
          wrote ? files + 1 : files,
          Stream.concat(results.stream(), Stream.of(result)).toList());
    }

    @Override
    public OperationTask forHistory() {
      return new SelfTest(name, List.of(), 0, 0, results);
    }

    @Override
    public String description() {
      return "test the disks, the network and a temporary block volume";
    }
  }
}
