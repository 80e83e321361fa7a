package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests when {@code ./pcctl} builds. It runs in a small checkout whose fake Maven records each call
 * and copies the classes of this build.
 */
final class CheckoutScriptTest {
  private static final String VERSION = "pcctl  1.2.3\n";

  private static final String MISSING_JDK_ERROR =
      """
      error: JDK 25 is not installed
        hint: install openjdk-25-jdk-headless (Debian 13) or Temurin 25, or set JAVA_HOME
      """;

  @TempDir Path temporary;
  private Path checkoutDirectory;
  private Path calls;
  private Path aptCalls;

  @BeforeEach
  void checkout() throws IOException {
    checkoutDirectory = Files.createDirectory(temporary.resolve("a checkout"));
    calls = temporary.resolve("calls");
    Files.writeString(calls, "");
    aptCalls = Files.writeString(temporary.resolve("apt-calls"), "");
    // These stubs hide the real commands, so no test can install a package on this machine.
    stub("id", "echo 0");
    aptGet("exit 100");
    writeScript(checkoutDirectory.resolve("pcctl"), script());
    Files.createFile(checkoutDirectory.resolve("pom.xml"));
    Files.createDirectory(checkoutDirectory.resolve("packaging"));
    writeScript(checkoutDirectory.resolve("packaging/version.sh"), "echo 1.2.3");
    for (String module : List.of("core", "transport", "cli")) {
      Files.createDirectories(checkoutDirectory.resolve(module).resolve("src"));
      Files.createFile(checkoutDirectory.resolve(module).resolve("pom.xml"));
      Files.createFile(checkoutDirectory.resolve(module).resolve("src/A.java"));
    }
    maven(
        """
        echo call >> '%s'
        for module in core transport cli; do
          mkdir -p $module/target
          rm -rf $module/target/classes
          cp -r '%s' $module/target/classes
          echo '%s' > $module/target/classpath
        done
        """
            .formatted(calls, Path.of("target/classes").toAbsolutePath(), classPath()));
  }

  @Test
  void rebuildsOnlyAfterChange() throws Exception {
    assertTrue(version(checkoutDirectory).out().startsWith(VERSION));
    assertTrue(version(checkoutDirectory).out().startsWith(VERSION));
    assertEquals(1, builds());

    Files.writeString(checkoutDirectory.resolve("core/src/A.java"), "class A {}");
    version(checkoutDirectory);
    assertEquals(2, builds());
  }

  @Test
  void rebuildsAfterSourceOrClassesAreDeleted() throws Exception {
    version(checkoutDirectory);
    Files.delete(checkoutDirectory.resolve("cli/src/A.java"));
    version(checkoutDirectory);
    assertEquals(2, builds());

    assertEquals(0, run(checkoutDirectory, List.of("rm", "-r", "cli/target/classes")).code());
    version(checkoutDirectory);
    assertEquals(3, builds());
  }

  @Test
  void runsFromAnyDirectoryAndThroughSymlink() throws Exception {
    Path link =
        Files.createSymbolicLink(temporary.resolve("link"), checkoutDirectory.resolve("pcctl"));
    ProcessResult result = run(Path.of("/"), List.of(link.toString(), "version"));
    assertEquals(0, result.code(), result.err());
    assertTrue(result.out().startsWith(VERSION), result.out());
    assertEquals(2, run(checkoutDirectory, List.of("./pcctl", "versoin")).code());
  }

  /** A checkout has a directory named core that contains no compose file. */
  @Test
  void findsCoreStackInsideCheckout() throws Exception {
    ProcessResult result = run(checkoutDirectory, List.of("./pcctl", "stack", "check", "core"));
    assertEquals(0, result.code(), result.err());
    assertTrue(result.out().startsWith("core is valid: "), result.out());
  }

  @Test
  void readsArgumentsAsUtf8InAnyLocale() throws Exception {
    String command = "LC_ALL=POSIX ./pcctl \"$(printf 'K\\303\\274che')\"";
    ProcessResult result = run(checkoutDirectory, List.of("sh", "-c", command));
    assertTrue(result.err().contains("unknown command \"pcctl K\u00fcche\""), result.err());
  }

  @Test
  void opensEditorInUserLocale() throws Exception {
    try (CliFixture fixture = CliFixture.of("nothing-to-do", temporary.resolve("node"))) {
      Map<String, String> environment = environment();
      environment.putAll(fixture.variables());
      environment.put("LC_ALL", "POSIX");
      environment.put("EDITOR", "echo \"$LC_ALL\" #");
      ProcessResult result =
          ProcessResult.run(checkoutDirectory, environment, List.of("./pcctl", "cluster", "edit"));
      assertEquals("POSIX\nNothing was changed.\n", result.out(), result.err());
    }
  }

  @Test
  void failsWhenOutputCannotBeWritten() throws Exception {
    ProcessResult result =
        run(checkoutDirectory, List.of("sh", "-c", "./pcctl version > /dev/full"));
    assertEquals(1, result.code());
    assertEquals(
        "error: cannot write the complete output: the pipe is closed or the disk is full\n",
        result.err());
  }

  @Test
  void concurrentCallsBuildOnce() throws Exception {
    List<String> command = List.of("./pcctl", "version");
    ProcessResult.Running one = ProcessResult.start(checkoutDirectory, environment(), command);
    ProcessResult.Running two = ProcessResult.start(checkoutDirectory, environment(), command);
    assertEquals(0, one.await().code());
    assertEquals(0, two.await().code());
    assertEquals(1, builds());
  }

  @Test
  void failedBuildPrintsErrorAndLogPath() throws Exception {
    maven("echo '[INFO] much'; echo '[ERROR] A.java:[1,7] no such thing'; exit 1");
    ProcessResult result = version(checkoutDirectory);
    assertEquals(1, result.code());
    assertEquals("", result.out());
    assertEquals(
        "[ERROR] A.java:[1,7] no such thing\n"
            + "error: the build failed\n"
            + "  hint: the full output is in "
            + checkoutDirectory.resolve("target/pcctl-build.log")
            + "\n",
        result.err());
    assertEquals(
        1, version(checkoutDirectory).code(), "a failed build must not be cached as successful");
  }

  @Test
  void reportsMissingJdk() throws Exception {
    ProcessResult result =
        ProcessResult.run(checkoutDirectory, environmentWith(""), List.of("./pcctl", "version"));
    assertEquals(new ProcessResult(1, "", MISSING_JDK_ERROR), result);
    assertEquals(0, builds());
    assertEquals("", Files.readString(aptCalls), "only the lab installs packages");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home",
        "usr/local/opt/openjdk/libexec/openjdk.jdk/Contents/Home",
        "home/linuxbrew/.linuxbrew/opt/openjdk/libexec",
        "Library/Java/JavaVirtualMachines/temurin-25.jdk/Contents/Home"
      })
  void findsJdkOfHomebrewOrJavaHome(String directory) throws Exception {
    Path system = checkoutDirectory.resolve("system");
    Path jdk = system.resolve(directory);
    Files.createDirectories(jdk.getParent());
    Files.createSymbolicLink(jdk, Path.of(System.getProperty("java.home")));
    writeScript(
        Files.createDirectories(system.resolve("usr/libexec")).resolve("java_home"),
        "#!/bin/sh\nls -d '" + system + "'/Library/Java/*/*/Contents/Home");

    ProcessResult result =
        ProcessResult.run(checkoutDirectory, environmentWith(""), List.of("./pcctl", "version"));

    assertTrue(result.out().startsWith(VERSION), result.err());
  }

  @Test
  void jreRunsExistingBuildButCannotBuild() throws Exception {
    Map<String, String> withAJre = environmentWith(jre().toString());
    assertEquals(
        new ProcessResult(1, "", MISSING_JDK_ERROR),
        ProcessResult.run(checkoutDirectory, withAJre, List.of("./pcctl", "version")));

    version(checkoutDirectory);
    ProcessResult result =
        ProcessResult.run(checkoutDirectory, withAJre, List.of("./pcctl", "version"));
    assertEquals(0, result.code(), result.err());
    assertEquals(1, builds());
  }

  @Test
  void worksWithoutHomeVariable() throws Exception {
    ProcessResult result =
        run(
            checkoutDirectory,
            List.of("env", "-u", "HOME", "-u", "JAVA_HOME", "./pcctl", "version"));
    assertEquals(new ProcessResult(1, "", MISSING_JDK_ERROR), result);
  }

  /** The lab installs the packages on its nodes, so every module with a package is built too. */
  @Test
  void buildsLabWithAllPackagesAndPassesArguments() throws Exception {
    Files.createDirectories(checkoutDirectory.resolve("agent/src/deb"));
    Files.createDirectories(checkoutDirectory.resolve("cli/src/deb"));
    maven(
        """
        echo "$*" >> '%s'
        mkdir -p lab/target
        echo jars > lab/target/classpath
        """
            .formatted(calls));
    Map<String, String> environment = environmentWith(echoingJdk().toString());
    ProcessResult result =
        ProcessResult.run(checkoutDirectory, environment, List.of("./pcctl", "lab", "exec", "a b"));

    String mavenArgs = Files.readString(calls);
    assertTrue(
        mavenArgs.contains(" -Dmaven.test.skip=true package -am -pl lab,agent,cli "), mavenArgs);
    String started =
        checkoutDirectory + "/lab/target/classes:jars|org.personalcontainers.lab.Lab|exec|a b|";
    assertTrue(result.out().endsWith(started), result.toString());
  }

  @Test
  void labInstallsMissingJdkAndMaven() throws Exception {
    maven("mkdir -p lab/target; echo jars > lab/target/classpath");
    Path mvn = temporary.resolve("bin/mvn");
    Path packagedMvn = Files.move(mvn, temporary.resolve("mvn"));
    aptGet(
        """
        case "$*" in
          *jdk-headless) mkdir jvm; cp -r '%s' jvm/ ;;
          *maven) cp '%s' '%s' ;;
        esac
        """
            .formatted(echoingJdk(), packagedMvn, mvn));
    Path installer =
        Files.createDirectory(checkoutDirectory.resolve(".mvn")).resolve("install-maven.sh");
    writeScript(installer, "echo upgraded Maven");

    ProcessResult result =
        ProcessResult.run(checkoutDirectory, environmentWith(""), List.of("./pcctl", "lab", "up"));

    assertTrue(result.out().endsWith("org.personalcontainers.lab.Lab|up|"), result.toString());
    String installed = Files.readString(aptCalls);
    assertTrue(installed.contains(" openjdk-25-jdk-headless\n"), installed);
    assertTrue(installed.contains(" maven\n"), installed);
    assertTrue(result.err().contains("upgraded Maven"), result.err());
  }

  @Test
  void labInstallsNothingWithoutRoot() throws Exception {
    stub("id", "echo 1000");

    ProcessResult result =
        ProcessResult.run(checkoutDirectory, environmentWith(""), List.of("./pcctl", "lab", "up"));

    assertEquals(new ProcessResult(1, "", MISSING_JDK_ERROR), result);
    assertEquals("", Files.readString(aptCalls));
  }

  /** Returns a fake JDK whose java only prints its arguments. */
  private Path echoingJdk() throws IOException {
    Path jdk = jre();
    writeScript(jdk.resolve("bin/java"), "#!/bin/sh\nprintf '%s|' \"$@\"\n");
    writeScript(jdk.resolve("bin/javac"), "");
    return jdk;
  }

  /** Returns this build's Java without the compiler. */
  private Path jre() throws IOException {
    Path jdk = Path.of(System.getProperty("java.home"));
    Path jre = temporary.resolve("jre");
    writeScript(
        Files.createDirectories(jre.resolve("bin")).resolve("java"),
        "#!/bin/sh\nexec '" + jdk.resolve("bin/java") + "' \"$@\"\n");
    Files.copy(jdk.resolve("release"), jre.resolve("release"));
    return jre;
  }

  /**
   * Returns the script of this checkout, changed to ignore the JDKs and Maven installed on this
   * machine.
   */
  private String script() throws IOException {
    String script = Files.readString(Path.of("../pcctl"));
    assertTrue(script.contains(" /usr/lib/jvm/* ") && script.contains("command -v java"));
    return script
        .replace("/usr/lib/jvm/", "\"$home\"/jvm/")
        .replaceAll(
            "/usr/libexec/|/opt/homebrew/|/usr/local/opt/|/home/linuxbrew/", "\"\\$home\"/system$0")
        .replace("command -v mvn", "test -x '" + temporary.resolve("bin/mvn") + "'")
        .replace("command -v java", "command -v no-java");
  }

  private void maven(String script) throws IOException {
    stub("mvn", script);
  }

  private void aptGet(String script) throws IOException {
    stub("apt-get", "echo \"$*\" >> '" + aptCalls + "'\n" + script);
  }

  private void stub(String command, String script) throws IOException {
    writeScript(
        Files.createDirectories(temporary.resolve("bin")).resolve(command),
        "#!/bin/sh\nset -e\n" + script + "\n");
  }

  private static void writeScript(Path file, String text) throws IOException {
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private ProcessResult version(Path directory) throws IOException, InterruptedException {
    return run(directory, List.of("./pcctl", "version"));
  }

  private ProcessResult run(Path directory, List<String> command)
      throws IOException, InterruptedException {
    return ProcessResult.run(directory, environment(), command);
  }

  private Map<String, String> environment() {
    return environmentWith(System.getProperty("java.home"));
  }

  private Map<String, String> environmentWith(String javaHome) {
    Map<String, String> environment = new HashMap<>();
    environment.put("PATH", temporary.resolve("bin") + ":" + System.getenv("PATH"));
    environment.put("JAVA_HOME", javaHome);
    environment.put("HOME", temporary.toString());
    return environment;
  }

  private int builds() throws IOException {
    return Files.readAllLines(calls).size();
  }

  private static String classPath() {
    return System.getProperty("java.class.path");
  }
}
