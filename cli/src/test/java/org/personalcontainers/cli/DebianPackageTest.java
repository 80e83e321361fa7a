package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.aot.AotTrainingManagerApi;

/**
 * Unpacks the package of this build and runs its maintainer scripts. The tests are ordered like a
 * package's lifecycle, because building the caches is slow.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class DebianPackageTest {
  private static final String VERSION = System.getProperty("build.version", "");
  private static final Path PACKAGE =
      Path.of("target/pcctl_" + VERSION + "_all.deb").toAbsolutePath();

  private static final List<String> COMMON_COMMANDS =
      List.of(
          "--help",
          "version",
          "version --help",
          "node ls --help",
          "cluster show --help",
          "cluster show --file GOOD",
          "cluster show --file GOOD --output json",
          "cluster show --file GOOD --output yaml");

  /** Exits like a crashing JVM, which first runs its OnError command. */
  private static final String CRASH =
      """
      for given in "$@"; do
        case $given in -XX:OnError=*) sh -c "${given#*=}" ;; esac
      done
      exit 134
      """;

  @TempDir static Path root;

  @BeforeAll
  static void unpack() throws Exception {
    assertEquals(0, run("dpkg-deb", "--extract", PACKAGE.toString(), root.toString()).code());
    assertEquals(
        0,
        run("dpkg-deb", "--control", PACKAGE.toString(), root.resolve("DEBIAN").toString()).code());
  }

  @Test
  @Order(2)
  void installsCachesThatLauncherUses() throws Exception {
    assertEquals(new ProcessResult(0, "", ""), script("postinst", "configure"));
    assertEquals(3, cacheFileNames().size());
    String cache = cacheFileNames().getFirst();
    assertTrue(cache.startsWith(VERSION + "-25") && cache.endsWith(".aot"), cache);
    String specCache = cache.replace(".aot", "-cluster.aot");
    assertEquals(specCache, cacheFileNames().getLast());

    ProcessResult version = pcctl(Map.of(), "version");
    assertEquals(0, version.code());
    assertTrue(version.out().startsWith("pcctl  " + VERSION + "\n"), version.out());
    assertEquals("", version.err());
    ProcessResult strict = pcctl(Map.of("JAVA_TOOL_OPTIONS", "-XX:AOTMode=on"), "version");
    assertEquals(
        version.out(),
        strict.out(),
        "with AOTMode=on, the JVM starts only if it can use the cache");
    assertEquals(2, pcctl(Map.of(), "versoin").code());
    assertEquals(VERSION + "\n", run("dpkg-deb", "--field", PACKAGE.toString(), "Version").out());
  }

  /**
   * A class that is missing from the cache opens its jar, which costs 30 ms or more at every start.
   */
  @Test
  @Order(3)
  void commonCommandsLoadAllClassesFromCache() throws Exception {
    for (String command : COMMON_COMMANDS) {
      assertLoadsOnlyFromCache(command);
    }
  }

  @Test
  @Order(4)
  void stackCommandsLoadAllClassesFromCache() throws Exception {
    Path file = root.resolve("shop.yml");
    Files.writeString(file, "services: {web: {image: shop, deploy: {replicas: 3}}}\n");
    try (AotTrainingManagerApi _ = new AotTrainingManagerApi(root)) {
      assertLoadsOnlyFromCache("stack deploy " + file + " --no-wait");
      assertLoadsOnlyFromCache("stack deploy " + file + " --name " + AotTrainingManagerApi.RUNNING);
      assertLoadsOnlyFromCache("stack ls");
    }
  }

  private void assertLoadsOnlyFromCache(String command) throws Exception {
    List<String> classes = classesLoadedBy(command);
    assertTrue(
        classes.stream().anyMatch(line -> line.contains("cli.Main source: shared")), command);
    assertEquals(
        List.of(),
        classes.stream().filter(line -> line.contains("source: file:")).toList(),
        command);
  }

  private List<String> classesLoadedBy(String command) throws Exception {
    Path log = root.resolve("classes.log");
    Path validSpec = root.resolve("usr/share/personal-containers/pcctl/aot-training.yml");
    // The only variable that the JVM reads after the launcher's flags.
    Map<String, String> options =
        Map.of("_JAVA_OPTIONS", "-Xlog:class+load:file=" + log, "PCCTL_RUN", root.toString());
    ProcessResult result =
        pcctl(options, command.replace("GOOD", validSpec.toString()).split(" ", -1));
    assertEquals(0, result.code(), result.err());
    return Files.readAllLines(log);
  }

  @Test
  @Order(1)
  void outputIsCleanWithoutCache() throws Exception {
    ProcessResult version = pcctl(Map.of(), "version", "--output", "json");
    assertEquals(0, version.code());
    assertTrue(version.out().startsWith("{\n  \"pcctl\":"), version.out());
    assertEquals("", version.err());
  }

  /**
   * The JVM does not detect changed jars behind its cache (JDK-8377932) and would run the old code.
   */
  @Test
  @Order(6)
  void upgradeDropsAndRebuildsCaches() throws Exception {
    assertEquals(0, script("prerm", "upgrade", "0.2.0").code());
    assertFalse(Files.exists(caches()));
    script("postinst", "configure", VERSION);
    assertEquals(3, cacheFileNames().size());
  }

  @Test
  @Order(5)
  void triggerRebuildsOnlyMissingCache() throws Exception {
    Path cache = caches().resolve(cacheFileNames().getFirst());
    Files.delete(cache);
    script("postinst", "triggered", "/usr/lib/jvm");
    FileTime modified = Files.getLastModifiedTime(cache);
    script("postinst", "triggered", "/usr/lib/jvm");
    assertEquals(modified, Files.getLastModifiedTime(cache));
  }

  @Test
  @Order(7)
  void removalLeavesNothing() throws Exception {
    script("prerm", "remove");
    script("postrm", "remove");
    assertFalse(Files.exists(root.resolve("var/cache/personal-containers")));
  }

  @Test
  @Order(8)
  void purgeReportsThatUserKeysAreKept() throws Exception {
    ProcessResult purged = script("postrm", "purge");
    assertTrue(purged.out().startsWith("pcctl: left ~/.config/pcctl "), purged.toString());
  }

  /** The JVM does not verify a cache, and a corrupt one crashes every start. */
  @Test
  void crashWithCacheSuggestsDeletingIt(@TempDir Path fakeRoot) throws Exception {
    Path crash = Files.writeString(fakeRoot.resolve("crash"), CRASH);
    Path caches = Files.createDirectories(fakeRoot.resolve("caches"));
    Path cache = Files.createFile(caches.resolve("25.aot"));
    Path share = Files.createDirectories(fakeRoot.resolve("usr/share/personal-containers/pcctl"));
    Files.writeString(
        share.resolve("launch.sh"),
        "java=sh flags=%s class_path=none cache=%s\n".formatted(crash, cache));
    Map<String, String> environment = Map.of("PCCTL_ROOT", fakeRoot.toString());
    List<String> args = List.of(root.resolve("usr/bin/pcctl").toString(), "version");

    ProcessResult crashed = ProcessResult.run(fakeRoot, environment, args);
    assertEquals(134, crashed.code());
    assertTrue(crashed.err().endsWith(": rm -r " + caches + "\n"), crashed.err());

    Files.delete(cache);
    assertEquals(new ProcessResult(134, "", ""), ProcessResult.run(fakeRoot, environment, args));
  }

  @Test
  void readsArgumentsAsUtf8InAnyLocale() throws Exception {
    String args = "LC_ALL=POSIX usr/bin/pcctl \"$(printf 'K\\303\\274che')\"";
    ProcessResult result =
        ProcessResult.run(root, environment("PCCTL_ROOT", Map.of()), List.of("sh", "-c", args));
    assertTrue(result.err().contains("unknown command \"pcctl K\u00fcche\""), result.err());
  }

  @Test
  void filesHaveReproducibleDates() throws Exception {
    List<String> dates =
        ProcessResult.run(
                root, Map.of("TZ", "UTC"), List.of("dpkg-deb", "--contents", PACKAGE.toString()))
            .out()
            .lines()
            .map(line -> line.split(" +")[3])
            .distinct()
            .toList();
    assertEquals(List.of("2026-11-01"), dates);
  }

  private static Path caches() {
    return root.resolve("var/cache/personal-containers/pcctl");
  }

  private static List<String> cacheFileNames() throws IOException {
    try (Stream<Path> files = Files.list(caches())) {
      return files
          .map(file -> file.getFileName().toString())
          .sorted(Comparator.comparingInt(String::length))
          .toList();
    }
  }

  private static ProcessResult script(String name, String... args) throws Exception {
    return run(commandLine(root.resolve("DEBIAN").resolve(name), args));
  }

  private static ProcessResult pcctl(Map<String, String> environment, String... args)
      throws Exception {
    return ProcessResult.run(
        root,
        environment("PCCTL_ROOT", environment),
        List.of(commandLine(root.resolve("usr/bin/pcctl"), args)));
  }

  private static ProcessResult run(String... command) throws Exception {
    return ProcessResult.run(root, environment("DPKG_ROOT", Map.of()), List.of(command));
  }

  private static Map<String, String> environment(String rootName, Map<String, String> more) {
    Map<String, String> all = new HashMap<>(more);
    all.put(rootName, root.toString());
    all.put("JAVA_HOME", System.getProperty("java.home"));
    return all;
  }

  private static String[] commandLine(Path executable, String... args) {
    return Stream.concat(Stream.of(executable.toString()), Stream.of(args)).toArray(String[]::new);
  }
}
