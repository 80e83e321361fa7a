package org.personalcontainers.lab.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.HostCommand;

/** Tests the archive format, using parts that need no download. */
class LocalImageBuilderTest {
  private static final ImageRecipe RECIPE =
      new ImageRecipe(
          ImageName.of("some/program:1.0"),
          List.of(
              new ImagePart.TextFile("/bin/program", "#!/bin/sh\necho \"hello\"\n"),
              new ImagePart.TextFile("/etc/program/settings", "quiet\n")),
          ContainerDefaults.withEntrypoint("/bin/program")
              .command("--name", "a \"quoted\" one")
              .ports("80/tcp", "53/udp")
              .volumes("/var/lib/program")
              .user("app")
              .workingDirectory("/home/app"));

  @TempDir private Path scratch = Path.of("");

  @Test
  void buildsReproducibleArchive() throws Exception {
    Path one = build("one");
    Path two = build("two");
    assertEquals(-1, Files.mismatch(one, two));
  }

  @Test
  void layerFilesHaveRootOwnerAndFixedTimestamp() throws Exception {
    String listing =
        HostCommand.of("tar", "-tvf", buildAndUnpack().resolve("layer.tar").toString(), "--utc")
            .output();
    for (String line :
        List.of(
            "-rwxr-xr-x 0/0 \\d+ 1970-01-01 00:00 ./usr/bin/program",
            "-rw-r--r-- 0/0 6 1970-01-01 00:00 ./etc/program/settings",
            "drwxrwxrwt 0/0 0 1970-01-01 00:00 ./tmp/",
            "lrwxrwxrwx 0/0 0 1970-01-01 00:00 ./bin -> usr/bin")) {
      assertTrue(
          listing.lines().anyMatch(found -> found.replaceAll(" +", " ").matches(line)),
          line + " is not in\n" + listing);
    }
  }

  @Test
  void configurationMatchesRecipe() throws Exception {
    Path unpacked = buildAndUnpack();
    String layer = Sha256.of(unpacked.resolve("layer.tar")).hex();
    String json = configuration(unpacked);
    for (String piece :
        List.of(
            "\"architecture\":\"amd64\",\"os\":\"linux\"",
            "\"Entrypoint\":[\"/bin/program\"]",
            "\"Cmd\":[\"--name\",\"a \\\"quoted\\\" one\"]",
            "\"ExposedPorts\":{\"80/tcp\":{},\"53/udp\":{}}",
            "\"Volumes\":{\"/var/lib/program\":{}}",
            "\"User\":\"app\",\"WorkingDir\":\"/home/app\"",
            "\"rootfs\":{\"type\":\"layers\",\"diff_ids\":[\"sha256:" + layer + "\"]}")) {
      assertTrue(json.contains(piece), piece + " is not in\n" + json);
    }
  }

  @Test
  void manifestNamesImageAndConfigurationHash() throws Exception {
    Path unpacked = buildAndUnpack();
    String hash = Sha256.of(configuration(unpacked)).hex();
    assertEquals(
        "[{\"Config\":\"%s.json\",\"RepoTags\":[\"some/program:1.0\"],\"Layers\":[\"layer.tar\"]}]"
            .formatted(hash),
        Files.readString(unpacked.resolve("manifest.json")).strip());
  }

  @Test
  void deletesScratchDirectory() {
    build("one");
    assertFalse(Files.exists(scratch.resolve("one/build")));
  }

  private Path build(String home) {
    Path archive = scratch.resolve(home + ".tar");
    new LocalImageBuilder(scratch.resolve(home), CpuArchitecture.AMD64).build(RECIPE, archive);
    return archive;
  }

  private Path buildAndUnpack() throws Exception {
    Path unpacked = Files.createDirectory(scratch.resolve("unpacked"));
    HostCommand.of("tar", "-xf", build("one").toString(), "-C", unpacked.toString()).runChecked();
    return unpacked;
  }

  private static String configuration(Path unpacked) throws Exception {
    String manifest = Files.readString(unpacked.resolve("manifest.json"));
    return Files.readString(unpacked.resolve(GoToolchain.field(manifest.substring(1), "Config")));
  }
}
