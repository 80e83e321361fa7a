package org.personalcontainers.manager.control.preview;

import java.util.StringJoiner;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanFormatter;
import org.personalcontainers.core.step.Step;

/** Formats a plan for comparisons in tests. */
public final class PlanLines {
  private PlanLines() {}

  /** Returns one line for each step and each waiting item, or an empty string if there are none. */
  public static String format(Plan plan) {
    StringJoiner lines = new StringJoiner("\n", "", "\n").setEmptyValue("");
    for (Step step : plan.steps()) {
      lines.add("do    " + step.description());
    }
    for (DeferredChange waiting : plan.waiting()) {
      lines.add("wait  " + PlanFormatter.format(waiting));
    }
    return lines.toString();
  }
}
