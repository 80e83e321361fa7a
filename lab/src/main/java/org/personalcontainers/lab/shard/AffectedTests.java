package org.personalcontainers.lab.shard;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.ProgressReporter;
import org.yaml.snakeyaml.Yaml;

/** Selects tests for changed files, with the rules in lab/affected-tests.yml. */
record AffectedTests(Map<String, List<String>> rules) {
  static AffectedTests load() {
    Map<String, List<String>> rules =
        new Yaml().load(HostFiles.read(Checkout.file("lab/affected-tests.yml")).orElseThrow());
    return new AffectedTests(rules);
  }

  /** Includes uncommitted and untracked files, and both names of a renamed file. */
  static List<String> changedSince(String revision) {
    String script =
        "cd \"$0\" && git diff --name-only --no-renames --merge-base \"$1\" -- && git ls-files -o --exclude-standard";
    return HostCommand.of("sh", "-c", script, Checkout.file("").toString(), revision)
        .output()
        .lines()
        .toList();
  }

  /** Returns what is affected among the candidates. A file without a rule affects all of them. */
  List<Shard> select(List<Shard> candidates, List<String> files, ProgressReporter log) {
    List<Shard> all = Shard.load();
    Set<String> names = new HashSet<>();
    for (String file : files) {
      Optional<List<String>> affected = firstMatch(file);
      if (affected.isEmpty()) {
        log.report(file + " affects every test.");
        return candidates;
      }
      names.addAll(affected.get());
      testClass(all, file).ifPresent(names::add);
    }
    all.stream()
        .filter(shard -> !shard.runsByDefault())
        .flatMap(shard -> shard.retain(names).entries().stream())
        .forEach(entry -> log.report(entry.name() + " is affected, and runs only if you name it."));
    // A candidate that was selected by the name of its test is not named after its shard.
    all.forEach(shard -> shard.retain(names).entries().forEach(entry -> names.add(entry.name())));
    return candidates.stream()
        .map(shard -> shard.retain(names))
        .filter(shard -> !shard.entries().isEmpty())
        .toList();
  }

  private static Optional<String> testClass(List<Shard> all, String file) {
    return all.stream()
        .flatMap(shard -> shard.entries().stream())
        .map(Shard.Entry::name)
        .filter(name -> file.endsWith("/" + name + ".java"))
        .findFirst();
  }

  private Optional<List<String>> firstMatch(String file) {
    return rules.keySet().stream().filter(glob -> matches(glob, file)).findFirst().map(rules::get);
  }

  private static boolean matches(String glob, String file) {
    return FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(file));
  }
}
