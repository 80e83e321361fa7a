package org.personalcontainers.agent.server;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.personalcontainers.agent.jobs.JobScheduler;
import org.personalcontainers.agent.status.StatusPoller;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Serves GET /metrics for Prometheus. The registry is created on the first request, because most
 * nodes are never scraped.
 */
public final class AgentMetrics implements RequestHandler {
  private static final String PREFIX = "personal_containers_agent_";

  private final StepRecorder recorder;
  private final JobScheduler jobs;
  private final StatusPoller poller;
  private Optional<LazyRegistry> registry = Optional.empty();

  public AgentMetrics(StepRecorder recorder, JobScheduler jobs, StatusPoller poller) {
    this.recorder = recorder;
    this.jobs = jobs;
    this.poller = poller;
  }

  /** A separate class, so that Micrometer's classes are loaded only when needed. */
  private static final class LazyRegistry {
    private final PrometheusMeterRegistry meters =
        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    LazyRegistry(AgentMetrics metrics) {
      for (StepResult.Outcome outcome : StepResult.Outcome.values()) {
        FunctionCounter.builder(
                PREFIX + "steps", metrics.recorder, recorder -> recorder.count(outcome))
            .tag("outcome", outcome.label())
            .description("Completed steps, by outcome")
            .register(meters);
      }
      for (RefusalLog.Reason reason : RefusalLog.Reason.values()) {
        FunctionCounter.builder(PREFIX + "refusals", RefusalLog.PROCESS, log -> log.count(reason))
            .tag("reason", reason.label())
            .description("Refused connections, joins and requests, by reason")
            .register(meters);
      }
      FunctionTimer.builder(
              PREFIX + "observations",
              metrics.poller,
              StatusPoller::observationCount,
              poller -> poller.totalDuration().toNanos(),
              TimeUnit.NANOSECONDS)
          .description("Observations of the whole node")
          .register(meters);
      gauge("jobs", "Steps in progress", metrics.jobs, jobs -> jobs.running().size());
      gauge("heap_bytes", "JVM heap memory in use", Runtime.getRuntime(), AgentMetrics::heapUsed);
    }

    private <T> void gauge(String name, String description, T source, ToDoubleFunction<T> value) {
      Gauge.builder(PREFIX + name, source, value)
          .description(description)
          .strongReference(true)
          .register(meters);
    }
  }

  private static double heapUsed(Runtime runtime) {
    return (double) runtime.totalMemory() - runtime.freeMemory();
  }

  @Override
  public ServerResponse handle(ServerRequest request) {
    byte[] text = meters().scrape().getBytes(StandardCharsets.UTF_8);
    return new ServerResponse(200, "text/plain; version=0.0.4; charset=utf-8", text);
  }

  private synchronized PrometheusMeterRegistry meters() {
    LazyRegistry current = registry.orElseGet(() -> new LazyRegistry(this));
    registry = Optional.of(current);
    return current.meters;
  }
}
