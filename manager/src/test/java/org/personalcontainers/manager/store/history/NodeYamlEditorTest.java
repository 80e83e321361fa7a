package org.personalcontainers.manager.store.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

class NodeYamlEditorTest {
  private static final NodeName PI2 = new NodeName("pi2");

  private static final String YAML =
      """
      # our home
      cluster: home
      nodes:   # in the cellar
        pi1: {address: 192.0.2.11}
        pi2: {address: 192.0.2.12}   # the loud one

        # in the attic
        pi3:
          address: "2001:db8::13"
          availability: drain

      managers: [pi1]   # for now
      storage: {driver: local}
      """;

  private static final String TWO =
      """
      # our home
      cluster: home
      nodes:
        pi1: {address: 192.0.2.11}
        pi2: {address: 192.0.2.12}
      """;

  @Test
  void labelKeepsOtherLinesAndTrailingComment() {
    String changed = NodeYamlEditor.edit(YAML, LabeledSpecs.withLabel(YAML, PI2), PI2);
    assertEquals(
        YAML.replace(
            "pi2: {address: 192.0.2.12}",
            "pi2: {address: 192.0.2.12, labels: {more: \"it's \\\"so\\\"\"}}"),
        changed);
  }

  @Test
  void multiLineNodeBecomesOneLine() {
    NodeName pi3 = new NodeName("pi3");
    String changed = NodeYamlEditor.edit(YAML, LabeledSpecs.withLabel(YAML, pi3), pi3);
    assertTrue(
        changed.contains(
            "  # in the attic\n"
                + "  pi3: {address: \"2001:db8::13\", labels: {more: \"it's \\\"so\\\"\"},"
                + " availability: drain}\n\n"
                + "managers: [pi1]   # for now\n"),
        changed);
  }

  @Test
  void removesOnlyLineOfRemovedNode() {
    ClusterSpec spec = LabeledSpecs.parse(YAML);
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(spec.nodes());
    nodes.remove(PI2);
    String changed = NodeYamlEditor.edit(YAML, spec.withNodes(nodes), PI2);
    assertEquals(YAML.replace("  pi2: {address: 192.0.2.12}   # the loud one\n", ""), changed);
  }

  @Test
  void appendsNewNodeAfterOthers() {
    NodeName pi4 = new NodeName("pi4");
    String changed = NodeYamlEditor.edit(YAML, withNode(YAML, pi4, "192.0.2.14"), pi4);
    assertEquals(YAML.replace("drain\n", "drain\n  pi4: {address: 192.0.2.14}\n"), changed);
  }

  private static ClusterSpec withNode(String yaml, NodeName name, String address) {
    ClusterSpec spec = LabeledSpecs.parse(yaml);
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(spec.nodes());
    nodes.put(name, NodeSpec.of(name, new IpAddress(address)));
    return spec.withNodes(nodes);
  }

  /** Three nodes default to replicated storage, but these two nodes use local storage. */
  @Test
  void thirdNodeKeepsLocalDriver() {
    assertStaysLocal("", "storage: {driver: local}\n");
  }

  /** A duplicate section is invalid, and regenerating the file would lose all comments. */
  @Test
  void addsDriverToExistingStorageSection() {
    assertStaysLocal(
        """
        storage:   # on the cards
            # films
            volumes:
                media: {mount: /srv/media}
        """,
        """
        storage:   # on the cards
            driver: local
            # films
            volumes:
                media: {mount: /srv/media}
        """);
    assertStaysLocal(
        "storage: {volumes: {media: {mount: /srv/media}}}   # films\n",
        "storage: {driver: local, volumes: {media: {mount: /srv/media}}}   # films\n");
    assertStaysLocal("storage: {}\n", "storage: {driver: local}\n");
    assertStaysLocal(
        "storage: {}\nnetworks:\n  web:\n    driver: overlay\n",
        "storage: {driver: local}\nnetworks:\n  web:\n    driver: overlay\n");
    assertStaysLocal("storage:\n# later\n", "storage:\n  driver: local\n# later\n");
  }

  /**
   * Adds a third node and checks the storage section.
   *
   * @param before the section with two nodes
   * @param after the expected section with three nodes
   */
  private static void assertStaysLocal(String before, String after) {
    NodeName pi3 = new NodeName("pi3");
    String yaml = TWO + before;
    assertEquals(
        TWO + "  pi3: {address: 192.0.2.13}\n" + after,
        NodeYamlEditor.edit(yaml, withNode(yaml, pi3, "192.0.2.13"), pi3));
  }

  /**
   * The spec asked for replicated storage that was never created, and one of the three nodes is
   * removed.
   */
  @Test
  void replacesExistingDriver() {
    assertBecomesLocal(
        """
        storage:
          # one day
          driver: gluster   # as at work
          volumes:
            media: {mount: /srv/media}
        """);
    assertBecomesLocal("storage: {driver: gluster}   # one day\n");
    assertBecomesLocal("storage: {volumes: {media: {mount: /srv/media}}, driver: gluster}\n");
  }

  private static void assertBecomesLocal(String before) {
    String after = TWO + before.replace("driver: gluster", "driver: local");
    assertEquals(
        after,
        NodeYamlEditor.edit(
            TWO + "  pi3: {address: 192.0.2.13}\n" + before,
            LabeledSpecs.parse(after),
            new NodeName("pi3")));
  }

  @Test
  void regeneratesFileThatCannotBeEdited() {
    String flow =
        "cluster: home\nnodes: {pi1: {address: 192.0.2.11}, pi2: {address: 192.0.2.12}}\n";
    ClusterSpec desired = LabeledSpecs.withLabel(flow, PI2);
    String changed = NodeYamlEditor.edit(flow, desired, PI2);
    assertEquals(ClusterYaml.print(desired), changed);
    assertEquals(desired, LabeledSpecs.parse(changed));
  }
}
