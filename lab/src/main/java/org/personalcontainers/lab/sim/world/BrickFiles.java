package org.personalcontainers.lab.sim.world;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;

/** The brick directories on one disk. */
record BrickFiles(SortedMap<VolumeName, Root> roots) {
  static final BrickFiles NONE = new BrickFiles(new TreeMap<>());

  BrickFiles {
    roots = SortedCopies.copy(roots);
  }

  /** The contents of one volume's brick root. */
  record Root(
      HostPath path, SortedMap<Integer, BrickId> markers, SortedMap<Integer, Directory> bricks) {
    Root {
      markers = SortedCopies.copy(markers);
      bricks = SortedCopies.copy(bricks);
    }

    Root emptied() {
      TreeMap<Integer, Directory> empty = new TreeMap<>(bricks);
      empty.replaceAll((number, old) -> Directory.of(new BrickContent.Empty(), old.kind()));
      return new Root(path, markers, empty);
    }

    BrickRootContent toStatus() {
      TreeMap<Integer, BrickContent> contents = new TreeMap<>();
      bricks.forEach((number, directory) -> contents.put(number, directory.content()));
      return new BrickRootContent(markers, contents);
    }
  }

  /**
   * A brick directory.
   *
   * @param written how many of the volume's writes it has
   */
  record Directory(BrickContent content, Kind kind, long written, MountStatus.Tree tree) {
    static final Directory EMPTY = of(new BrickContent.Empty(), Kind.DATA);

    static Directory of(BrickContent content, Kind kind) {
      return new Directory(content, kind, 0, MountStatus.Tree.INCOMPLETE);
    }

    Directory with(MountStatus.Tree newTree) {
      return new Directory(content, kind, written, newTree);
    }

    Directory withWritten(long total) {
      return new Directory(content, kind, total, tree);
    }
  }

  /** Whether a brick stores data or is an arbiter. */
  enum Kind {
    DATA,
    ARBITER
  }

  @Nullable Directory directory(VolumeName volume, int number) {
    Root root = roots.get(volume);
    return root == null ? null : root.bricks().get(number);
  }

  BrickFiles with(VolumeName volume, BrickLocation location, Directory directory) {
    Root root = root(volume, location);
    TreeMap<Integer, Directory> updated = new TreeMap<>(root.bricks());
    updated.put(location.number(), directory);
    return with(volume, new Root(root.path(), root.markers(), updated));
  }

  /** Removes a directory and its marker, if the marker is that of the location. */
  BrickFiles without(VolumeName volume, BrickLocation location) {
    Root root = root(volume, location);
    TreeMap<Integer, BrickId> markers = new TreeMap<>(root.markers());
    TreeMap<Integer, Directory> bricks = new TreeMap<>(root.bricks());
    if (!markers.remove(location.number(), location.id())) {
      return this;
    }
    bricks.remove(location.number());
    return with(volume, new Root(root.path(), markers, bricks));
  }

  /** Returns the same directories and markers with empty contents. */
  BrickFiles emptied() {
    TreeMap<VolumeName, Root> emptiedRoots = new TreeMap<>();
    roots.forEach((volume, root) -> emptiedRoots.put(volume, root.emptied()));
    return new BrickFiles(emptiedRoots);
  }

  BrickFiles withMarker(VolumeName volume, BrickLocation location) {
    Root root = root(volume, location);
    TreeMap<Integer, BrickId> updated = new TreeMap<>(root.markers());
    updated.put(location.number(), location.id());
    return with(volume, new Root(root.path(), updated, root.bricks()));
  }

  BrickFiles with(VolumeName volume, int number, MountStatus.Tree tree) {
    Root root = roots.get(volume);
    Directory directory = directory(volume, number);
    if (root == null || directory == null) {
      return this;
    }
    TreeMap<Integer, Directory> updated = new TreeMap<>(root.bricks());
    updated.put(number, directory.with(tree));
    return with(volume, new Root(root.path(), root.markers(), updated));
  }

  private Root root(VolumeName volume, BrickLocation location) {
    Root root = roots.get(volume);
    return root == null ? new Root(location.root(), new TreeMap<>(), new TreeMap<>()) : root;
  }

  private BrickFiles with(VolumeName volume, Root root) {
    TreeMap<VolumeName, Root> updated = new TreeMap<>(roots);
    updated.put(volume, root);
    return new BrickFiles(updated);
  }
}
