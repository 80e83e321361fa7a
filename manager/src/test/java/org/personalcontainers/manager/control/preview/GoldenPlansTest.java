package org.personalcontainers.manager.control.preview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.NodeName;

/**
 * Each folder contains a spec, a ledger, the desired stacks, each node's observation, and the
 * expected preview as text. {@code -Dgolden=write} regenerates the previews, and {@code
 * -Dcase=NAME} runs one folder.
 */
class GoldenPlansTest {
  private static final Path CASES = Path.of("src/test/resources/plans");
  private static final int MIN_CASES = 15;

  @TestFactory
  Stream<DynamicTest> matchesGoldenPlans() throws IOException {
    List<Path> cases;
    try (Stream<Path> folders = Files.list(CASES)) {
      cases = folders.sorted().toList();
    }
    assertTrue(cases.size() >= MIN_CASES, "too few cases: " + cases);
    List<Path> selected = cases.stream().filter(GoldenPlansTest::isSelected).toList();
    assertFalse(selected.isEmpty(), "no case with that name in " + CASES);
    return selected.stream()
        .map(folder -> DynamicTest.dynamicTest(folder.getFileName().toString(), () -> run(folder)));
  }

  private static boolean isSelected(Path folder) {
    String only = System.getProperty("case", "");
    return only.isEmpty() || folder.getFileName().toString().equals(only);
  }

  private static void run(Path folder) throws IOException {
    PlanningInput input = input(folder);
    PlanPreview preview = ValidatingPlanner.previewAndValidate(input);
    Path golden = folder.resolve("plan.txt");
    if (System.getProperty("golden", "").equals("write")) {
      Files.writeString(golden, text(preview));
    }
    assertEquals(Files.readString(golden), text(preview), "plan.txt");
  }

  private static String text(PlanPreview preview) {
    StringBuilder text = new StringBuilder();
    int number = 1;
    for (Plan pass : preview.passes()) {
      text.append("pass ").append(number++).append('\n').append(PlanLines.format(pass));
    }
    String remaining = PlanLines.format(preview.remaining());
    return text.append(remaining.isEmpty() ? "nothing left to do\n" : "remaining\n" + remaining)
        .toString();
  }

  private static PlanningInput input(Path folder) throws IOException {
    TreeMap<NodeName, Observation> observations = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder.resolve("observations"))) {
      files.forEach(file -> observations.put(node(file), observation(file)));
    }
    GoldenDesiredState desired = GoldenDesiredState.of(folder);
    return new PlanningInput(
        spec(folder.resolve("cluster.yml")),
        observations,
        JsonCodec.stored(Ledger.class).read(Files.readAllBytes(folder.resolve("ledger.json"))),
        desired.stacks(),
        desired.certificates());
  }

  private static NodeName node(Path file) {
    return new NodeName(file.getFileName().toString().replace(".json", ""));
  }

  private static Observation observation(Path file) {
    try {
      return AgentMessageCodec.readObservation(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ClusterSpec spec(Path file) throws IOException {
    return switch (ClusterYaml.parse(file.toString(), Files.readString(file))) {
      case ClusterSpecResult.Valid valid -> valid.spec();
      case ClusterSpecResult.Invalid invalid ->
          throw new AssertionError(invalid.problems().toString());
    };
  }
}
