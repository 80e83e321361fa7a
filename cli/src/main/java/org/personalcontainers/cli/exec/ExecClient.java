package org.personalcontainers.cli.exec;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.SignalHandlers;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.api.workload.ExecRequest;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.api.workload.WorkloadApi;

/**
 * Connects the standard streams of pcctl to an exec session. The calling thread prints the output,
 * one thread reads standard input, and one sends all messages in order.
 */
final class ExecClient {
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(20);

  private final ApiClient client;
  private final CliConsole console;
  private final ApiCall<ExecRequest, ExecEvent> call;
  private final ExecRequest.Command command;
  private final BlockingQueue<ExecInput> messages = new ArrayBlockingQueue<>(1);
  private final List<Thread> threads = new ArrayList<>();
  private volatile Optional<CliException> inputFailure = Optional.empty();
  private Optional<LocalTerminal> terminal = Optional.empty();
  private Optional<ExitCode> exitCode = Optional.empty();

  ExecClient(ApiClient client, CliConsole console, ApiCall<ExecRequest, ExecEvent> call) {
    this.client = client;
    this.console = console;
    this.call = call;
    this.command = call.body().orElseThrow().command();
  }

  /** Blocks until the command exits. */
  ExitCode run() {
    try {
      client.stream(call, this::handle);
    } finally {
      terminal.ifPresent(LocalTerminal::close);
      threads.forEach(Thread::interrupt);
    }
    return exitCode.orElseThrow(
        () -> CliException.unreachable("the session ended before the command exited"));
  }

  private boolean handle(ExecEvent event) {
    switch (event) {
      case ExecEvent.Started(String session) -> start(session);
      case ExecEvent.Output output -> print(output);
      case ExecEvent.Exited(int code) -> exitCode = Optional.of(ExitCode.ofRemoteCommand(code));
      case ExecEvent.Failed(var error) -> throw ApiClient.toException(error);
      case ExecEvent.Selected _, ExecEvent.KeepAlive _ -> {}
    }
    if (exitCode.isEmpty() && inputFailure.isPresent()) {
      throw inputFailure.get();
    }
    return exitCode.isEmpty();
  }

  private void print(ExecEvent.Output output) {
    PrintStream stream = output.stream() == StackLogs.Stream.STDOUT ? console.out() : console.err();
    stream.writeBytes(output.bytes());
    if (stream.checkError()) {
      throw CliException.failed(
          "cannot write the output of the command: the pipe is closed or the disk is full");
    }
  }

  private void start(String session) {
    if (command.stdin() && command.tty()) {
      terminal = Optional.of(LocalTerminal.enterRawMode());
    }
    if (command.tty()) {
      var _ = SignalHandlers.setHandler("WINCH", SignalHandlers.handler(() -> run(this::resize)));
    }
    threads.add(Thread.ofPlatform().daemon().start(() -> run(() -> sendMessages(session))));
    if (command.stdin()) {
      threads.add(Thread.ofPlatform().daemon().start(() -> run(this::readInput)));
    }
  }

  private interface InputTask {
    void run() throws IOException, InterruptedException;
  }

  /** A failure ends the session, because the command must not continue with incomplete input. */
  private void run(InputTask task) {
    try {
      task.run();
    } catch (CliException e) {
      inputFailure = Optional.of(e);
    } catch (IOException e) {
      inputFailure =
          Optional.of(CliException.failed("cannot read standard input: " + e.getMessage()));
    } catch (InterruptedException e) {
      // The session has ended.
    }
  }

  /** Each signal has its own thread. The lock makes the latest size the last one sent. */
  private synchronized void resize() throws InterruptedException {
    Optional<ExecInput.Resize> size = LocalTerminal.size();
    if (size.isPresent()) {
      messages.put(size.get());
    }
  }

  private void readInput() throws IOException, InterruptedException {
    byte[] buffer = new byte[ExecInput.Stdin.MAX_BYTES];
    for (int count; (count = console.in().read(buffer)) >= 0; ) {
      messages.put(ExecInput.Stdin.of(Arrays.copyOf(buffer, count)));
    }
    messages.put(new ExecInput.Eof());
  }

  /** Stops when the session is not found. The stream then reports how it has ended. */
  private void sendMessages(String session) throws InterruptedException {
    while (true) {
      ExecInput message = messages.poll(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS);
      ApiCall<ExecInput, ExecInput.Result> send =
          WorkloadApi.SEND_EXEC_INPUT
              .call(Objects.requireNonNullElseGet(message, ExecInput.KeepAlive::new))
              .with(ApiParameters.EXEC_SESSION, session);
      Optional<ExecInput.Result> result;
      do {
        result = client.find(send);
        if (result.isEmpty()) {
          return;
        }
      } while (!result.get().accepted());
    }
  }
}
