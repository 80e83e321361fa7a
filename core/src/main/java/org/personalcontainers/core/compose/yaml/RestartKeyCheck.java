package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.spec.InvalidValueException.quoted;

import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.core.spec.InvalidValueException;

/**
 * Validates the {@code restart} key. Docker claims to ignore it, but uses it as the restart policy.
 */
record RestartKeyCheck(ComposeDiagnostics diagnostics) {
  private static final Pattern POLICIES =
      Pattern.compile("|no|always|unless-stopped|on-failure(:[0-9]{1,9})?");

  void check(ComposeNode service) {
    Optional<ComposeNode> restart = service.child("restart");
    boolean hasPolicy = service.descendant("deploy", "restart_policy").isPresent();
    restart.ifPresent(
        node -> {
          if (hasPolicy) {
            warnOverridden(node);
          } else if (node.hasText("no")) {
            diagnostics.warn(
                node,
                "the service is not restarted after a crash, a reboot or the failure of its node",
                "remove restart to keep it running; for a one-off task, use deploy: {mode:"
                    + " replicated-job}");
          } else {
            node.scalar()
                .ifPresent(
                    scalar -> diagnostics.parse(node.path(), scalar, RestartKeyCheck::parsePolicy));
          }
        });
  }

  private void warnOverridden(ComposeNode node) {
    diagnostics
        .notices()
        .add(
            node.path(),
            node.tree().position(),
            "restart has no effect because deploy.restart_policy is set",
            "remove one of them");
  }

  private static String parsePolicy(String text) {

    if (!POLICIES.matcher(text).matches()) {
      throw new InvalidValueException(
          "invalid restart policy " + quoted(text),
          "use no, always, unless-stopped or on-failure:3");
    }
    return text;
  }
}
