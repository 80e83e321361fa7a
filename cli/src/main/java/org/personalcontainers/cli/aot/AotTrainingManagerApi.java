package org.personalcontainers.cli.aot;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestParser;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackSource;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceFieldChange;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/**
 * A stub manager for the AOT training run. It reports one stack as running and every other stack as
 * new.
 */
public final class AotTrainingManagerApi implements AutoCloseable {
  public static final StackName RUNNING = new StackName("running");

  private static final ContentHash CONTENT = ContentHash.of(new byte[0]);
  private static final ServiceName WEB = new ServiceName("web");

  private final Path socket;
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

  public AotTrainingManagerApi(Path directory) throws IOException {
    this.socket = directory.resolve("manager.sock");
    server.bind(UnixDomainSocketAddress.of(socket));
    Thread.ofPlatform().daemon().start(this::accept);
  }

  private void accept() {
    while (server.isOpen()) {
      try {
        SocketChannel client = server.accept();
        Thread.ofPlatform().daemon().start(() -> serve(client));
      } catch (IOException e) {
        // The server is closed.
      }
    }
  }

  /** Uses HttpCore's parser, because the CLI does not ship Jetty. */
  private static void serve(SocketChannel client) {
    InputStream in = Channels.newInputStream(client);
    OutputStream out = Channels.newOutputStream(client);
    SessionInputBufferImpl buffer = new SessionInputBufferImpl(4096);
    DefaultHttpRequestParser parser = new DefaultHttpRequestParser();
    try (client) {
      for (HttpRequest request; (request = parser.parse(buffer, in)) != null; ) {
        long length = DefaultContentLengthStrategy.INSTANCE.determineLength(request);
        new ContentLengthInputStream(buffer, in, Math.max(0, length)).close();
        byte[] body = respond(URI.create(request.getPath()).getPath());
        String head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: ";
        out.write((head + body.length + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        out.write(body);
      }
    } catch (IOException | HttpException e) {
      // The command has disconnected.
    }
  }

  private static byte[] respond(String path) throws IOException {
    if (path.equals("/v1/whoami")) {
      return JsonCodec.of(CallerIdentity.class)
          .write(
              new CallerIdentity(
                  "root",
                  UserRole.ADMIN,
                  "local",
                  CallerIdentity.Method.LOCAL,
                  false,
                  false,
                  false));
    }
    if (path.endsWith("/exec")) {
      ByteArrayOutputStream stream = new ByteArrayOutputStream();
      ExecEvent.Writer events = new ExecEvent.Writer(stream);
      events.write(new ExecEvent.Started("1"));
      events.write(new ExecEvent.Exited(0));
      return stream.toByteArray();
    }
    if (path.equals("/v1/stacks")) {
      return JsonCodec.of(StackList.class).write(stacks());
    }
    if (path.endsWith("/tasks")) {
      return JsonCodec.of(StackTasks.class).write(tasks());
    }
    if (path.endsWith("/source")) {
      StackSource empty =
          new StackSource("", false, "", new TreeMap<>(), new TreeMap<>(), Optional.empty());
      return JsonCodec.of(StackSource.class).write(empty);
    }
    StackName name = new StackName(path.substring("/v1/stacks/".length()));
    return JsonCodec.of(DeployStackResult.class).write(change(name));
  }

  private static StackList stacks() {
    StackList.Source source =
        new StackList.Source(CONTENT, "shop.yml", false, Instant.EPOCH, "root");
    StackList.Service web = new StackList.Service(WEB, "shop:1", 1, 1, StackList.State.RUNNING, "");
    return new StackList(
        "1",
        List.of(
            new StackList.Stack(
                RUNNING, StackList.State.RUNNING, "", Optional.of(source), List.of(web))));
  }

  private static StackTasks tasks() {
    StackTasks.TaskState running = StackTasks.TaskState.RUNNING;
    return new StackTasks(
        List.of(
            new StackTasks.Task(
                "1",
                WEB,
                Optional.of(1),
                Optional.of(new NodeName("pi1")),
                "shop:1",
                running,
                running,
                Instant.EPOCH,
                Instant.EPOCH,
                Optional.of("1"),
                Optional.empty())));
  }

  private static DeployStackResult change(StackName name) {
    ServiceFieldChange field =
        new ServiceFieldChange(
            "image", ServiceFieldChange.Kind.CHANGE, Optional.of("a"), Optional.of("b"), false);
    return name.equals(RUNNING)
        ? new DeployStackResult(name, Outcome.UNCHANGED, CONTENT, List.of(), List.of())
        : new DeployStackResult(
            name,
            Outcome.CHANGED,
            CONTENT,
            List.of(
                new DeployStackResult.Service(WEB, DeployStackResult.Kind.UPDATE, List.of(field))),
            List.of());
  }

  @Override
  public void close() throws IOException {
    server.close();
    Files.deleteIfExists(socket);
  }
}
