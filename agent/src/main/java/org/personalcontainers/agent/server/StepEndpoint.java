package org.personalcontainers.agent.server;

import java.time.Duration;
import org.personalcontainers.agent.jobs.JobScheduler;
import org.personalcontainers.agent.jobs.JobWaiter;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.StepEnvelope;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Runs a step and waits for its result until the request timeout. */
public record StepEndpoint(JobScheduler jobs, MonotonicClock clock, Duration timeout) {
  public AgentRoute route() {
    return new AgentRoute(AgentEndpoints.RUN_STEP, this::handle);
  }

  private ServerResponse handle(ServerRequest request) throws InterruptedException {
    Duration arrival = clock.now();
    StepEnvelope envelope = AgentMessageCodec.readEnvelope(request.body());
    return ServerResponse.json(AgentMessageCodec.write(execute(arrival, envelope)));
  }

  private StepResult execute(Duration arrival, StepEnvelope envelope) throws InterruptedException {
    return switch (envelope.request()) {
      case StepRequest.Unsupported unsupported -> unsupported.result();
      case StepRequest.Known(var fence, var step) ->
          step instanceof NodeStep nodeStep
              ? execute(new JobScheduler.JobRequest(arrival, fence, nodeStep, envelope.payload()))
              : new StepResult.Unsupported(step.getClass().getSimpleName());
    };
  }

  private StepResult execute(JobScheduler.JobRequest request) throws InterruptedException {
    try (JobWaiter waiter = jobs.submit(request)) {
      return waiter
          .await(timeout)
          .orElseGet(() ->
              new StepResult.Retry(
                  "still running after "
                      + timeout.toSeconds()
                      + "s; a repeated request will wait for the same job"));
    }
  }
}
