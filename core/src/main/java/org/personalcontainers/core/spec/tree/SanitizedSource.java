package org.personalcontainers.core.spec.tree;

import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * The lines of a file, checked for size and with invisible characters replaced, ready for the YAML
 * scanner.
 */
public sealed interface SanitizedSource {
  /** Enough for more than 10,000 nodes. A larger file is most likely the wrong file. */
  int MAX_CHARACTERS = 1024 * 1024;

  record Lines(List<String> lines) implements SanitizedSource {
    public Lines {
      lines = List.copyOf(lines);
    }
  }

  /** The file cannot be parsed. A problem has been recorded. */
  record Invalid() implements SanitizedSource {}

  static SanitizedSource of(String text, ParseContext context) {
    if (text.length() > MAX_CHARACTERS) {
      context.add(
          KeyPath.ROOT,
          SourcePosition.START,
          "the file has " + text.length() + " characters, but the limit is " + MAX_CHARACTERS,
          "check that this is a " + context.fileType().fileName() + " file");
      return new Invalid();
    }
    List<String> lines = lines(text);
    if (lines.stream().allMatch(SanitizedSource::isBlankOrComment)) {
      context.add(
          KeyPath.ROOT,
          SourcePosition.START,
          "the file is empty",
          context.fileType().emptyFileHint());
      return new Invalid();
    }
    return new Lines(replaceInvisible(lines, context));
  }

  private static boolean isBlankOrComment(String line) {
    String text = line.strip();
    return text.isEmpty() || text.startsWith("#") || text.equals("---") || text.equals("...");
  }

  private static List<String> lines(String text) {
    String withoutBom = text.startsWith("\ufeff") ? text.substring(1) : text;
    return List.of(withoutBom.split("\r\n|\r|\n", -1));
  }

  private static List<String> replaceInvisible(List<String> lines, ParseContext context) {
    List<String> visible = new ArrayList<>(lines.size());
    for (int i = 0; i < lines.size(); i++) {
      visible.add(replaceInvisible(lines.get(i), i + 1, context));
    }
    return visible;
  }

  private static String replaceInvisible(String line, int number, ParseContext context) {
    if (line.codePoints().noneMatch(SanitizedSource::isInvisible)) {
      return line;
    }
    StringBuilder visible = new StringBuilder();
    int[] codePoints = line.codePoints().toArray();
    for (int i = 0; i < codePoints.length; i++) {
      if (isInvisible(codePoints[i])) {
        context.add(
            KeyPath.ROOT,
            new SourcePosition(number, i + 1),
            "invisible character U+%04X".formatted(codePoints[i]),
            "remove it, or replace it with a space");
      }
      visible.appendCodePoint(isInvisible(codePoints[i]) ? ' ' : codePoints[i]);
    }
    return visible.toString();
  }

  /**
   * Returns whether editors hide the character: control characters, unusual spaces and line breaks,
   * and bidirectional marks.
   */
  static boolean isInvisible(int codePoint) {
    int type = Character.getType(codePoint);
    boolean unusualSpace = type == Character.SPACE_SEPARATOR && codePoint != ' ';
    boolean lineEnd = type == Character.LINE_SEPARATOR || type == Character.PARAGRAPH_SEPARATOR;
    boolean control = type == Character.CONTROL && codePoint != '\t';
    boolean direction =
        (codePoint >= 0x202a && codePoint <= 0x202e)
            || (codePoint >= 0x2066 && codePoint <= 0x2069);
    boolean zeroWidth = codePoint == 0x200b || codePoint == 0xfeff;
    return unusualSpace
        || lineEnd
        || control
        || direction
        || zeroWidth
        || !StreamReader.isPrintable(codePoint);
  }
}
