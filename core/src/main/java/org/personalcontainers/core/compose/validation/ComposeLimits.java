package org.personalcontainers.core.compose.validation;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.spec.tree.ExpansionBudget;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;

/** Limits the size of a normalized file, which bounds the memory and time of all later steps. */
public final class ComposeLimits {
  /** Each of these can cost a copy of the others, and becomes a mapping for Docker. */
  private static final List<String> LISTS =
      List.of("volumes", "tmpfs", "ports", "networks", "configs", "secrets", "env_file", "devices");

  private static final int MAX_ENTRIES = 5_000;
  private static final String REMEDY = "split the file into several stacks";

  private ComposeLimits() {}

  /** Returns false if the file is too large. */
  public static boolean check(YamlNode.Mapping document, ComposeDiagnostics diagnostics) {
    ComposeNode root = new ComposeNode(KeyPath.ROOT, document);
    if (!new ExpansionBudget().tryAdd(document)) {
      diagnostics.reject(root, "the file expands to more than " + ExpansionBudget.LIMIT, REMEDY);
      return false;
    }
    List<ComposeNode> services = root.children("services");
    int entries =
        Stream.of("services", "volumes", "networks", "configs", "secrets")
                .mapToInt(key -> root.children(key).size())
                .sum()
            + services.stream()
                .flatMap(service ->
                    Stream.concat(
                        LISTS.stream().flatMap(key -> service.child(key).stream()),
                        service.descendant("deploy", "labels").stream()))
                .mapToInt(list -> list.items().size() + list.entries().size())
                .sum();
    if (entries > MAX_ENTRIES) {
      diagnostics.reject(
          root,
          "the file has more than "
              + MAX_ENTRIES
              + " services, mounts, ports, networks, configs, secrets and deploy labels in all",
          REMEDY);
      return false;
    }
    return true;
  }
}
