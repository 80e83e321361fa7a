package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.BrickLocation;

/** A task whose phase is in the ledger, because other planners depend on it. */
public sealed interface DataTask extends OperationTask {
  /** The phases, in order. */
  enum Phase {
    /** No data is changed yet. */
    PREPARING,
    WORKING,
    /** The leader updates the stack's documents, and ends the operation in the same commit. */
    COMMITTING
  }

  Phase phase();

  DataTask withPhase(Phase next);

  /** Returns all data that the task reads, writes or deletes. */
  List<DataLocation> locations();

  /**
   * Saves all copies of the shards that differ, and then replaces them with the one on a node. The
   * stack is stopped until the operation ends.
   *
   * @param saveAs the name of the directory for the saved copies
   */
  record ResolveCopies(
      StackName stack,
      BlockVolumeName name,
      SortedSet<Integer> shards,
      BrickLocation keep,
      String saveAs,
      Phase phase)
      implements DataTask {
    public ResolveCopies {
      shards = SortedCopies.copy(shards);
    }

    public HostPath saveDirectory(BrickLocation brick) {
      return new HostPath(SplitBrainChoice.saveDirectory(brick.path(), saveAs));
    }

    @Override
    public List<DataLocation> locations() {
      return List.of(new DataLocation.Block(name));
    }

    @Override
    public DataTask withPhase(Phase next) {
      return new ResolveCopies(stack, name, shards, keep, saveAs, next);
    }

    @Override
    public String description() {
      return "repair volume " + name + " from the copy on " + keep.node();
    }
  }

  /**
   * Copies a stack's data and makes the stack use the copy. The stack is stopped from the second
   * phase until the operation ends. It changes only when the operation succeeds.
   *
   * @param name the name under which the stack's documents record the data
   * @param copies two if the data gets to another node's disk through the shared volume
   * @param limitBytes the size limit of the block volume, if one is involved
   * @param node the node to which a new block volume moves afterwards
   */
  record MoveData(
      StackName stack,
      String name,
      List<Copy> copies,
      long limitBytes,
      Optional<NodeName> node,
      Phase phase)
      implements DataTask {
    public MoveData {
      copies = List.copyOf(copies);
    }

    /** A copy and the node that makes it. */
    public record Copy(NodeName node, DataLocation from, DataLocation to) {}

    @Override
    public List<DataLocation> locations() {
      return copies.stream().flatMap(copy -> Stream.of(copy.from(), copy.to())).toList();
    }

    public DataLocation source() {
      return copies.getFirst().from();
    }

    public DataLocation target() {
      return copies.getLast().to();
    }

    @Override
    public DataTask withPhase(Phase next) {
      return new MoveData(stack, name, copies, limitBytes, node, next);
    }

    @Override
    public String description() {
      return "move " + source().description() + " to " + target().description();
    }
  }

  /**
   * Deletes data that no stack uses.
   *
   * @param stack the stack that had the data; it cannot be deployed during the operation
   * @param via the node that deletes the images of block volumes
   */
  record DeleteData(
      Optional<StackName> stack, List<DataLocation> locations, NodeName via, Phase phase)
      implements DataTask {
    public DeleteData {
      locations = List.copyOf(locations);
    }

    @Override
    public DataTask withPhase(Phase next) {
      return new DeleteData(stack, locations, via, next);
    }

    @Override
    public String description() {
      return locations.stream()
          .map(DataLocation::description)
          .collect(Collectors.joining(", ", "delete ", ""));
    }
  }
}
