package org.personalcontainers.lab.image;

import java.nio.file.Files;
import java.nio.file.Path;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.LabLock;
import org.personalcontainers.lab.real.ProgressReporter;

/** Caches the lab's images on this host. An image is rebuilt when its recipe changes. */
public final class ImageStore {
  private final LabHome home;
  private final ProgressReporter progress;
  private final ImageCatalogue catalogue;
  private final CpuArchitecture architecture;
  private final ImageBuilder builder;

  ImageStore(
      LabHome home,
      ProgressReporter progress,
      ImageCatalogue catalogue,
      CpuArchitecture architecture,
      ImageBuilder builder) {
    this.home = home;
    this.progress = progress;
    this.catalogue = catalogue;
    this.architecture = architecture;
    this.builder = builder;
  }

  public static ImageStore of(LabHome home, ProgressReporter progress) {
    CpuArchitecture architecture = CpuArchitecture.ofHost();
    return new ImageStore(
        home,
        progress,
        ImageCatalogue.standard(),
        architecture,
        new LocalImageBuilder(home.images(), architecture));
  }

  /**
   * Returns whether the catalogue lists the image as buildable or unavailable. The tag is optional.
   */
  public boolean contains(String name) {
    return catalogue.contains(name);
  }

  /** Returns the full name with its tag, or throws with the reason why the image is unavailable. */
  public ImageName name(String name) {
    return catalogue.recipe(name).name();
  }

  /** Returns the archive for {@code docker load}, building it first if necessary. */
  public Path archive(String name) {
    ImageRecipe recipe = catalogue.recipe(name);
    Path archive = archivePath(recipe);
    if (Files.exists(archive)) {
      return archive;
    }
    try (LabLock _ = LabLock.image(home, recipe.name().fileName(), progress)) {
      // The previous lock holder may have built it.
      if (!Files.exists(archive)) {
        progress.report(
            "Building "
                + recipe.name()
                + " from "
                + recipe.describeSources()
                + " (once per recipe).");
        builder.build(recipe, archive);
      }
    }
    return archive;
  }

  /** Returns a table of all images. */
  public String listing() {
    return new ImageTable(catalogue, this::archivePath).toString();
  }

  private Path archivePath(ImageRecipe recipe) {
    return home.images()
        .resolve(recipe.name().fileName() + "-" + recipe.hash(architecture) + ".tar");
  }
}
