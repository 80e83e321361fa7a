package org.personalcontainers.agent.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.OptionalInt;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.core.api.workload.AgentExecRequest;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.api.workload.ExecRequest;
import org.personalcontainers.transport.http.StreamedResponse;

/**
 * One of Docker's exec instances. It sends raw requests, because docker-java can neither signal the
 * end of standard input nor set the initial terminal size.
 */
public record DockerExec(DockerApiClient api, String id, boolean tty) {
  /** Creates an exec instance, but only in a swarm task of the request's stack. */
  public static DockerExec create(DockerApiClient api, AgentExecRequest request)
      throws IOException {
    JsonNode container = api.get("/containers/" + request.container() + "/json").orThrow();
    JsonNode labels = container.at("/Config/Labels");
    if (!labels.has("com.docker.swarm.task.id")
        || !labels.path("com.docker.stack.namespace").asText().equals(request.stack().value())) {
      throw new IOException("the container is not a task of stack \"" + request.stack() + "\"");
    }
    ExecRequest.Command command = request.command();
    ObjectNode body =
        DockerApiClient.JSON
            .createObjectNode()
            .put("AttachStdin", command.stdin())
            .put("AttachStdout", true)
            .put("AttachStderr", true)
            .put("Tty", command.tty());
    command.args().forEach(body.putArray("Cmd")::add);
    command.env().forEach(body.putArray("Env")::add);
    command.user().ifPresent(user -> body.put("User", user));
    command.workdir().ifPresent(path -> body.put("WorkingDir", path));
    command
        .size()
        .filter(_ -> command.tty())
        .ifPresent(size -> body.putArray("ConsoleSize").add(size.rows()).add(size.columns()));
    String path = "/containers/" + container.path("Id").asText() + "/exec";
    return new DockerExec(api, api.post(path, body).orThrow().path("Id").asText(), command.tty());
  }

  /** Starts the process, and returns the connection that carries its standard streams. */
  public StreamedResponse start() throws IOException {
    return api.attach(path("start"), DockerApiClient.JSON.createObjectNode().put("Tty", tty));
  }

  /** Ignores failures, because the process can exit at any time. */
  public void resize(ExecInput.Resize size) {
    var _ =
        api.post(
            path("resize?h=" + size.rows() + "&w=" + size.columns()),
            DockerApiClient.JSON.createObjectNode());
  }

  /** Throws if the process is still running, or if its container has been removed. */
  public int exitCode() throws IOException {
    JsonNode state = api.get(path("json")).orThrow();
    if (state.path("Running").asBoolean() || !state.path("ExitCode").isInt()) {
      throw new IOException("Docker closed the connection before the command exited");
    }
    return state.path("ExitCode").asInt();
  }

  /** Returns the host's ID of the process, if it is running. */
  public OptionalInt pid() {
    return api.get(path("json")) instanceof DockerApiResponse.Ok(JsonNode state)
            && state.path("Running").asBoolean()
            && state.path("Pid").asInt() > 1
        ? OptionalInt.of(state.path("Pid").asInt())
        : OptionalInt.empty();
  }

  private String path(String action) {
    return "/exec/" + id + "/" + action;
  }
}
