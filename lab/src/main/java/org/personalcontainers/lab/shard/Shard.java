package org.personalcontainers.lab.shard;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostFiles;
import org.yaml.snakeyaml.Yaml;

/** A named list of tests in lab/shards.yml. */
record Shard(String name, List<Entry> entries) {
  /** A test class or the arguments of a lab command, followed by settings for the runner. */
  record Entry(List<String> words) {
    private static final String SHARED_LAB = "lab=";
    private static final String SLOW_DISKS = "disks=slow";

    boolean isClass() {
      return Character.isUpperCase(words.getFirst().charAt(0));
    }

    boolean isDrill() {
      return words.getFirst().equals("drill");
    }

    /** Consecutive entries with the same value use one lab. */
    Optional<String> sharedLab() {
      return words.stream().filter(word -> word.startsWith(SHARED_LAB)).findFirst();
    }

    boolean needsSlowDisks() {
      return words.contains(SLOW_DISKS);
    }

    /** Returns another command with the same settings. */
    Entry withArguments(String command) {
      return new Entry(
          Stream.concat(Stream.of(command), words.stream().skip(arguments().size())).toList());
    }

    List<String> arguments() {
      return words.stream()
          .filter(word -> !word.startsWith(SHARED_LAB) && !word.equals(SLOW_DISKS))
          .toList();
    }

    /** Returns the name of the class, the drill or the command. */
    String name() {
      return words.get(isDrill() ? 1 : 0);
    }
  }

  static List<Shard> load() {
    Map<String, List<String>> lists =
        new Yaml().load(HostFiles.read(Checkout.file("lab/shards.yml")).orElseThrow());
    return lists.entrySet().stream().map(list -> of(list.getKey(), list.getValue())).toList();
  }

  static Shard of(String name, List<String> lines) {
    return new Shard(
        name, lines.stream().map(line -> new Entry(List.of(line.split(" +")))).toList());
  }

  /** Keeps the entries with one of these names, or all if the shard has one. */
  Shard retain(Set<String> names) {
    return names.contains(name)
        ? this
        : new Shard(name, entries.stream().filter(it -> names.contains(it.name())).toList());
  }

  /** Returns false for the list of tests that run only when they are named. */
  boolean runsByDefault() {
    return !name.equals("by-name");
  }
}
