package org.personalcontainers.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.FindingCode;

/** Checks that the troubleshooting guide covers every message that asks the operator to act. */
class TroubleshootingGuideTest {
  private static final Path PAGE = Path.of("../docs/troubleshooting.md");
  private static final List<String> SOURCES =
      List.of(
          "../manager/src/main/java",
          "../storage-gluster/src/main/java/org/personalcontainers/gluster/plan",
          "../agent/src/main/java/org/personalcontainers/agent/executor",
          "../agent/src/main/java/org/personalcontainers/agent/jobs");

  /** Matches the code that creates such a message, including from a daemon's error. */
  private static final Pattern OPERATOR_MESSAGE =
      Pattern.compile(
          "new (?:Reason\\.(?:NeedsOperator|Advisory)|StepResult\\.Blocked)\\(|StepResults\\.from\\(|new"
              + " ObserveResult\\.Failure\\((?=[A-Z])");

  /** Matches the manager's own warnings, whose text starts with the problem. */
  private static final Pattern MANUAL_ACTION = Pattern.compile("\\.Kind\\.MANUAL_ACTION,");

  private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"");
  private static final int MIN_LENGTH = 8;

  @Test
  void coversEveryMessageThatNeedsAnOperator() throws IOException {
    String page = Files.readString(PAGE);
    List<String> messages = operatorMessages();
    assertTrue(messages.size() > 25, "found only " + messages);
    List<String> missing = messages.stream().filter(text -> !page.contains(text)).toList();
    assertEquals(List.of(), missing);
  }

  @Test
  void hasOneSectionForEachFindingCode() throws IOException {
    assertEquals(
        Stream.of(FindingCode.values()).map(FindingCode::name).sorted().toList(),
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.matches("### [A-Z_]+"))
            .map(line -> line.substring("### ".length()))
            .sorted()
            .toList());
  }

  /**
   * Packages that were installed only as dependencies would be removed by the next apt autoremove.
   */
  @Test
  void uninstallInstructionsKeepDocker() throws IOException {
    String control = Files.readString(Path.of("../agent/src/deb/control/control"));
    String docker =
        Pattern.compile(", (docker\\S+)")
            .matcher(control)
            .results()
            .map(found -> found.group(1))
            .collect(Collectors.joining(" "));
    String page = Files.readString(PAGE);
    int position = page.indexOf("    apt-mark manual " + docker + "\n");
    assertTrue(position >= 0 && position < page.indexOf("    apt purge "), docker);
  }

  /**
   * Returns the longest constant part of each message, from the problem or else from the remedy.
   */
  private static List<String> operatorMessages() throws IOException {
    List<String> found = new ArrayList<>();
    for (String source : SOURCES) {
      try (Stream<Path> files = Files.walk(Path.of(source))) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          String code = Files.readString(file);
          collect(code, found);
          collectManualActions(code, found);
        }
      }
    }
    return found;
  }

  private static void collect(String code, List<String> found) {
    Matcher matcher = OPERATOR_MESSAGE.matcher(code);
    while (matcher.find()) {
      List<String> arguments = arguments(code.substring(matcher.end()));
      Stream.concat(arguments.stream(), arguments.stream().map(each -> declarationOf(each, code)))
          .flatMap(text -> longest(text).stream())
          .findFirst()
          .ifPresent(found::add);
    }
  }

  /** Collects the first constant part after the subject and node arguments. */
  private static void collectManualActions(String code, List<String> found) {
    Matcher matcher = MANUAL_ACTION.matcher(code);
    while (matcher.find()) {
      arguments(code.substring(matcher.end())).stream()
          .skip(2)
          .flatMap(text -> LITERAL.matcher(text).results())
          .flatMap(literal -> Stream.of(literal.group(1).split("%s|: ")))
          .map(String::strip)
          .filter(text -> text.length() >= MIN_LENGTH)
          .findFirst()
          .ifPresent(found::add);
    }
  }

  /**
   * Returns the source of the constant or method that an argument refers to, up to the next empty
   * line.
   */
  private static String declarationOf(String argument, String code) {
    String name = argument.strip().replaceFirst("(?s)\\W.*", "");
    Matcher declaration = Pattern.compile("(?s)String " + name + "[ (].*?(\n\n|\\z)").matcher(code);
    return declaration.find() ? declaration.group() : "";
  }

  /** Splits an argument list at its top-level commas. */
  private static List<String> arguments(String code) {
    List<String> arguments = new ArrayList<>();
    StringBuilder argument = new StringBuilder();
    int depth = 0;
    Matcher token = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|.", Pattern.DOTALL).matcher(code);
    while (depth >= 0 && token.find()) {
      String next = token.group();
      depth += next.equals("(") ? 1 : next.equals(")") ? -1 : 0;
      if (depth < 0 || (depth == 0 && next.equals(","))) {
        arguments.add(argument.toString());
        argument.setLength(0);
      } else {
        argument.append(next);
      }
    }
    return arguments;
  }

  private static Optional<String> longest(String argument) {
    return LITERAL
        .matcher(argument)
        .results()
        .flatMap(literal -> Stream.of(literal.group(1).split("%s")))
        .map(String::strip)
        .filter(text -> text.length() >= MIN_LENGTH)
        .reduce((one, other) -> other.length() > one.length() ? other : one);
  }
}
