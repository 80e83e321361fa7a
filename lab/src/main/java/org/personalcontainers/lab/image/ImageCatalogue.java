package org.personalcontainers.lab.image;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.lab.real.LabException;

/** The images that the lab can build, and those that are known to be unavailable. */
record ImageCatalogue(List<ImageRecipe> recipes, List<UnavailableImage> unavailable) {
  ImageCatalogue {
    recipes = List.copyOf(recipes);
    unavailable = List.copyOf(unavailable);
  }

  static ImageCatalogue standard() {
    return new ImageCatalogue(
        Stream.of(
                ImageRecipes.ALL,
                TelemetryImages.ALL,
                MonitoringImages.ALL,
                NetworkImages.ALL,
                AlertImages.ALL,
                AppImages.ALL)
            .flatMap(List::stream)
            .toList(),
        ImageRecipes.UNAVAILABLE);
  }

  boolean contains(String name) {
    String repository = repository(name);
    return recipes.stream().anyMatch(recipe -> recipe.name().repository().equals(repository))
        || findUnavailable(repository).isPresent();
  }

  /** Finds a recipe by name. Without a tag, it is the first one of that repository. */
  ImageRecipe recipe(String name) {
    findUnavailable(repository(name))
        .ifPresent(image -> {
          throw new LabException.InvalidRequestException(
              "cannot build image " + name + ": " + image.reason());
        });
    ImageRecipe recipe =
        recipes.stream()
            .filter(it -> it.name().toString().equals(name))
            .findFirst()
            .orElseGet(() -> ofRepository(name));
    if (name.contains(":") && !recipe.name().toString().equals(name)) {
      throw new LabException.InvalidRequestException(
          "cannot build image " + name + ": the lab has a recipe only for " + recipe.name());
    }
    return recipe;
  }

  private ImageRecipe ofRepository(String name) {
    return recipes.stream()
        .filter(recipe -> recipe.name().repository().equals(repository(name)))
        .findFirst()
        .orElseThrow(() ->
            new LabException.InvalidRequestException(
                "no recipe for image \"" + name + "\"; available images: " + names()));
  }

  private Optional<UnavailableImage> findUnavailable(String repository) {
    return unavailable.stream().filter(image -> image.repository().equals(repository)).findFirst();
  }

  private String names() {
    return recipes.stream()
        .map(recipe -> recipe.name().toString())
        .collect(Collectors.joining(", "));
  }

  private static String repository(String name) {
    int colon = name.lastIndexOf(':');
    return colon < 0 ? name : name.substring(0, colon);
  }
}
