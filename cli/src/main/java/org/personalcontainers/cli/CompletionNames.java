package org.personalcontainers.cli;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.cli.app.AppCommands;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.client.ContextStore;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.workload.CertificateList;
import org.personalcontainers.core.api.workload.SecretApi;
import org.personalcontainers.core.api.workload.SecretList;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Looks up names for shell completion. Returns none if that fails or is slow, and prints nothing.
 *
 * @param args the complete arguments of the command, which can select a context
 * @param positionals those that are not options; the first names the stack of a service
 */
record CompletionNames(CliConsole console, List<String> args, List<String> positionals) {
  /** Enough for a TLS handshake in a new JVM on a Raspberry Pi. */
  private static final long DEFAULT_TIMEOUT_SECONDS = 2;

  List<String> stacks() {
    return query(WorkloadApi.LIST_STACKS, all -> all.stacks().stream().map(StackList.Stack::name));
  }

  List<String> apps() {
    return query(
        WorkloadApi.LIST_STACKS,
        all -> all.stacks().stream().filter(AppCommands::isApp).map(StackList.Stack::name));
  }

  List<String> services() {
    return query(
        WorkloadApi.LIST_STACKS,
        all ->
            all.stacks().stream()
                .filter(stack -> positionals.indexOf(stack.name().value()) == 0)
                .flatMap(stack -> stack.services().stream())
                .map(StackList.Service::name));
  }

  List<String> nodes() {
    return query(ClusterApi.LIST_NODES, all -> all.nodes().stream().map(ClusterStatus.Node::name));
  }

  List<String> pendingNodes() {
    return query(
        ClusterApi.LIST_NODES, all -> all.pending().stream().map(NodeList.PendingNode::name));
  }

  List<String> secrets() {
    return query(
        SecretApi.LIST_SECRETS, all -> all.secrets().stream().map(SecretList.Secret::name));
  }

  List<String> users() {
    return query(AccessApi.LIST_USERS, all -> all.users().stream().map(UserList.User::name));
  }

  List<String> certificates() {
    return query(
        WorkloadApi.LIST_CERTIFICATES,
        all -> all.certificates().stream().map(CertificateList.Item::name));
  }

  List<String> contexts() {
    return lookUp(
        () -> ContextStore.of(console.environment()).all().stream().map(ClusterContext::name));
  }

  private <R> List<String> query(ApiEndpoint<NoBody, R> endpoint, Function<R, Stream<?>> names) {
    PrintStream discard =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    CliConsole quiet =
        new CliConsole(InputStream.nullInputStream(), discard, discard, console.environment());
    return lookUp(() -> {
      try (ApiClient client = new EndpointResolver(quiet).manager(contextOption())) {
        return names.apply(client.send(endpoint));
      }
    });
  }

  private ParseResult contextOption() {
    return new CommandLine(CommandSpec.create().addOption(EndpointResolver.option()))
        .setExpandAtFiles(false)
        .setUnmatchedArgumentsAllowed(true)
        .parseArgs(args.toArray(String[]::new));
  }

  private List<String> lookUp(Supplier<Stream<?>> names) {
    long timeout =
        console
            .environment()
            .variable("PCCTL_COMPLETION_TIMEOUT")
            .filter(text -> text.matches("[0-9]{1,4}"))
            .map(Long::valueOf)
            .orElse(DEFAULT_TIMEOUT_SECONDS);
    FutureTask<List<String>> task =
        new FutureTask<>(() -> names.get().map(Object::toString).toList());
    Thread.ofPlatform().daemon().start(task);
    try {
      return task.get(timeout, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    } finally {
      task.cancel(true);
    }
  }
}
