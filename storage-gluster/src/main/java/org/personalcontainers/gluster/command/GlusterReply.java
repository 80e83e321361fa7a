package org.personalcontainers.gluster.command;

import java.util.function.Function;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Fact;

/**
 * The parsed output of the gluster CLI. The exit code is ignored, because it is 0 for most
 * failures.
 */
public sealed interface GlusterReply {
  /** glusterd executed the command or query. */
  record Success(XmlElement output) implements GlusterReply {}

  record Failure(int errno, String text) implements GlusterReply {}

  /** There was no valid response, so the outcome is unknown. */
  record NoResponse(String reason) implements GlusterReply {}

  default <T> Fact<T> toFact(Function<XmlElement, T> parser) {
    return switch (this) {
      case Success(XmlElement output) -> read(output, parser);
      case Failure(int errno, String text) -> Fact.unknown(text + " (Gluster error " + errno + ")");
      case NoResponse(String reason) -> Fact.unknown(reason);
    };
  }

  private static <T> Fact<T> read(XmlElement output, Function<XmlElement, T> parser) {
    try {
      return Fact.known(parser.apply(output));
    } catch (GlusterOutputException e) {
      return Fact.unknown("unexpected output from gluster: " + e.getMessage());
    }
  }

  default DaemonResult toResult() {
    return switch (this) {
      case Success success -> new DaemonResult.Done();
      case Failure(int errno, String text) -> GlusterErrors.classify(text);
      case NoResponse(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }
}
