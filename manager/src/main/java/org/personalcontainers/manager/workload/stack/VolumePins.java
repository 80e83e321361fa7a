package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Records the kind of each named volume, and the node of a local one. The record outlives its
 * stack, as the volume does, so that a service is not started with an empty volume while that node
 * is down.
 */
public record VolumePins(SortedMap<DocumentName, StoredDocument> documents) {
  private static final String KIND = "volume-pins";
  private static final JsonCodec<StoredPins> CODEC = JsonCodec.stored(StoredPins.class);

  /** The document of one stack. */
  public record StoredPins(List<Entry> pins) {
    public StoredPins {
      pins = List.copyOf(pins);
    }
  }

  /**
   * The location of one volume, as one stack knows it.
   *
   * @param volume see {@link VolumeMount#volume}
   * @param moved whether the data was moved there, so that a rollback must not use an earlier node
   */
  public record Entry(
      String volume,
      StackName stack,
      @StoredDefault("\"local\"") StorageKind kind,
      Optional<NodeName> node,
      @StoredDefault("false") boolean moved) {
    Entry(String volume, StackName stack, VolumeLocation location, boolean moved) {
      this(volume, stack, location.kind(), location.node(), moved);
    }

    public VolumeLocation location() {
      return new VolumeLocation(kind, node);
    }
  }

  /**
   * The node of one local volume.
   *
   * @param volume the name in Docker
   */
  public record Pin(String volume, StackName stack, NodeName node) {}

  /** Returns the local volumes of all stacks. */
  public List<Pin> all() {
    return entries().stream()
        .flatMap(entry ->
            entry.node().map(node -> new Pin(entry.volume(), entry.stack(), node)).stream())
        .toList();
  }

  /** Returns the records of all kinds and stacks. */
  public List<Entry> entries() {
    return documents.values().stream()
        .filter(document -> document.name().value().startsWith(KIND + "/"))
        .flatMap(document -> CODEC.read(document.content().bytes()).pins().stream())
        .toList();
  }

  private SortedMap<String, Entry> of(StackName stack) {
    SortedMap<String, Entry> own = new TreeMap<>();
    Stream.ofNullable(documents.get(DocumentName.of(KIND, stack)))
        .flatMap(document -> CODEC.read(document.content().bytes()).pins().stream())
        .forEach(entry -> own.put(entry.volume(), entry));
    return own;
  }

  /**
   * Returns the records that a rendered file contradicts, because their data was moved after it was
   * rendered. A deployment can change the node of a local volume, and a rollback undoes that.
   */
  public List<Entry> contradictedBy(StackName stack, RenderedStack rendered, boolean compareNodes) {
    SortedMap<String, Entry> own = of(stack);
    return (own.isEmpty() ? List.<VolumeMount>of() : NamedVolumes.mounts(rendered, stack))
        .stream()
            .flatMap(mount ->
                Stream.ofNullable(own.get(mount.volume()))
                    .filter(entry ->
                        entry.kind() != mount.kind()
                            || (compareNodes
                                && entry.moved()
                                && !mount.location().equals(Optional.of(entry.location())))))
            .toList();
  }

  /** Returns the write that records the volumes of a revision, or none if they are recorded. */
  public List<DocumentWrite> writes(StackName stack, RenderedStack rendered) {
    SortedMap<String, Entry> own = of(stack);
    for (VolumeMount mount : NamedVolumes.mounts(rendered, stack)) {
      mount
          .location()
          .filter(_ -> mount.definition() != VolumeMount.Definition.PATH)
          .map(location -> new Entry(mount.volume(), stack, location, false))
          .ifPresent(entry ->
              own.merge(
                  entry.volume(),
                  entry,
                  (old, next) -> old.location().equals(next.location()) ? old : next));
    }
    return write(stack, own);
  }

  /** Returns the writes that record moved volumes for this stack, and forget them in all others. */
  public List<DocumentWrite> move(StackName stack, Map<String, VolumeLocation> moves) {
    SortedMap<String, Entry> own = of(stack);
    moves.forEach((volume, location) -> own.put(volume, new Entry(volume, stack, location, true)));
    return Stream.concat(
            write(stack, own).stream(),
            forget(moves.keySet()).stream()
                .filter(other -> !other.name().equals(DocumentName.of(KIND, stack))))
        .toList();
  }

  /** Returns the writes that forget deleted volumes, so that their kind is chosen again. */
  public List<DocumentWrite> forget(Set<String> volumes) {
    List<DocumentWrite> writes = new ArrayList<>();
    for (StackName stack : entries().stream().map(Entry::stack).distinct().toList()) {
      SortedMap<String, Entry> rest = of(stack);
      rest.keySet().removeAll(volumes);
      writes.addAll(write(stack, rest));
    }
    return writes;
  }

  private List<DocumentWrite> write(StackName stack, SortedMap<String, Entry> entries) {
    DocumentName name = DocumentName.of(KIND, stack);
    long revision =
        Optional.ofNullable(documents.get(name))
            .map(StoredDocument::revision)
            .orElse(DocumentWrite.ABSENT);
    var content = DocumentContent.of(CODEC.write(new StoredPins(List.copyOf(entries.values()))));
    return entries.equals(of(stack))
        ? List.of()
        : List.of(new DocumentWrite.Put(name, revision, content));
  }
}
