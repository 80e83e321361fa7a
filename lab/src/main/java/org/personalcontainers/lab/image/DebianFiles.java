package org.personalcontainers.lab.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.LabException;

/** Unpacked Debian packages, from which files are copied into an image. */
record DebianFiles(RootFileSystem unpacked) {
  private static final List<String> LOADERS =
      List.of("/lib64/ld-linux-x86-64.so.2", "/lib/ld-linux-aarch64.so.1");

  private static final byte[] ELF = {0x7f, 'E', 'L', 'F'};
  private static final Pattern LIBRARY = Pattern.compile("(?:=> |\\t)(/\\S+) \\(0x");

  void install(ImagePart.DebianPackage part, RootFileSystem tree) {
    Set<String> libraries = new TreeSet<>();
    for (FileCopy copy : part.files()) {
      // Links that cannot be followed would fail the copy. Python has one to /etc.
      String source = unpacked.resolve(copy.from()).toString();
      HostCommand.of("find", source, "-mindepth", "1", "-xtype", "l", "-delete").runChecked();
      tree.copy(unpacked.resolve(copy.from()), copy.to());
      programs(copy.from()).forEach(program -> libraries.addAll(libraries(program)));
    }
    libraries.addAll(loadedByLibc(libraries));
    libraries.forEach(library -> tree.copy(unpacked.resolve(library), library));
  }

  /** Concatenates the certificates into one bundle, as Debian's own script does. */
  void installCaCertificates(RootFileSystem tree) {
    String all =
        HostFiles.list(unpacked.resolve("/usr/share/ca-certificates/mozilla")).stream()
            .map(file -> HostFiles.read(file).orElseThrow() + "\n")
            .collect(Collectors.joining());
    tree.write("/etc/ssl/certs/ca-certificates.crt", all);
  }

  /** Installs busybox with a symbolic link for each applet. */
  void installBusybox(RootFileSystem tree) {
    tree.copy(unpacked.resolve("/bin/busybox"), "/bin/busybox");
    HostCommand.of(tree.resolve("/bin/busybox").toString(), "--list")
        .output()
        .lines()
        .filter(name -> !Files.exists(tree.resolve("/bin/" + name)))
        .forEach(name -> tree.link("/bin/" + name, "busybox"));
  }

  /** Returns the program's shared libraries, including transitive ones. */
  private Set<String> libraries(String program) {
    String output =
        HostCommand.of("chroot", unpacked.root().toString(), loader(), "--list", program).output();
    return parseLibraries(output);
  }

  /** The C library loads libgcc_s at run time to unwind threads, so no program lists it. */
  private List<String> loadedByLibc(Set<String> libraries) {
    return libraries.stream()
        .filter(library -> library.endsWith("/libc.so.6"))
        .map(library -> library.replace("libc.so.6", "libgcc_s.so.1"))
        .filter(library -> Files.exists(unpacked.resolve(library)))
        .toList();
  }

  /** Parses the loader's output. The result includes the loader itself. */
  static Set<String> parseLibraries(String output) {
    return LIBRARY
        .matcher(output)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String loader() {
    return LOADERS.stream()
        .filter(path -> Files.exists(unpacked.resolve(path)))
        .findFirst()
        .orElseThrow(() -> new LabException("no known dynamic loader found in Debian's libc"));
  }

  /** Returns the image paths of the ELF files at a path. */
  private List<String> programs(String path) {
    Path location = unpacked.resolve(path);
    Stream<Path> all =
        Files.isDirectory(location) ? HostFiles.list(location).stream() : Stream.of(location);
    return all.filter(Files::isRegularFile)
        .filter(DebianFiles::isProgram)
        .map(file -> "/" + unpacked.root().relativize(file))
        .toList();
  }

  private static boolean isProgram(Path file) {
    try (InputStream stream = Files.newInputStream(file)) {
      return Arrays.equals(stream.readNBytes(ELF.length), ELF);
    } catch (IOException e) {
      throw new LabException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }
}
