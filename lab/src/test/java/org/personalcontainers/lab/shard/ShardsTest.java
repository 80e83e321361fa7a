package org.personalcontainers.lab.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.personalcontainers.lab.drill.DrillCommand;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.shard.Shard.Entry;
import org.yaml.snakeyaml.Yaml;

/** Checks that lab/shards.yml is complete, and that the GitHub workflow runs all of it. */
class ShardsTest {
  private final List<Shard> shards = Shard.load();

  @Test
  void listsEveryRealNodeTestOnce() throws IOException {
    List<String> classes = new ArrayList<>(taggedLabClasses());
    classes.addAll(taggedClassesOfOtherModules());
    assertListedOnce(classes, Entry::isClass);
  }

  @Test
  void listsEveryDrillOnce() {
    assertListedOnce(new DrillCommand().drillNames(), Entry::isDrill);
  }

  @Test
  void workflowRunsEveryShard() throws IOException {
    Map<String, Object> workflow =
        new Yaml().load(Files.readString(Checkout.file(".github/workflows/shards.yml")));
    JsonNode jobs = new ObjectMapper().valueToTree(workflow.get("jobs"));
    assertEquals(
        LabTestCommand.select(shards, List.of()).stream().map(Shard::name).toList(),
        jobs.requiredAt("/shard/strategy/matrix/shard")
            .valueStream()
            .map(JsonNode::asText)
            .toList());
  }

  private void assertListedOnce(List<String> existing, Predicate<Entry> kind) {
    List<String> surplus = new ArrayList<>();
    shards.forEach(
        shard -> shard.entries().stream().filter(kind).forEach(entry -> surplus.add(entry.name())));
    List<String> missing = new ArrayList<>();
    for (String name : existing) {
      if (!surplus.remove(name)) {
        missing.add(name);
      }
    }
    assertTrue(missing.isEmpty(), "add these to lab/shards.yml: " + missing);
    assertTrue(surplus.isEmpty(), "unknown or listed twice in lab/shards.yml: " + surplus);
  }

  private static List<String> taggedLabClasses() {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(
                        selectClasspathRoots(Set.of(Checkout.file("lab/target/test-classes"))))
                    .filters(TagFilter.includeTags("e2e"))
                    .build());
    return plan.getRoots().stream()
        .flatMap(engine -> plan.getChildren(engine).stream())
        .map(test -> ((ClassSource) test.getSource().orElseThrow()).getJavaClass().getSimpleName())
        .toList();
  }

  /** Reads the sources, because these classes are not on the class path. */
  private static List<String> taggedClassesOfOtherModules() throws IOException {
    List<String> names = new ArrayList<>();
    for (Path module : HostFiles.list(Checkout.file(""))) {
      Path sources = module.resolve("src/test/java");
      if (module.endsWith("lab") || !Files.isDirectory(sources)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(sources)) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .filter(file -> HostFiles.read(file).orElseThrow().contains("@Tag(\"e2e\")"))
            .forEach(file -> names.add(file.getFileName().toString().replace(".java", "")));
      }
    }
    return names;
  }
}
