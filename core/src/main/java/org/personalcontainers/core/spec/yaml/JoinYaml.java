package org.personalcontainers.core.spec.yaml;

import java.util.List;
import org.personalcontainers.core.spec.tree.DecodedText;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SanitizedSource;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlTreeReader;

/** Parses join.yml. The methods never throw and do no I/O. Error messages never contain the key. */
public final class JoinYaml {
  private JoinYaml() {}

  /** Parses text. */
  public static JoinFileResult parse(String file, String text) {
    ParseContext context = new ParseContext(SpecFileType.JOIN, file, text);
    return switch (SanitizedSource.of(text, context)) {
      case SanitizedSource.Invalid() -> new JoinFileResult.Invalid(context.problems());
      case SanitizedSource.Lines(var lines) -> {
        YamlNode.Mapping tree = new YamlTreeReader(lines, context).read();
        context.indexPositions(tree);
        yield new JoinFileParser(context).parse(tree);
      }
    };
  }

  /** Parses the bytes of a UTF-8 file. */
  public static JoinFileResult parse(String file, byte[] bytes) {
    return switch (DecodedText.of(bytes)) {
      case DecodedText.Text(String text) -> parse(file, text);
      case DecodedText.InvalidEncoding invalid ->
          new JoinFileResult.Invalid(List.of(invalid.problem(file)));
    };
  }
}
