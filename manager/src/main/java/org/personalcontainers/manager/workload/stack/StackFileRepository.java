package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * The large configs and secrets of stacks. They do not fit into the document of a revision, which
 * refers to them by hash. The revisions of a stack share a file that does not change.
 */
public record StackFileRepository(SortedMap<DocumentName, StoredDocument> documents) {
  static final String KIND = "stack-file";

  /** Leaves room for the cluster state in the same commit. */
  static final int CHUNK_BYTES = 128 * 1024;

  /** Smaller content stays in the revision, which limits the number of documents. */
  private static final int MAX_INLINE_BYTES = 4096;

  /** Returns the stack without its large content, which is added to the map in chunks. */
  public static RenderedStack detach(
      StackName name, RenderedStack stack, Map<DocumentName, String> chunks) {
    return map(
        stack,
        object -> {
          if (object.compressed().isEmpty() || object.encodedLength() <= MAX_INLINE_BYTES) {
            return object;
          }
          SwarmConfigOrSecret.Compressed content = object.compressed().get();
          String text = content.text().orElseThrow();
          int start = 0;
          for (Chunk chunk : chunks(name, content)) {
            chunks.put(chunk.name(), text.substring(start, start + chunk.bytes()));
            start += chunk.bytes();
          }
          return object.withCompressedText(Optional.empty());
        });
  }

  /** Returns the stack with its large content, or empty if that is no longer stored. */
  public Optional<RenderedStack> attach(StackName name, RenderedStack stack) {
    return referenced(name, stack).allMatch(chunk -> documents.containsKey(chunk.name()))
        ? Optional.of(
            map(
                stack,
                object ->
                    detached(object)
                        .map(content -> object.withCompressedText(Optional.of(read(name, content))))
                        .orElse(object)))
        : Optional.empty();
  }

  private String read(StackName name, SwarmConfigOrSecret.Compressed content) {
    return chunks(name, content).stream()
        .map(chunk -> Objects.requireNonNull(documents.get(chunk.name())).content().text())
        .collect(Collectors.joining());
  }

  record Chunk(DocumentName name, int bytes) {}

  /** Returns the documents that a stored stack refers to. */
  static Stream<Chunk> referenced(StackName name, RenderedStack stack) {
    return Stream.concat(stack.configs().values().stream(), stack.secrets().values().stream())
        .flatMap(object -> detached(object).stream())
        .flatMap(content -> chunks(name, content).stream());
  }

  /** Returns the stacks that have stored files. */
  Set<StackName> stacks() {
    return stored().map(document -> stackOf(document.name())).collect(Collectors.toSet());
  }

  /** Returns the stack of a file or revision. */
  static StackName stackOf(DocumentName name) {
    return new StackName(name.value().split("/", -1)[1]);
  }

  /** Returns deletions for the files that no revision refers to. */
  List<DocumentWrite> deleteUnused() {
    Set<DocumentName> used = new HashSet<>();
    for (StackName name : stacks()) {
      StackRepository repository = new StackRepository(documents);
      Stream.concat(repository.revisions(name).stream(), repository.pending(name).stream())
          .flatMap(revision -> referenced(name, revision.stack()))
          .forEach(chunk -> used.add(chunk.name()));
    }
    return stored()
        .filter(document -> !used.contains(document.name()))
        .<DocumentWrite>map(StoredDocument::deletion)
        .toList();
  }

  private Stream<StoredDocument> stored() {
    return documents.values().stream()
        .filter(document -> document.name().value().startsWith(KIND + "/"));
  }

  private static Optional<SwarmConfigOrSecret.Compressed> detached(SwarmConfigOrSecret object) {
    return object.compressed().filter(content -> content.text().isEmpty());
  }

  private static List<Chunk> chunks(StackName name, SwarmConfigOrSecret.Compressed content) {
    List<Chunk> chunks = new ArrayList<>();
    for (int start = 0; start < content.length(); start += CHUNK_BYTES) {
      chunks.add(
          new Chunk(
              DocumentName.of(KIND, name + "/" + content.hash().value() + "." + chunks.size()),
              Math.min(CHUNK_BYTES, content.length() - start)));
    }
    return chunks;
  }

  private static RenderedStack map(RenderedStack stack, UnaryOperator<SwarmConfigOrSecret> change) {
    SortedMap<ContentHashedName, SwarmConfigOrSecret> configs = new TreeMap<>(stack.configs());
    SortedMap<ContentHashedName, SwarmConfigOrSecret> secrets = new TreeMap<>(stack.secrets());
    configs.replaceAll((_, object) -> change.apply(object));
    secrets.replaceAll((_, object) -> change.apply(object));
    return new RenderedStack(stack.compose(), configs, secrets);
  }
}
