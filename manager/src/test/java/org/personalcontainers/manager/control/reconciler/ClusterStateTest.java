package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.preview.FreshNodes;

/** Tests the JSON encoding of the cluster state. */
class ClusterStateTest {
  private static final JsonCodec<ClusterState> CODEC = JsonCodec.large(ClusterState.class);
  private static final ClusterState INITIAL =
      ClusterState.initial(FreshNodes.spec(3), Ledger.empty(new ClusterId("test")));

  private static String text(ClusterState state) {
    return new String(CODEC.write(state), StandardCharsets.UTF_8);
  }

  @Test
  void roundTripsStateWithoutStacks() {
    assertFalse(text(INITIAL).contains("stacks\":{\"blog"), text(INITIAL));
    assertFalse(text(INITIAL).contains("\"desired\""), text(INITIAL));
    assertEquals(new TreeMap<>(), CODEC.read(CODEC.write(INITIAL)).stacks());
  }

  @Test
  void roundTripsDesiredStacks() {
    DesiredStack stopped = new DesiredStack.Stopped(ContentHash.of(new byte[0]), Optional.empty());
    ClusterState state =
        INITIAL.withStacks(
            new TreeMap<>(
                Map.of(
                    new StackName("blog"),
                    new DesiredStack.Removed(),
                    new StackName("shop"),
                    stopped)));
    assertEquals(state, CODEC.read(CODEC.write(state)));
    assertEquals(INITIAL, state.withStacks(new TreeMap<>()));
  }
}
