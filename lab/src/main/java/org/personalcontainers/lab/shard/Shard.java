package org.personalcontainers.lab.shard;

import java.util.List;
import java.util.Map;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostFiles;
import org.yaml.snakeyaml.Yaml;

/** A named list of tests in lab/shards.yml. */
record Shard(String name, List<Entry> entries) {
  /** A test class, or the arguments of a lab command. */
  record Entry(List<String> words) {
    static final String SHARED_LAB = "shared";

    boolean isClass() {
      return Character.isUpperCase(words.getFirst().charAt(0));
    }

    boolean isDrill() {
      return words.getFirst().equals("drill");
    }

    boolean usesSharedLab() {
      return words.contains(SHARED_LAB);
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

  /** Returns false for the list of tests that run only when they are named. */
  boolean runsByDefault() {
    return !name.equals("by-name");
  }
}
