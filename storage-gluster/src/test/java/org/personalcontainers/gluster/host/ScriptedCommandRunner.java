package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.personalcontainers.core.process.CommandRunner;

/** A fake runner that returns scripted output and records the commands. */
public final class ScriptedCommandRunner implements CommandRunner {
  private final Map<String, Result> rules = new LinkedHashMap<>();
  private final List<String> executed = new CopyOnWriteArrayList<>();

  /** Adds a rule. The last rule that is a substring of the command line wins. */
  public ScriptedCommandRunner respond(String part, Result outcome) {
    rules.put(part, outcome);
    return this;
  }

  public ScriptedCommandRunner respond(String part, String out) {
    return respond(part, new Exited(0, out, ""));
  }

  public ScriptedCommandRunner respondWithSample(String part, String name) {
    return respond(part, GlusterSamples.text(name));
  }

  List<String> executed() {
    return List.copyOf(executed);
  }

  public List<String> executedMatching(String part) {
    return executed.stream().filter(line -> line.contains(part)).toList();
  }

  /**
   * Responds to each line like a separate command, and returns empty if the output has no
   * terminator.
   */
  @Override
  public Optional<Session> openSession(List<String> arguments) {
    return Optional.of(
        new Session() {
          @Override
          public Optional<String> request(String line, String terminator, Duration timeout) {
            return run(timeout, List.of(String.join(" ", arguments), line))
                    instanceof Exited(int exit, String out, String err)
                ? Optional.of(out).filter(output -> output.contains(terminator))
                : Optional.empty();
          }

          @Override
          public void close() {
            // There is no process to close.
          }
        });
  }

  @Override
  public Result run(Duration timeout, List<String> arguments, String input) {
    String line = String.join(" ", arguments);
    executed.add(line);
    Result outcome = new Exited(127, "", "no scripted response for: " + line);
    for (Map.Entry<String, Result> rule : rules.entrySet()) {
      if (line.contains(rule.getKey())) {
        outcome = rule.getValue();
      }
    }
    return outcome;
  }
}
