package org.personalcontainers.core.compose.yaml;

import java.util.List;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.spec.tree.YamlNode;

/**
 * The images that ran on the Compose host from which a stack was imported. Each applies for as long
 * as the file names the same image for its service.
 */
public final class ImportedImages {
  public static final VariableName VARIABLE = new VariableName("PCCTL_IMPORTED_IMAGES");

  private ImportedImages() {}

  /** Returns one item of the variable, which separates its items with spaces. */
  public static String item(ComposeService service, ImageReference running) {
    return service.name() + "=" + service.image() + "=" + running;
  }

  public static YamlNode.Mapping apply(YamlNode.Mapping document, VariableValues values) {
    List<String> items =
        List.of(values.find(VARIABLE).map(VariableValue::reveal).orElse("").split(" "));
    return values.find(VARIABLE).isEmpty()
        ? document
        : YamlTreeEdits.mapServices(
            document,
            (node, service) -> {
              String prefix = node.path().last() + "=" + node.textAt("image").orElse("") + "=";
              return items.stream()
                  .filter(item -> item.startsWith(prefix))
                  .findFirst()
                  .map(item ->
                      YamlTreeEdits.text(service.position(), item.substring(prefix.length())))
                  .map(image -> YamlTreeEdits.with(service, "image", image))
                  .orElse(service);
            });
  }
}
