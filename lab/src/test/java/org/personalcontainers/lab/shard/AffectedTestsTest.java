package org.personalcontainers.lab.shard;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class AffectedTestsTest {
  private final AffectedTests affected = AffectedTests.load();
  private final List<Shard> shards = Shard.load();

  private static List<String> tests(List<Shard> selected) {
    return selected.stream().flatMap(it -> it.entries().stream()).map(Shard.Entry::name).toList();
  }

  private List<String> select(String... files) {
    return tests(affected.select(shards, List.of(files), _ -> {}));
  }

  @Test
  void selectsEverythingForFileWithoutRule() {
    assertEquals(tests(shards), select("docs/architecture.md", "core/src/main/java/New.java"));
    assertEquals(tests(shards), select("lab/src/test/java/cluster/GuideRunner.java"));
  }

  @Test
  void selectsNothingForUnitTestsAndDocumentsThatNoTestRuns() {
    assertEquals(List.of(), select("docs/architecture.md", "core/src/test/java/PlanTest.java"));
  }

  @Test
  void addsUpTestsOfAllFiles() {
    assertEquals(
        List.of("SmokeTest", "TutorialTest"),
        select("docs/tutorial.md", "lab/src/test/java/SmokeTest.java"));
  }

  @Test
  void keepsNamedTestOfAffectedShard() {
    List<Shard> named = LabTestCommand.select(shards, List.of("WebUiOnNodesTest", "reboot"));
    assertEquals(
        List.of("WebUiOnNodesTest"),
        tests(affected.select(named, List.of("ui/src/main.tsx"), _ -> {})));
  }

  @Test
  void rulesNameOnlyExistingTests() {
    affected
        .rules()
        .values()
        .forEach(names -> assertDoesNotThrow(() -> LabTestCommand.select(shards, names)));
  }
}
