package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.transport.disk.FileStorage;

class JoinFileLoaderTest {
  private static final String TEXT =
      "cluster: %s\nkey: pc-0000-0000-0000-0000-0000-0000-0000\nmanagers: [pi1.local]\n";

  @TempDir private Path directory;
  private Path systemFile;
  private Path boot;

  @BeforeEach
  void setUp() throws IOException {
    systemFile = directory.resolve("etc/personal-containers/join.yml");
    boot = directory.resolve("boot/personal-containers.yml");
    Files.createDirectories(directory.resolve("boot"));
  }

  private JoinFileLoader.Result read() throws IOException {
    return new JoinFileLoader(systemFile, boot).load();
  }

  private ClusterName cluster() throws IOException {
    return assertInstanceOf(JoinFileLoader.Result.Valid.class, read()).file().cluster();
  }

  private static void write(Path path, String text) throws IOException {
    Files.createDirectories(Objects.requireNonNull(path.getParent()));
    Files.writeString(path, text);
  }

  @Test
  void reportsAbsentFile() throws IOException {
    assertEquals(new JoinFileLoader.Result.Absent(), read());
    Files.delete(directory.resolve("boot"));
    assertEquals(new JoinFileLoader.Result.Absent(), read());
  }

  @Test
  void rejectsSymlinkOnBootPartition() throws IOException {
    write(directory.resolve("other"), TEXT.formatted("other"));
    Files.createSymbolicLink(boot, directory.resolve("other"));
    String problems = assertInstanceOf(JoinFileLoader.Result.Invalid.class, read()).toString();
    assertTrue(problems.contains("is a symbolic link"), problems);
    assertFalse(Files.exists(systemFile));
  }

  /** Simulates a partition that is mounted read-only. */
  @Test
  void importsUndeletableFileOnlyOnce() throws IOException {
    write(systemFile, TEXT.formatted("newer"));
    write(boot, TEXT.formatted("older"));
    write(systemFile.resolveSibling("join.yml.taken"), TEXT.formatted("older"));
    assertEquals(new ClusterName("newer"), cluster());
    write(boot, TEXT.formatted("newest"));
    assertEquals(new ClusterName("newest"), cluster());
  }

  @Test
  void importsFileFromBootPartition() throws IOException {
    write(boot, TEXT.formatted("home"));
    assertEquals(new ClusterName("home"), cluster());
    assertFalse(Files.exists(boot));
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(systemFile)));
    assertEquals(new ClusterName("home"), cluster());
  }

  /** Simulates the operator replacing the file while it is being imported. */
  private record SlowStorage(FileStorage delegate, Path boot) implements FileStorage {
    @Override
    public byte[] read(Path file) throws IOException {
      return delegate.read(file);
    }

    @Override
    public void writeSynced(Path file, byte[] content) throws IOException {
      delegate.writeSynced(file, content);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
      delegate.rename(from, to);
      Files.writeString(boot, TEXT.formatted("fixed"));
    }

    @Override
    public void remove(Path file) throws IOException {
      delegate.remove(file);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
      delegate.createDirectories(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
      delegate.syncDirectory(directory);
    }
  }

  @Test
  void importsFileChangedDuringImportNextTime() throws IOException {
    write(boot, TEXT.formatted("home"));
    JoinFileLoader slow =
        new JoinFileLoader(systemFile, boot, new SlowStorage(FileStorage.local(), boot));
    assertInstanceOf(JoinFileLoader.Result.Valid.class, slow.load());
    assertEquals(new ClusterName("fixed"), cluster());
  }

  @Test
  void restrictsWorldReadableFile() throws IOException {
    write(systemFile, TEXT.formatted("home"));
    Files.setPosixFilePermissions(systemFile, PosixFilePermissions.fromString("rw-r--r--"));
    assertEquals(new ClusterName("home"), cluster());
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(systemFile)));
  }

  @Test
  void prefersFileOnBootPartition() throws IOException {
    write(systemFile, TEXT.formatted("home"));
    write(boot, TEXT.formatted("work"));
    assertEquals(new ClusterName("work"), cluster());
    assertEquals(new ClusterName("work"), cluster());
  }

  /** The power failed during or after the copy. */
  @Test
  void completesInterruptedImport() throws IOException {
    write(systemFile, TEXT.formatted("home"));
    write(boot, TEXT.formatted("home"));
    assertEquals(new ClusterName("home"), cluster());
    assertFalse(Files.exists(boot));

    write(systemFile.resolveSibling("join.yml.new"), "cluster: ho");
    write(boot, TEXT.formatted("work"));
    assertEquals(new ClusterName("work"), cluster());
    assertFalse(Files.exists(systemFile.resolveSibling("join.yml.new")));
  }

  /** A plain Debian cannot resolve .local names. */
  @Test
  void packageSuggestsDocumentedMdnsResolver() throws IOException {
    String reference = Files.readString(Path.of("../docs/reference/join.yml"));
    assertTrue(reference.contains(" .local need the package libnss-mdns "), reference);
    String control = Files.readString(Path.of("src/deb/control/control"));
    assertTrue(control.matches("(?s).*\nSuggests: [^\n]*libnss-mdns.*"), control);
  }

  @Test
  void leavesInvalidFileOnBootPartition() throws IOException {
    write(systemFile, TEXT.formatted("home"));
    write(boot, "cluster: work\n");
    JoinFileLoader.Result.Invalid invalid =
        assertInstanceOf(JoinFileLoader.Result.Invalid.class, read());
    assertTrue(invalid.problems().getFirst().file().endsWith("personal-containers.yml"));
    assertTrue(Files.exists(boot));
    assertEquals(TEXT.formatted("home"), Files.readString(systemFile));
  }
}
