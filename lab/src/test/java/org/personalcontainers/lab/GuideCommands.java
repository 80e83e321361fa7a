package org.personalcontainers.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Extracts the commands from the lab guide and the README, in order. */
final class GuideCommands {
  static final List<String> COMMAND_NAMES =
      List.of(
          "up",
          "status",
          "exec",
          "kill",
          "boot",
          "attach",
          "cut",
          "reconnect",
          "slow",
          "fill",
          "wipe",
          "snapshot",
          "rewind",
          "image",
          "load",
          "logs",
          "down");

  private static final String LAB = "./pcctl lab ";
  private static final String PCCTL = "./pcctl ";

  private GuideCommands() {}

  /** Returns the commands in the lab guide. */
  static List<String> commands() throws IOException {
    return Files.readAllLines(Path.of("../docs/development/lab.md")).stream()
        .filter(line -> line.startsWith(LAB))
        .map(line -> stripPrompt(line, LAB))
        .toList();
  }

  /** Returns the pcctl commands in the README under "Then try". */
  static List<String> readmeCommands() throws IOException {
    String readme = Files.readString(Path.of("../README.md"));
    String block = readme.split("Then try:\n\n```sh\n", 2)[1].split("```", 2)[0];
    return block.lines().map(line -> stripPrompt(line, PCCTL)).toList();
  }

  private static String stripPrompt(String line, String prompt) {
    if (!line.startsWith(prompt)) {
      throw new IllegalArgumentException("\"" + line + "\" does not start with " + prompt);
    }
    return line.substring(prompt.length()).replaceFirst(" +#.*", "").strip();
  }
}
