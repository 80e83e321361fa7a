package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.PI4;
import static org.personalcontainers.core.value.BlockVolumeName.STORE;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.VolumeId;

/** Samples for a block volume that pi1 holds with generation 1, and that moves to pi2. */
final class BlockSamples {
  private static final BlockVolumeName DATA = new BlockVolumeName("blog_data");
  private static final BrickFence FENCE = fence(2, PI1, PI2, PI3, PI4);
  private static final BlockStatus FENCING = BlockStatus.NONE.withFence(FENCE);
  private static final BlockStatus MOUNTED =
      BlockStatus.NONE.withDevice(DATA, new BlockStatus.Device(1, BlockStatus.State.MOUNTED, 1, 0));
  private static final LedgerEntry RELEASED = new LedgerEntry.BlockReleased(DATA, PI1, 1, false);

  private BlockSamples() {}

  static List<InvariantSample> all() {
    return Stream.of(attachments(), assignments(), releases(), fences())
        .flatMap(List::stream)
        .toList();
  }

  private static List<InvariantSample> attachments() {
    Step attach = attach(PI1, 1);
    Step create = new BlockStep.AttachVolume(PI1, DATA, 1, Optional.of(1L << 30));
    return List.of(
        new InvariantSample(
            PlanInvariant.PRECONDITION_NOT_MET,
            "attach on a node whose block volumes are unknown",
            held().update(PI1, s -> s.toBuilder().blocks(Optional.empty()).build()).plan(attach),
            held().plan(attach)),
        new InvariantSample(
            PlanInvariant.CREATED_TWICE,
            "create an image again",
            held().write(new LedgerEntry.BlockCreated(DATA)).plan(create),
            held().plan(create)),
        twoWriters("attach on another node", attach(PI2, 1), attach, held()),
        twoWriters("attach with another generation", attach(PI1, 2), attach, held()),
        twoWriters("grow on another node", grow(PI2), grow(PI1), held()),
        twoWriters("attach after the release", attach, held().write(RELEASED), held()),
        twoWriters("attach on a fenced node", attach, fenced(), held()),
        twoWriters("attach beside another device", attach, with(held(), PI3, MOUNTED), held()),
        twoWriters(
            "attach after a brick has lost the fence",
            attach(PI2, 3),
            with(moved(), PI3, BlockStatus.NONE),
            with(moved(), PI1, MOUNTED)));
  }

  private static List<InvariantSample> assignments() {
    return List.of(
        twoWriters(
            "assign a volume that is held",
            new WriteLedger(assigned(PI2, 3)),
            held(),
            held().write(RELEASED)));
  }

  private static List<InvariantSample> releases() {
    Step release = new WriteLedger(RELEASED);
    BlockStatus flushed = new BlockStatus(0, FENCING.devices(), FENCE, false);
    BlockStatus older = BlockStatus.NONE.withFence(fence(1, PI1, PI2, PI3, PI4));
    return List.of(
        twoWriters(
            "release while a late attach is possible",
            release,
            held(),
            with(held(), PI1, closed(1))),
        twoWriters(
            "release while the device exists",
            release,
            with(held(), PI1, MOUNTED.withDetached(Set.of(), 1)),
            with(held(), PI1, closed(1))),
        twoWriters(
            "release on the report of another node",
            new WriteLedger(new LedgerEntry.BlockReleased(DATA, PI2, 1, false)),
            release,
            with(with(held(), PI1, closed(1)), PI2, closed(1))),
        twoWriters("release after a timeout", release, held().unreachable(PI1, 600), fenced()),
        twoWriters(
            "release with a brick unobserved", release, fenced().unreachable(PI3, 5), fenced()),
        twoWriters("release with flushed rules", release, with(fenced(), PI3, flushed), fenced()),
        twoWriters("release with an older fence", release, with(fenced(), PI3, older), fenced()),
        twoWriters(
            "count the fence on the holder's own brick",
            release,
            with(with(fenced(), PI3, BlockStatus.NONE), PI1, FENCING),
            with(fenced(), PI1, FENCING)));
  }

  private static List<InvariantSample> fences() {
    Step readmit = new WriteLedger(new LedgerEntry.FenceChanged(new TreeSet<>(), 4));
    ClusterFixture confirmed = with(moved(), PI1, closed(2));
    return List.of(
        twoWriters("allow a fenced node", write(fence(2, PI1, PI1, PI2)), write(FENCE), fenced()),
        twoWriters("write an older fence", write(fence(1, PI1, PI2)), write(FENCE), fenced()),
        twoWriters("fence another node", write(fence(2, PI4, PI2)), write(FENCE), fenced()),
        twoWriters(
            "readmit an unreachable node", readmit, moved().unreachable(PI1, 600), confirmed),
        twoWriters(
            "readmit while a late attach is possible",
            readmit,
            with(moved(), PI1, closed(1)),
            confirmed),
        twoWriters(
            "readmit a node with a device",
            readmit,
            with(moved(), PI1, MOUNTED.withDetached(Set.of(), 2)),
            confirmed));
  }

  private static ClusterFixture held() {
    return ClusterFixture.converged()
        .write(new LedgerEntry.VolumePending(STORE, ClusterFixture.bricks(2)))
        .write(new LedgerEntry.VolumeCreated(STORE, new VolumeId("volume-2")))
        .write(assigned(PI1, 1))
        .updateAll(status -> status.toBuilder().blocks(Optional.of(BlockStatus.NONE)).build());
  }

  private static ClusterFixture fenced() {
    return with(with(held(), PI2, FENCING), PI3, FENCING)
        .write(new LedgerEntry.FenceChanged(FENCE.nodes(), 2));
  }

  private static ClusterFixture moved() {
    return fenced().write(RELEASED).write(assigned(PI2, 3));
  }

  private static ClusterFixture with(ClusterFixture cluster, NodeName node, BlockStatus blocks) {
    return cluster.update(node, status -> status.toBuilder().blocks(Optional.of(blocks)).build());
  }

  private static BlockStatus closed(long generation) {
    return BlockStatus.NONE.withDetached(Set.of(), generation);
  }

  private static BrickFence fence(long generation, NodeName fenced, NodeName... allowed) {
    return new BrickFence(
        generation,
        new TreeSet<>(Set.of(fenced)),
        new TreeSet<>(Stream.of(allowed).map(ClusterFixture::address).toList()));
  }

  private static LedgerEntry assigned(NodeName node, long generation) {
    return new LedgerEntry.BlockAssigned(DATA, new StackName("blog"), node, generation);
  }

  private static Step attach(NodeName node, long generation) {
    return new BlockStep.AttachVolume(node, DATA, generation, Optional.empty());
  }

  private static Step grow(NodeName node) {
    return new BlockStep.GrowVolume(node, DATA, 1, 2L << 30);
  }

  private static Step write(BrickFence fence) {
    return new BlockStep.WriteBrickFence(PI2, fence);
  }

  private static InvariantSample twoWriters(
      String title, Step step, ClusterFixture invalid, ClusterFixture valid) {
    return new InvariantSample(
        PlanInvariant.TWO_WRITERS, title, invalid.plan(step), valid.plan(step));
  }

  private static InvariantSample twoWriters(
      String title, Step invalid, Step valid, ClusterFixture cluster) {
    return new InvariantSample(
        PlanInvariant.TWO_WRITERS, title, cluster.plan(invalid), cluster.plan(valid));
  }
}
