package org.personalcontainers.lab.drill.health;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/** Runs the command that a finding recommends. */
final class RemedyCommand {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private RemedyCommand() {}

  /**
   * Runs the command in the remedy that starts with the prefix. Without a finding, runs the prefix
   * itself, so that a failed drill still repairs the cluster.
   *
   * @param options appended to the command, such as {@code --yes}
   */
  static void run(
      DrillContext context,
      RealNode node,
      Optional<Finding> finding,
      String prefix,
      String... options) {
    String command =
        finding.map(found -> extract(found.remedy(), prefix)).orElse(prefix)
            + " "
            + String.join(" ", options);
    context.log("  " + node + "$ " + command);
    context.log(node.outputWithin(TIMEOUT, "sh", "-c", command).indent(4).stripTrailing());
  }

  /** A command ends with its line, sentence or clause, or at a quotation mark. */
  private static String extract(String remedy, String prefix) {
    Matcher matcher =
        Pattern.compile(Pattern.quote(prefix) + ".*?(?=[.,;]?$|[.,;] |[`\"])", Pattern.MULTILINE)
            .matcher(remedy);
    if (!matcher.find()) {
      throw new LabException("the remedy does not contain \"" + prefix + "\": " + remedy);
    }
    return matcher.group();
  }
}
