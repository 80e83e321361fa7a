package org.personalcontainers.manager.monitoring.health.workload;

import java.util.Locale;
import org.personalcontainers.core.api.workload.SourceList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.workload.stack.SourceRecord;

/** Reports Git repositories that cannot be followed, and stacks that do not match theirs. */
public final class SourceHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (SourceRecord source : SourceRecord.all(input.documents())) {
      source
          .status()
          .problem()
          .ifPresent(problem ->
              findings.warning(
                  FindingCode.SOURCE_POLL_FAILED,
                  EventSubject.Kind.SOURCE.named(source.name()),
                  "Source %s deploys nothing%s: %s."
                      .formatted(
                          source.name(),
                          source
                              .status()
                              .commit()
                              .map(it -> " after commit " + SourceList.shortCommit(it))
                              .orElse(""),
                          problem.message()),
                  remedy(problem)));
      for (var stack : source.status().stacks().entrySet()) {
        stack
            .getValue()
            .problem()
            .ifPresent(problem ->
                findings.warning(
                    FindingCode.SOURCE_NOT_DEPLOYED,
                    EventSubject.Kind.SOURCE.named(source.name() + "/" + stack.getKey()),
                    "Stack %s of source %s, commit %s: %s."
                        .formatted(
                            stack.getKey(),
                            source.name(),
                            SourceList.shortCommit(stack.getValue().commit()),
                            problem.message()),
                    remedy(problem)));
      }
    }
  }

  private static String remedy(SourceList.Problem problem) {
    return problem.remedy().substring(0, 1).toUpperCase(Locale.ROOT)
        + problem.remedy().substring(1);
  }
}
