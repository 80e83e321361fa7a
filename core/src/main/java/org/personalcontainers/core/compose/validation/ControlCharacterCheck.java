package org.personalcontainers.core.compose.validation;

import java.util.List;
import java.util.Set;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;

/**
 * Rejects NUL everywhere, and other control characters in the settings that decide what a container
 * can access. Commands, variables and labels can have several lines.
 */
public final class ControlCharacterCheck {
  private static final Set<String> SERVICE_KEYS =
      Set.of(
          "volumes",
          "ports",
          "networks",
          "devices",
          "cap_add",
          "cap_drop",
          "sysctls",
          "secrets",
          "configs",
          "hostname");

  private ControlCharacterCheck() {}

  public static void check(ComposeNode root, ComposeDiagnostics diagnostics) {
    root.scalars()
        .forEach(node -> {
          String text = node.text().orElse("");
          List<String> path = node.path().segments();
          if (text.indexOf('\0') >= 0 && !isContent(path)) {
            diagnostics.reject(node, "the value contains a NUL character", "remove it");
          } else if (isRestricted(path)) {
            // The kernel prints a tab between the numbers of a parameter.
            text.chars()
                .filter(
                    it -> Character.isISOControl(it) && !(it == '\t' && path.contains("sysctls")))
                .findFirst()
                .ifPresent(found ->
                    diagnostics.rejectIfNew(
                        node,
                        "the value contains the control character U+%04X".formatted(found),
                        "remove it, and write the value on one line"));
          }
        });
  }

  /** Docker gets it as data, not as part of the file. */
  private static boolean isContent(List<String> path) {
    return path.size() == 3
        && path.getFirst().equals("configs")
        && path.getLast().equals("content");
  }

  private static boolean isRestricted(List<String> path) {
    return path.size() > 2
        && (path.getFirst().equals("services")
            ? SERVICE_KEYS.contains(path.get(2))
            : !Set.of("content", "labels").contains(path.get(2)));
  }
}
