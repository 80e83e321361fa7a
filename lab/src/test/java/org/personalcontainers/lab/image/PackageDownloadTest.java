package org.personalcontainers.lab.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.real.CpuArchitecture;
import org.personalcontainers.lab.real.LabException;

/** Tests downloading and verifying packages. */
class PackageDownloadTest {
  @TempDir private Path scratch = Path.of("");

  @Test
  void explainsHowToInstallMissingGo() {
    String message =
        assertThrows(LabException.class, () -> GoToolchain.find(scratch + "::" + scratch))
            .getMessage();
    assertTrue(message.contains("golang-go"), message);
  }

  @Test
  void parsesFieldsOfGoOutput() {
    String json = "{\n\t\"Dir\": \"/somewhere/else\",\n\t\"Sum\": \"h1:abc=\"\n}";
    assertEquals("/somewhere/else", GoToolchain.field(json, "Dir"));
    assertEquals("h1:abc=", GoToolchain.field(json, "Sum"));
    assertThrows(LabException.class, () -> GoToolchain.field(json, "Zip"));
  }

  @Test
  void rejectsChecksumMismatch() throws Exception {
    Path file = Files.writeString(scratch.resolve("file"), "one");
    Sha256.of("one").verify(file, "the file");
    String message =
        assertThrows(LabException.class, () -> Sha256.of("two").verify(file, "the file"))
            .getMessage();
    assertTrue(message.contains(Sha256.of("one").hex()), message);
  }

  @Test
  void doesNotDownloadWheelForOtherArchitecture() {
    ImagePart.Wheel wheel =
        new ImagePart.Wheel(
            "program",
            "1.0",
            CpuArchitecture.AMD64,
            "manylinux2014_x86_64",
            Sha256.of("wheel"),
            new FileCopy("program", "/bin/program"),
            Sha256.of("program"));
    LabException problem =
        assertThrows(
            LabException.class,
            () ->
                new WheelExtractor(CpuArchitecture.ARM64)
                    .install(wheel, scratch, new RootFileSystem(scratch)));
    assertTrue(problem.getMessage().contains("amd64"), problem.getMessage());
    assertFalse(Files.exists(scratch.resolve("wheels")));
  }

  @Test
  void extractsOneFileFromWheel() throws Exception {
    Path wheel = scratch.resolve("program.whl");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(wheel))) {
      zip.putNextEntry(new ZipEntry("program.data/scripts/program"));
      zip.write("content".getBytes(StandardCharsets.UTF_8));
    }
    Path to = scratch.resolve("unpacked");
    WheelExtractor.unpack(wheel, "program.data/scripts/program", to);
    assertEquals("content", Files.readString(to));
    assertThrows(
        LabException.class, () -> WheelExtractor.unpack(wheel, "other", scratch.resolve("other")));
  }

  @Test
  void parsesLibrariesFromLoaderOutput() {
    String output =
        """
        \tlinux-vdso.so.1 (0x00007f5c88e02000)
        \tlibz.so.1 => /lib/x86_64-linux-gnu/libz.so.1 (0x00007f5c88c91000)
        \t/lib64/ld-linux-x86-64.so.2 (0x00007f5c88e04000)
        """;
    assertEquals(
        Set.of("/lib/x86_64-linux-gnu/libz.so.1", "/lib64/ld-linux-x86-64.so.2"),
        DebianFiles.parseLibraries(output));
  }
}
