package org.personalcontainers.lab.image;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.personalcontainers.lab.real.CpuArchitecture;

/** The JSON configuration and manifest of an image. */
record ImageConfiguration(ImageRecipe recipe, CpuArchitecture architecture, Sha256 layer) {
  /** A fixed date makes builds reproducible. */
  private static final String CREATED = "1970-01-01T00:00:00Z";

  private static final String PATH =
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** The file is named after its hash, which is the image ID. */
  String file() {
    return Sha256.of(json()).hex() + ".json";
  }

  String json() {
    ObjectNode image = JsonNodeFactory.instance.objectNode();
    image.put("architecture", architecture.toString()).put("os", "linux").put("created", CREATED);
    addContainerConfig(image.putObject("config"), recipe.start());
    image
        .putObject("rootfs")
        .put("type", "layers")
        .putArray("diff_ids")
        .add("sha256:" + layer.hex());
    image
        .putArray("history")
        .addObject()
        .put("created", CREATED)
        .put("created_by", "Personal Containers lab: " + recipe.describeSources());
    return image + "\n";
  }

  String manifest(String layerFile) {
    ArrayNode manifest = JsonNodeFactory.instance.arrayNode();
    ObjectNode image = manifest.addObject().put("Config", file());
    image.putArray("RepoTags").add(recipe.name().toString());
    image.putArray("Layers").add(layerFile);
    return manifest + "\n";
  }

  private static void addContainerConfig(ObjectNode config, ContainerDefaults defaults) {
    defaults.entrypoint().forEach(config.putArray("Entrypoint")::add);
    defaults.command().forEach(config.putArray("Cmd")::add);
    defaults.environment().forEach(config.putArray("Env").add(PATH)::add);
    defaults.ports().forEach(config.putObject("ExposedPorts")::putObject);
    defaults.volumes().forEach(config.putObject("Volumes")::putObject);
    config.put("User", defaults.user()).put("WorkingDir", defaults.directory());
  }
}
