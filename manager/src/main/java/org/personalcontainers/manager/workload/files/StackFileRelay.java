package org.personalcontainers.manager.workload.files;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.FileListing;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.deploy.ComposeImport;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.MountedPath;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.http.StreamedResponse;

/** Passes the requests for a stack's files to the agent of the node that has them. Thread-safe. */
public final class StackFileRelay {
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

  private final ApiContext context;

  /** Saves a TLS handshake for each chunk. A stack that blocks its connection delays no other. */
  private final Map<Route, BoundedHttpClient> connections = new ConcurrentHashMap<>();

  private record Route(StackName stack, NodeSpec node, boolean reads) {}

  private interface AgentCall<R> {
    R run() throws IOException;
  }

  public StackFileRelay(ApiContext context) {
    this.context = context;
  }

  public FileListing list(StackName stack, String path) {
    StackMounts mounts = StackMounts.of(context, stack);
    if (path.isEmpty()) {
      return new FileListing(
          mounts.names().stream()
              .map(name ->
                  new FileListing.Entry(
                      name, FileListing.Type.DIRECTORY, Optional.empty(), Optional.empty()))
              .toList(),
          false);
    }
    StackMounts.Found found = mounts.find(path);
    FileListing listing =
        send("list " + quoted(path), node(found), AgentEndpoints.LIST_FILES.call(found.target()));
    String parent = path.replaceFirst("/\\z", "");
    return new FileListing(
        listing.entries().stream()
            .map(it ->
                new FileListing.Entry(parent + it.path(), it.type(), it.bytes(), it.modified()))
            .sorted(
                Comparator.comparing(
                        (FileListing.Entry it) -> it.type() != FileListing.Type.DIRECTORY)
                    .thenComparing(FileListing.Entry::path))
            .toList(),
        listing.truncated());
  }

  /** Lists the path first, because an error cannot be sent once the response has begun. */
  public ServerResponse download(
      RequestContext request, StackName stack, String path, BooleanSupplier isAuthorized) {
    boolean archive = request.isSet(ApiParameters.ARCHIVE);
    StackMounts.Found found = StackMounts.of(context, stack).find(path);
    NodeSpec node = node(found);
    FileListing listing =
        send("read " + quoted(path), node, AgentEndpoints.LIST_FILES.call(found.target()));
    if (!archive
        && listing.entries().stream()
            .noneMatch(it -> it.path().isEmpty() && it.type() == FileListing.Type.FILE)) {
      throw ApiException.unprocessable(
          quoted(path) + " is not a regular file", "download it as an archive");
    }
    record(request, EventType.STACK_FILES_READ, found, "downloaded from");
    var call = AgentEndpoints.READ_FILE.call(found.target()).with(ApiParameters.ARCHIVE, archive);
    return ServerResponse.stream(
            "application/octet-stream",
            STALL_TIMEOUT,
            out -> {
              try (BoundedHttpClient agent = context.agents().connect(node);
                  StreamedResponse file = agent.stream(call, AgentConnector.TIMEOUT)) {
                if (file.status() != 200) {
                  throw new IOException("the agent responded with status " + file.status());
                }

                byte[] buffer = new byte[64 * 1024];
                for (int count;
                    (count =
                            file.parse(
                                STALL_TIMEOUT, body -> body.readNBytes(buffer, 0, buffer.length)))
                        > 0; ) {
                  if (!isAuthorized.getAsBoolean()) {
                    throw new IOException("the user has lost access");
                  }
                  out.write(buffer, 0, count);
                }
              }
            })
        .withHeader("Content-Disposition", "attachment");
  }

  public NoBody delete(RequestContext request, StackName stack, String path) {
    StackMounts.Found found = findWritable(stack, path);
    send("delete " + quoted(path), node(found), AgentEndpoints.DELETE_FILE.call(found.target()));
    record(request, EventType.STACK_FILES_DELETED, found, "deleted in");
    return NoBody.INSTANCE;
  }

  public FileTransfers.Upload begin(
      StackName stack, String path, FileTransfers.UploadRequest upload) {
    StackMounts.Found found = findWritable(stack, path);
    NodeSpec node = node(found);
    closeUnusedConnections();
    String id = UUID.randomUUID().toString();
    send(
        "upload to " + quoted(path),
        node,
        AgentEndpoints.BEGIN_FILE_UPLOAD
            .call(new MountedPath.Upload(found.target(), upload))
            .with(ApiParameters.UPLOAD, id));
    return new FileTransfers.Upload(node.name(), id);
  }

  public FileTransfers.UploadStatus write(
      StackName stack, FileTransfers.Upload upload, long offset, byte[] chunk) {
    var call =
        AgentEndpoints.WRITE_FILE_UPLOAD
            .call(chunk)
            .with(ApiParameters.STACK, stack)
            .with(ApiParameters.UPLOAD, upload.id())
            .with(ApiParameters.OFFSET, offset);
    return send(new Route(stack, node(upload.node()), false), call);
  }

  private <R> R send(Route route, ApiCall<?, R> call) {
    BoundedHttpClient agent =
        connections.computeIfAbsent(route, _ -> context.agents().connect(route.node()));
    return translate("upload", route.node(), () -> agent.send(call, AgentConnector.TIMEOUT));
  }

  public FileTransfers.Upload beginImport(
      StackName stack, String path, PendingImport attempt, ImportMessages.Copy copy) {
    StackMounts mounts = StackMounts.of(context, stack);
    ComposeImport.requireCurrent(mounts.data().state(), stack, attempt);
    mounts.data().checkNoOperation(stack, mounts.revision().stack());
    StackMounts.Found found = mounts.find(path);
    if (!found.target().path().isEmpty()
        || !ComposeImport.isOwn(context.state().spec(), stack, found.mount())) {
      throw ApiException.unprocessable(
          quoted(path) + " is not a mount of this stack alone", "name another mount");
    }
    NodeSpec node = node(found);
    closeUnusedConnections();
    String id = UUID.randomUUID().toString();
    send(
        "copy to " + quoted(path),
        node,
        AgentEndpoints.BEGIN_IMPORT_UPLOAD
            .call(new MountedPath.Import(found.target(), copy))
            .with(ApiParameters.UPLOAD, id));
    return new FileTransfers.Upload(node.name(), id);
  }

  public ImportMessages.Output read(StackName stack, FileTransfers.Upload upload) {
    return send(
        new Route(stack, node(upload.node()), true),
        AgentEndpoints.READ_IMPORT_UPLOAD
            .with(ApiParameters.STACK, stack)
            .with(ApiParameters.UPLOAD, upload.id()));
  }

  /** The agent refuses if the path is no longer where the upload began. */
  public FileTransfers.UploadStatus finish(
      RequestContext request,
      StackName stack,
      String path,
      FileTransfers.Upload upload,
      long size) {
    NodeSpec node = node(upload.node());

    StackMounts.Found found =
        context.state().pendingImport(stack).isPresent()
            ? StackMounts.of(context, stack).find(path)
            : findWritable(stack, path);
    var call =
        AgentEndpoints.FINISH_FILE_UPLOAD
            .call(found.target())
            .with(ApiParameters.UPLOAD, upload.id())
            .with(ApiParameters.OFFSET, size);
    FileTransfers.UploadStatus status = send("upload to " + quoted(path), node, call);
    if (status.done()) {
      record(request, EventType.STACK_FILES_UPLOADED, found, "uploaded to");
    }
    return status;
  }

  /** Closes the connections of the stacks and nodes that no longer exist. */
  private void closeUnusedConnections() {
    ClusterState state = context.state();
    for (Route route : List.copyOf(connections.keySet())) {
      if (!state.stacks().containsKey(route.stack())
          || !state.spec().nodes().containsValue(route.node())) {
        Optional.ofNullable(connections.remove(route)).ifPresent(BoundedHttpClient::close);
      }
    }
  }

  private StackMounts.Found findWritable(StackName stack, String path) {
    StackMounts mounts = StackMounts.of(context, stack);
    mounts.requireWritable();
    return mounts.find(path);
  }

  /** Viewers read events, and must not learn the names of a stack's files. */
  private void record(
      RequestContext request, EventType type, StackMounts.Found found, String action) {
    context.recordEvent(
        request,
        type,
        EventSubject.Kind.STACK.named(found.target().stack()),
        action + " " + found.target().location().description());
  }

  private NodeSpec node(StackMounts.Found found) {
    return node(
        switch (found.target().location()) {
          case DataLocation.Block(var volume) ->
              context
                  .state()
                  .ledger()
                  .blocks()
                  .holder(volume)
                  .orElseThrow(() ->
                      ApiException.conflict(
                          "volume " + volume + " is not attached",
                          "prepare the mount first, or start the stack"));
          case DataLocation.Local local -> local.node();
          case DataLocation.Shared _ -> nodeOfService(found);
        });
  }

  /** Without replication, the files are where the service runs, or where it would start. */
  private NodeName nodeOfService(StackMounts.Found found) {
    return new StackTaskLookup(context)
        .list(found.target().stack()).tasks().stream()
            .filter(task -> task.service().equals(found.mount().service().name()))
            .sorted(Comparator.comparing(task -> !task.isRunning()))
            .flatMap(task -> task.node().stream())
            .findFirst()
            .or(() -> Planner.deployingNode(context.snapshot().input()))
            .orElseThrow(
                () -> ApiException.unavailable("no swarm manager is reachable", "try again"));
  }

  private NodeSpec node(NodeName name) {
    return context
        .state()
        .spec()
        .node(name)
        .orElseThrow(() ->
            ApiException.notFound("no such node: \"" + name + "\"", ApiParameters.NODE.remedy()));
  }

  private <R> R send(String action, NodeSpec node, ApiCall<?, R> call) {
    return translate(action, node, () -> context.agents().send(node, call));
  }

  private static <R> R translate(String action, NodeSpec node, AgentCall<R> call) {
    try {
      return call.run();
    } catch (AgentErrorException e) {
      throw new ApiException(e.error().code(), "cannot " + action + ": " + e.error().message(), "");
    } catch (IOException e) {
      throw ApiException.unavailable(
          "cannot %s on %s: %s".formatted(action, node.name(), e.getMessage()),
          "to check the node, run: pcctl node show " + node.name());
    }
  }
}
