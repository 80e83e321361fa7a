package org.personalcontainers.manager.workload.stack;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.NetworkAttachments;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;

/**
 * Records which stack has each network of the pool. A stack keeps its network while it has a
 * revision, so a rollback or a start never meets another stack there.
 */
public record IngressNetworkAssignments(StackRepository repository) {
  private static final String KIND = "ingress-network";

  /** The content of a network's document. It stays when the stack is removed. */
  public record Assignment(StackName stack) {}

  /**
   * Returns the stack's network, or a free one. Those that the ingress has come first. Of these, it
   * prefers the one that was assigned longest ago, because containers take time to stop.
   */
  public int choose(StackName stack, Map<StackName, DesiredStack> desired) {
    int attached = IngressNetworks.attached(desired).orElse(IngressNetworks.DEFAULT_POOL_SIZE);
    // One commit can deploy several stacks, whose assignments are not stored yet.
    List<Integer> running =
        desired.entrySet().stream()
            .filter(other ->
                !other.getKey().equals(stack)
                    && !StackCatalogue.INGRESS_STACKS.contains(other.getKey()))
            .flatMap(other -> IngressNetworks.usedBy(other.getKey(), other.getValue()).stream())
            .toList();
    List<Integer> candidates =
        IntStream.rangeClosed(1, IngressNetworks.MAX_POOL_SIZE)
            .boxed()
            .filter(number -> !running.contains(number))
            .toList();
    return candidates.stream()
        .filter(number -> isAssignedTo(stack, number))
        .findFirst()
        .or(() ->
            candidates.stream()
                .filter(number -> !isTaken(stack, number))
                .min(
                    Comparator.<Integer>comparingInt(number -> Math.max(number, attached))
                        .thenComparingLong(this::revision)))
        .orElseThrow(() ->
            ApiException.conflict(
                "all " + IngressNetworks.MAX_POOL_SIZE + " networks for isolated stacks are in use",
                "remove a stack, or name the network proxy_traefik in the compose file"));
  }

  /**
   * Returns whether a concurrent deployment has taken the network for which the stack was rendered.
   */
  public boolean isTaken(StackName stack, RenderedStack rendered) {
    return number(stack, rendered).filter(number -> isTaken(stack, number)).isPresent();
  }

  private boolean isTaken(StackName stack, int number) {
    return holder(number)
        .filter(other -> !other.equals(stack) && repository.nextNumber(other) > 1)
        .isPresent();
  }

  /** Returns the assignment that must be stored with a revision. */
  public List<DocumentWrite> writes(StackName stack, RenderedStack rendered) {
    return number(stack, rendered).filter(number -> !isAssignedTo(stack, number)).stream()
        .<DocumentWrite>map(number ->
            new DocumentWrite.Put(
                DocumentName.of(KIND, number),
                revision(number),
                DocumentContent.of(
                    JsonCodec.stored(Assignment.class).write(new Assignment(stack)))))
        .toList();
  }

  private static Optional<Integer> number(StackName stack, RenderedStack rendered) {
    return StackCatalogue.INGRESS_STACKS.contains(stack)
        ? Optional.empty()
        : NetworkAttachments.poolNumber(stack, rendered);
  }

  private boolean isAssignedTo(StackName stack, int number) {
    return holder(number).equals(Optional.of(stack));
  }

  private Optional<StackName> holder(int number) {
    return Optional.ofNullable(repository.documents().get(DocumentName.of(KIND, number)))
        .map(document ->
            JsonCodec.stored(Assignment.class).read(document.content().bytes()).stack());
  }

  private long revision(int number) {
    return DocumentWrite.revisionIn(repository.documents(), DocumentName.of(KIND, number));
  }
}
