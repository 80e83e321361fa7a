package org.personalcontainers.manager.workload.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.request.ApiException;

/** Loads and deploys small repositories that expand a lot, with a third of the manager's heap. */
class SmallHeapTest {
  private static final String APP = "services:\n  web:\n    image: nginx\n";
  private static final String LARGE = "a".repeat(100_000);
  private static final String ENV = "BIG=" + LARGE + "\n";
  private static final CommandRunner RUNNER = new ProcessCommandRunner(List.of());

  /** The files of each directory. */
  private static Map<String, Map<String, String>> stacks() {
    Map<String, Map<String, String>> all = new LinkedHashMap<>();
    all.put(
        "aliases",
        compose("x-a: &a " + LARGE + "\n" + APP + "    command: [" + "*a,".repeat(6_000) + "x]"));
    all.put(
        "merges",
        compose(
            "x-a: &a {image: a, user: "
                + LARGE
                + "}\nservices:\n"
                + repeat(4_000, "  s#: {<<: *a}\n")));
    all.put(
        "extends",
        compose(APP + "    user: " + LARGE + "\n" + repeat(4_000, "  s#: {extends: web}\n")));
    all.put(
        "variables", compose(APP + "    command: [" + "$BIG,".repeat(6_000) + "x]", ".env", ENV));
    all.put(
        "inherited",
        compose(APP + "    environment: [" + "BIG,".repeat(6_000) + "BIG]", ".env", ENV));
    all.put(
        "configs",
        compose(APP + "configs:\n" + repeat(4_000, "  c#: {environment: BIG}\n"), ".env", ENV));
    all.put(
        "files", compose(APP + "configs:\n" + repeat(4_000, "  c#: {file: big}\n"), "big", LARGE));
    all.put(
        "env-files",
        compose(
            "services:\n" + repeat(2_000, "  s#: {image: a, env_file: e}\n"),
            "e",
            "A=" + "a".repeat(1_000) + "\nB=" + "$A".repeat(1_000)));
    all.put(
        "networks",
        compose(
            "networks: {default: {labels: {a: "
                + LARGE
                + "}}}\nservices:\n"
                + repeat(4_000, "  s#: {image: a}\n")));
    all.put("mounts", compose(APP + "    volumes: [" + repeat(40_000, "./#:/#,") + "/x]"));
    addProjects(all);
    return all;
  }

  private static void addProjects(Map<String, Map<String, String>> all) {
    all.put(
        "extends-file",
        compose(
            "services:\n" + repeat(4_000, "  s#: {extends: {file: o.yml, service: web}}\n"),
            "o.yml",
            APP + "    user: " + LARGE));
    all.put(
        "include",
        compose(
            "include: [" + "a.yml,".repeat(400) + "]",
            "a.yml",
            "include: [" + "b.yml,".repeat(400) + "]",
            "b.yml",
            APP + "    user: " + LARGE));
    all.put(
        "include-env",
        compose(
            "include: [" + repeat(100, "{path: #/../a.yml, env_file: e},") + "]",
            "a.yml",
            APP,
            "e",
            "A=" + "a".repeat(1_000) + "\nB=" + "$A".repeat(1_000)));
    all.put(
        "paths",
        compose(
            "include: [sub/a.yml]",
            ".env",
            "BIG=./x:/" + LARGE,
            "sub/a.yml",
            APP + "    volumes: [" + "$BIG,".repeat(6_000) + "]"));
    Map<String, String> directory =
        compose(
            APP + "    volumes: [" + repeat(2_000, "'./d:/#" + "a".repeat(300) + ":ro',") + "]");
    IntStream.range(0, 90).forEach(number -> directory.put("d/" + number, "x"));
    all.put("directories", directory);
  }

  private static Map<String, String> compose(String text, String... pathsAndTexts) {
    Map<String, String> files = new LinkedHashMap<>(Map.of("compose.yml", text));
    for (int i = 0; i < pathsAndTexts.length; i += 2) {
      files.put(pathsAndTexts[i], pathsAndTexts[i + 1]);
    }
    return files;
  }

  private static String repeat(int count, String piece) {
    return IntStream.range(0, count)
        .mapToObj(i -> piece.replace("#", String.valueOf(i)))
        .collect(Collectors.joining());
  }

  private static String run(String... command) {
    var result =
        assertInstanceOf(
            CommandRunner.Exited.class, RUNNER.run(Duration.ofMinutes(3), List.of(command)));
    assertEquals(0, result.exitCode(), result.stdout() + result.stderr());
    return result.stdout();
  }

  @Test
  void rejectsEachStackAndNamesTheLimit(@TempDir Path repository) throws Exception {
    for (var stack : stacks().entrySet()) {
      for (var file : stack.getValue().entrySet()) {
        Path path = repository.resolve(stack.getKey()).resolve(file.getKey());
        Files.createDirectories(path.resolve("..").normalize());
        Files.writeString(path, file.getValue());
      }
    }
    run(
        "sh",
        "-c",
        "cd \"$0\" && git init -q && git add -A && git -c user.name=a -c user.email=a@b commit -q --no-gpg-sign -m a",
        repository.toString());

    List<String> lines =
        run(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                Leader.class.getName(),
                repository.resolve(".git").toString())
            .lines()
            .toList();

    assertEquals(stacks().size(), lines.size(), lines::toString);
    lines.forEach(line -> assertTrue(line.matches(".*(more than|exceed) [0-9]+.*"), line));
  }

  /** Prints one line with the result of each stack. */
  static final class Leader {
    private Leader() {}

    static void main(String[] args) throws InterruptedException {
      StackApiFixture api = new StackApiFixture();
      GitClone git = new GitClone(RUNNER, Path.of(args[0]));
      for (String name : List.copyOf(stacks().keySet())) {
        System.out.print(name + ": ");
        String result;
        try {
          DeployStackRequest request =
              new SourceStackLoader(
                      new CommitFiles(git, "HEAD"), LocalFilePath.of(name), VariableValues.NONE)
                  .load("compose.yml");
          result =
              new String(
                  api.call(
                          "POST",
                          "/v1/stacks/" + name,
                          JsonCodec.large(DeployStackRequest.class).write(request))
                      .body(),
                  StandardCharsets.UTF_8);
        } catch (ApiException e) {
          result = e.error().toString();
        } catch (InvalidValueException e) {
          result = e.problem();
        }
        System.out.println(result.substring(0, Math.min(result.length(), 500)).replace('\n', ' '));
      }
    }
  }
}
