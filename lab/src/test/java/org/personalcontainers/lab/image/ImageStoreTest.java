package org.personalcontainers.lab.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;

/** Tests when images are built and when they come from the cache. */
class ImageStoreTest {
  private static final ImageName NAME = ImageName.of("some/program:1.0");

  @TempDir private Path home = Path.of("");
  private final List<ImageName> built = new ArrayList<>();

  @Test
  void buildsImageOnceAndCachesIt() throws Exception {
    Path first = store(recipe("one"), CpuArchitecture.AMD64).archive("some/program");
    assertEquals("some/program:1.0", Files.readString(first).strip());
    assertEquals(first, store(recipe("one"), CpuArchitecture.AMD64).archive("some/program:1.0"));
    assertEquals(List.of(NAME), built);
  }

  @Test
  void rebuildsForOtherRecipeOrArchitecture() {
    Path first = store(recipe("one"), CpuArchitecture.AMD64).archive("some/program");
    Path second = store(recipe("two"), CpuArchitecture.AMD64).archive("some/program");
    Path third = store(recipe("one"), CpuArchitecture.ARM64).archive("some/program");
    assertNotEquals(first, second);
    assertNotEquals(first, third);
    assertEquals(3, built.size());
    assertTrue(Files.exists(first), "other checkouts may still use it");
  }

  @Test
  void containerDefaultsAffectRecipeHash() {
    ImageRecipe other =
        new ImageRecipe(
            NAME,
            recipe("one").parts(),
            ContainerDefaults.withEntrypoint("/program").user("daemon"));
    assertNotEquals(recipe("one").hash(CpuArchitecture.AMD64), other.hash(CpuArchitecture.AMD64));
    assertEquals(
        recipe("one").hash(CpuArchitecture.AMD64), recipe("one").hash(CpuArchitecture.AMD64));
  }

  @Test
  void doesNotBuildUnavailableImage() {
    ImageStore store = store(recipe("one"), CpuArchitecture.AMD64);
    assertTrue(store.contains("not/available:2"));
    String message =
        assertThrows(
                LabException.InvalidRequestException.class, () -> store.archive("not/available:2"))
            .getMessage();
    assertTrue(message.contains("because"), message);
    assertThrows(
        LabException.InvalidRequestException.class, () -> store.archive("some/program:1.1"));
    assertEquals(List.of(), built);
  }

  @Test
  void failedBuildLeavesNoArchive() {
    ImageStore failing =
        store(
            recipe("one"),
            CpuArchitecture.AMD64,
            (recipe, archive) -> {
              throw new LabException("registry is unreachable");
            });
    assertThrows(LabException.class, () -> failing.archive("some/program"));
    assertFalse(
        HostFiles.list(home.resolve("images")).stream()
            .anyMatch(path -> path.toString().endsWith("tar")));
    assertTrue(Files.exists(store(recipe("one"), CpuArchitecture.AMD64).archive("some/program")));
  }

  private ImageStore store(ImageRecipe recipe, CpuArchitecture architecture) {
    return store(recipe, architecture, this::fakeBuild);
  }

  private ImageStore store(ImageRecipe recipe, CpuArchitecture architecture, ImageBuilder builder) {
    ImageCatalogue catalogue =
        new ImageCatalogue(
            List.of(recipe),
            List.of(new UnavailableImage("not/available", "because no registry has it")));
    return new ImageStore(new LabHome(home), line -> {}, catalogue, architecture, builder);
  }

  private void fakeBuild(ImageRecipe recipe, Path archive) {
    built.add(recipe.name());
    HostFiles.write(archive, recipe.name().toString());
  }

  private static ImageRecipe recipe(String content) {
    return new ImageRecipe(
        NAME,
        List.of(new ImagePart.TextFile("/program", "#!/bin/sh\n" + content)),
        ContainerDefaults.withEntrypoint("/program"));
  }
}
