package org.personalcontainers.core.spec.yaml;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.tree.DecodedText;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SanitizedSource;
import org.personalcontainers.core.spec.tree.ValueOrigins;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlTreeReader;

/**
 * Parses and prints cluster.yml. The methods never throw, and do no I/O except for the name lookup.
 */
public final class ClusterYaml {
  private ClusterYaml() {}

  /** Parses text without name lookups. */
  public static ClusterSpecResult parse(String file, String text) {
    return parse(file, text, HostNameResolver.none());
  }

  /**
   * Parses text.
   *
   * @param file the file name to use in error messages
   */
  public static ClusterSpecResult parse(String file, String text, HostNameResolver resolver) {
    ParseContext context = new ParseContext(SpecFileType.CLUSTER, file, text);
    SanitizedSource source = SanitizedSource.of(text, context);
    return parse(source, context, resolver);
  }

  /** Parses the bytes of a UTF-8 file. */
  public static ClusterSpecResult parse(String file, byte[] bytes, HostNameResolver resolver) {
    return switch (DecodedText.of(bytes)) {
      case DecodedText.Text(String text) -> parse(file, text, resolver);
      case DecodedText.InvalidEncoding invalid ->
          new ClusterSpecResult.Invalid(List.of(invalid.problem(file)));
    };
  }

  private static ClusterSpecResult parse(
      SanitizedSource source, ParseContext context, HostNameResolver resolver) {
    return switch (source) {
      case SanitizedSource.Invalid() -> new ClusterSpecResult.Invalid(context.problems());
      case SanitizedSource.Lines(var lines) -> {
        YamlNode.Mapping tree = new YamlTreeReader(lines, context).read();
        context.indexPositions(tree);
        yield new ClusterSpecParser(context, resolver).parse(tree);
      }
    };
  }

  /** Prints a spec with all defaults. Parsing the output yields an equal spec. */
  public static String print(ClusterSpec spec) {
    return print(spec, new YamlWriter(_ -> Optional.empty()));
  }

  /** Prints a spec with a comment after each value that shows its origin. */
  public static String print(ClusterSpec spec, ValueOrigins origins) {
    return print(spec, new YamlWriter(origins::of));
  }

  private static String print(ClusterSpec spec, YamlWriter writer) {
    ClusterSpecParser.KEYS.printKeys(writer, spec);
    return writer.text();
  }
}
