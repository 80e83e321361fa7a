package org.personalcontainers.core.ledger;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * Records which node may write to each block volume, and which nodes are fenced.
 *
 * @param generation the highest generation that was given to an assignment or a fence
 * @param fenceGeneration the generation of the last change to the fenced nodes
 */
public record BlockLedger(
    long generation,
    SortedMap<BlockVolumeName, Volume> volumes,
    SortedSet<NodeName> fenced,
    long fenceGeneration) {
  public static final BlockLedger NONE = new BlockLedger(0, new TreeMap<>(), new TreeSet<>(), 0);

  public BlockLedger {
    volumes = SortedCopies.copy(volumes);
    fenced = SortedCopies.copy(fenced);
  }

  /**
   * A block volume and its last assignment to a node.
   *
   * @param held false once that node is confirmed to be unable to write to it
   * @param created whether the image was seen mounted, so that it must never be created again
   */
  public record Volume(
      StackName stack, NodeName node, long generation, boolean held, boolean created) {
    public Optional<NodeName> holder() {
      return held ? Optional.of(node) : Optional.empty();
    }
  }

  public Optional<Volume> volume(BlockVolumeName name) {
    return Optional.ofNullable(volumes.get(name));
  }

  public Optional<NodeName> holder(BlockVolumeName name) {
    return volume(name).flatMap(Volume::holder);
  }

  public List<BlockVolumeName> heldBy(NodeName node) {
    return volumes.keySet().stream()
        .filter(name -> holder(name).equals(Optional.of(node)))
        .toList();
  }

  /** Returns empty if the entry is not a valid transition. */
  Optional<BlockLedger> write(LedgerEntry.BlockEntry entry) {
    return switch (entry) {
      case LedgerEntry.BlockAssigned(var name, var stack, var node, long next) -> {
        Optional<Volume> old = volume(name);
        boolean valid =
            !fenced.contains(node)
                && old.filter(it -> it.held() || it.generation() >= next).isEmpty();
        boolean created = old.filter(Volume::created).isPresent();
        yield Optional.of(with(name, new Volume(stack, node, next, true, created)))
            .filter(_ -> valid);
      }
      case LedgerEntry.BlockCreated(var name) ->
          volume(name)
              .map(it ->
                  with(name, new Volume(it.stack(), it.node(), it.generation(), it.held(), true)));
      case LedgerEntry.BlockReleased(var name, _, long released, _) ->
          volume(name)
              .filter(it -> it.held() && it.generation() == released)
              .map(it ->
                  with(name, new Volume(it.stack(), it.node(), released, false, it.created())));
      case LedgerEntry.BlockDeleted(var name) ->
          volume(name)
              .filter(it -> !it.held())
              .map(_ ->
                  new BlockLedger(
                      generation, SortedCopies.without(volumes, name), fenced, fenceGeneration));
      case LedgerEntry.FenceChanged(var nodes, long next) ->
          Optional.of(new BlockLedger(Math.max(generation, next), volumes, nodes, next))
              .filter(_ -> next > fenceGeneration && next >= generation);
    };
  }

  private BlockLedger with(BlockVolumeName name, Volume volume) {
    return new BlockLedger(
        Math.max(generation, volume.generation()),
        SortedCopies.with(volumes, name, volume),
        fenced,
        fenceGeneration);
  }
}
