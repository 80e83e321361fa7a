package org.personalcontainers.lab.commands;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lab load}. */
@Command(
    name = "load",
    mixinStandardHelpOptions = true,
    customSynopsis = {
      "pcctl lab load [--lab=NAME] NODE IMAGE...",
      "       pcctl lab load [--lab=NAME] --all IMAGE..."
    },
    description = "Load images into the Docker Engine of one node or of all running nodes.",
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab load pi1 image.tar",
      "  ./pcctl lab load pi1 stefanprodan/podinfo",
      "  ./pcctl lab load --all traefik:v3.7.15 mccutchen/go-httpbin:2.26.0"
    })
public final class LabLoadCommand implements Callable<Integer> {
  @Mixin private LabOption labOption = new LabOption();

  @Option(names = "--all", description = "Load into all running nodes; omit NODE.")
  private boolean all;

  @Parameters(
      arity = "1..*",
      paramLabel = "NODE IMAGE",
      description =
          "A node, such as pi1, followed by image names from `image ls` (built first if needed) or"
              + " archives from `docker save`.")
  private List<String> arguments = List.of();

  @Override
  public Integer call() {
    List<RealNode> nodes = nodes();
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), System.out::println);
    SortedMap<String, Path> archives = new TreeMap<>();
    images().forEach(image -> archives.put(image, archive(store, image)));
    archives.forEach((image, archive) ->
        Parallel.forEach(nodes, node -> load(node, archive, untaggedName(store, image))));
    return 0;
  }

  private List<RealNode> nodes() {
    return all
        ? labOption.lab().nodes().stream().filter(RealNode::isRunning).toList()
        : List.of(labOption.lab().node(new NodeName(arguments.getFirst())));
  }

  private List<String> images() {
    List<String> images = all ? arguments : arguments.subList(1, arguments.size());
    if (images.isEmpty()) {
      throw new LabException.InvalidRequestException(
          "no image specified; to list the images, run: ./pcctl lab image ls");
    }
    return images;
  }

  private static Path archive(ImageStore store, String image) {
    if (store.contains(image)) {
      return store.archive(image);
    }
    if (!Files.isReadable(Path.of(image))) {
      throw new LabException.InvalidRequestException(
          image
              + " is neither a lab image nor a readable archive; to list the images, run: ./pcctl"
              + " lab image ls");
    }
    return Path.of(image);
  }

  /**
   * Returns the name if it has no tag. The image is then also tagged as latest, which Docker
   * assumes.
   */
  private static Optional<String> untaggedName(ImageStore store, String image) {
    return Optional.of(image).filter(store::contains).filter(name -> !name.contains(":"));
  }

  private static void load(RealNode node, Path archive, Optional<String> untaggedName) {
    String output = node.load(archive);
    System.out.println(node + ": " + output);
    untaggedName.ifPresent(
        name -> node.shell("docker tag '" + loadedImage(output) + "' '" + name + "'"));
  }

  private static String loadedImage(String output) {
    return output.substring(output.lastIndexOf(' ') + 1).strip();
  }
}
