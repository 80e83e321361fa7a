package org.personalcontainers.lab.image;

import java.util.List;
import java.util.stream.Stream;

/** The recipes for the servers that receive alerts in tests. */
final class AlertImages {
  static final List<ImageRecipe> ALL = List.of(ntfy(), mailSink());

  private AlertImages() {}

  private static ImageRecipe ntfy() {
    return new ImageRecipe(
        ImageName.of("binwiederhier/ntfy:v2.11.0"),
        List.of(
            new ImagePart.DebianPackage(
                "ntfy", "2.11.0", List.of(new FileCopy("/usr/bin/ntfy", "/usr/bin/ntfy")))),
        ContainerDefaults.withEntrypoint("/usr/bin/ntfy").ports("80/tcp"));
  }

  /** An SMTP server that prints each message. It has no upstream image. */
  private static ImageRecipe mailSink() {
    List<FileCopy> files =
        Stream.of(
                "/usr/bin/python3.13",
                "/usr/lib/python3.13",
                "/usr/lib/python3.13/lib-dynload",
                "/usr/lib/python3/dist-packages")
            .map(path -> new FileCopy(path, path))
            .toList();
    return new ImageRecipe(
        ImageName.of("aiosmtpd:1.4.6"),
        List.of(new ImagePart.DebianPackage("python3-aiosmtpd", "1.4.6", files)),
        ContainerDefaults.withEntrypoint("/usr/bin/python3.13", "-u", "-m", "aiosmtpd")
            .command("--nosetuid", "--debug", "--listen", "0.0.0.0:8025")
            .ports("8025/tcp"));
  }
}
