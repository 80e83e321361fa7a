package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Records which node holds each named volume. The record outlives its stack, as the volume does, so
 * that a service is not started with an empty volume while that node is down.
 */
public record VolumePins(SortedMap<DocumentName, StoredDocument> documents) {
  private static final String KIND = "volume-pins";
  private static final JsonCodec<StoredPins> CODEC = JsonCodec.stored(StoredPins.class);

  /** The document of one stack. */
  public record StoredPins(List<Pin> pins) {
    public StoredPins {
      pins = List.copyOf(pins);
    }
  }

  /**
   * The node of one volume.
   *
   * @param volume the name in Docker
   */
  public record Pin(String volume, StackName stack, NodeName node) {}

  /** Returns the pins of all stacks. */
  public List<Pin> all() {
    return documents.values().stream()
        .filter(document -> document.name().value().startsWith(KIND + "/"))
        .flatMap(document -> CODEC.read(document.content().bytes()).pins().stream())
        .toList();
  }

  /** Returns the write that records the pins of a revision, or none if they are recorded. */
  public List<DocumentWrite> writes(StackName stack, RenderedStack rendered) {
    SortedMap<String, NodeName> current = NamedVolumes.pins(rendered, stack);
    DocumentName name = DocumentName.of(KIND, stack);
    Optional<StoredDocument> stored = Optional.ofNullable(documents.get(name));
    SortedMap<String, NodeName> nodes = new TreeMap<>();
    stored.stream()
        .flatMap(document -> CODEC.read(document.content().bytes()).pins().stream())
        .forEach(pin -> nodes.put(pin.volume(), pin.node()));
    if (nodes.entrySet().containsAll(current.entrySet())) {
      return List.of();
    }
    nodes.putAll(current);
    List<Pin> pins = new ArrayList<>();
    nodes.forEach((volume, node) -> pins.add(new Pin(volume, stack, node)));
    return List.of(
        new DocumentWrite.Put(
            name,
            stored.map(StoredDocument::revision).orElse(DocumentWrite.ABSENT),
            DocumentContent.of(CODEC.write(new StoredPins(pins)))));
  }
}
