package org.personalcontainers.cli.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.stack.ComposeInput;
import org.personalcontainers.cli.stack.ValidatedStack;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.StackName;

/** The lab has one architecture, so this tests what an import refuses between two. */
class ImportPlanTest {
  private static final List<String> ARM = List.of("arm64");
  private static final Optional<ImageReference> PULLED = Optional.of(new ImageReference("db:1"));

  private static String refusal(
      Optional<ImageReference> image, Optional<DatabaseEngine> dump, List<String> architectures)
      throws IOException {
    try (SourceHost host = new SourceHost("old", ProcessBuilder::new)) {
      var project =
          new SourceProject(
              host, "shop", "old:/shop", Path.of("/shop"), "/root", "amd64", List.of());
      var content = new SourceHost.Content(SourceHost.Type.DIRECTORY, "0:0", 1, 1, 1, false);
      var copy =
          new MountCopy(
              "data",
              new SourceContainer(DockerJson.parse("{}")),
              "/data",
              "/shop/data",
              content,
              dump);
      ComposeInput file =
          ComposeInput.ofApp(
              "compose.yml", "services: {db: {image: db}}".getBytes(StandardCharsets.UTF_8));
      new ImportPlan(
              project,
              ValidatedStack.of(file, VariableValues.NONE, new TreeMap<>()),
              new TreeMap<>(),
              new SourceImages(
                  project,
                  new TreeMap<>(Map.of("db", new SourceImages.Image("id", "db", image))),
                  Map.of()),
              new MountCopyPlanner.Mounts(
                  List.of(copy),
                  new StorageChoices(new TreeMap<>()),
                  new TreeMap<>(),
                  List.of(),
                  List.of()))
          .requirePortable(architectures);
      return "";
    } catch (CliException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Test
  void databaseFilesMoveOnlyAsDump() throws IOException {
    assertTrue(
        refusal(PULLED, Optional.empty(), ARM).startsWith("data cannot move from amd64 to arm64"));
    assertEquals("", refusal(PULLED, Optional.of(DatabaseEngine.POSTGRESQL), ARM));
  }

  @Test
  void localImageNeedsNodeOfItsArchitecture() throws IOException {
    Optional<DatabaseEngine> dump = Optional.of(DatabaseEngine.POSTGRESQL);
    assertTrue(
        refusal(Optional.empty(), dump, ARM).startsWith("the image of service db cannot move"));
    assertEquals("", refusal(Optional.empty(), dump, List.of("amd64", "arm64")));
  }

  @Test
  void doesNotCopyDirectoryThatTheFileMountsFromShare() throws IOException {
    var container =
        new SourceContainer(
            DockerJson.parse(
"""
{"Config": {"Labels": {"com.docker.compose.service": "tv"}},
 "Mounts": [{"Type": "bind", "Source": "/mnt/nas/films", "Destination": "/films"}]}
"""));
    var parsed =
        (ComposeParseResult.Parsed)
            ComposeYaml.parse(
                "-",
                "services: {tv: {image: tv, volumes: ['/mnt/shares/films:/films']}}",
                VariableValues.NONE);
    try (SourceHost host = new SourceHost("old", ProcessBuilder::new)) {
      var project =
          new SourceProject(
              host, "tv", "old:/tv", Path.of("/tv"), "/root", "amd64", List.of(container));
      MountCopyPlanner.Mounts mounts =
          new MountCopyPlanner(
                  project,
                  parsed.file(),
                  new StackName("tv"),
                  new StorageChoices(new TreeMap<>()),
                  false)
              .plan();
      assertEquals(List.of(), mounts.copies());
      assertEquals(List.of("/mnt/shares/films"), mounts.skipped());
    }
  }
}
