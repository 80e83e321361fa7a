package org.personalcontainers.lab.drill.health;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/** A fault that {@link HealthDrill} injects into a healthy cluster. */
interface HealthFault {
  /** Returns the name for {@code --fault}. */
  String name();

  /** Does the set-up that does not count toward the time from the fault to its finding. */
  default void prepare(DrillContext context) {}

  Expectation inject(DrillContext context);

  /**
   * Undoes the fault. Also runs after a failed {@link #prepare}, {@link #inject} or assertion.
   *
   * @param finding empty if the expected finding did not appear
   */
  void repair(DrillContext context, Optional<Finding> finding);

  /**
   * The only finding, apart from advice, that the fault may cause.
   *
   * @param node the node on which the drill runs {@code pcctl cluster status}
   * @param phrases the names and errors that the finding's message must quote
   */
  record Expectation(FindingCode code, EventSubject subject, RealNode node, List<String> phrases) {
    Expectation(FindingCode code, EventSubject subject, RealNode node, String... phrases) {
      this(code, subject, node, List.of(phrases));
    }

    boolean matches(Finding finding) {
      return finding.code() == code && finding.subject().equals(subject);
    }
  }
}
