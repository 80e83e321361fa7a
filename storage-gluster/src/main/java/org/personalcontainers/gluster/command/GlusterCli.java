package org.personalcontainers.gluster.command;

import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;

/** Runs the gluster CLI and parses its output. */
public final class GlusterCli {
  private static final Duration LOCAL_QUERY_TIMEOUT = Duration.ofSeconds(10);

  private final CommandRunner runner;
  private final GlusterShell shell;

  public GlusterCli(CommandRunner runner) {
    this.runner = runner;
    this.shell = new GlusterShell(runner);
  }

  /** Runs a query that the local glusterd handles without contacting its peers. */
  public GlusterReply queryLocal(String... args) {
    return shell
        .query(String.join(" ", args))
        .map(output -> parse(0, output, ""))
        .orElseGet(() -> queryInNewProcess(args));
  }

  /** Like {@link #run}, but uses the shell of the preceding local queries instead of a process. */
  public GlusterReply queryPeers(Duration timeout, String... args) {
    String command = String.join(" ", args);
    long deadline = System.nanoTime() + timeout.toNanos();
    return shell
        .queryPeers(command, timeout)
        .map(output -> parse(0, output, ""))
        .orElseGet(() ->
            System.nanoTime() - deadline < 0
                ? run(timeout, args)
                : new GlusterReply.NoResponse("\"gluster " + command + "\" timed out"));
  }

  private GlusterReply queryInNewProcess(String... args) {
    GlusterReply reply = run(LOCAL_QUERY_TIMEOUT, args);
    if (!(reply instanceof GlusterReply.NoResponse)) {
      shell.enable();
    }
    return reply;
  }

  public GlusterReply run(Duration timeout, String... args) {
    return run(timeout, List.of(args));
  }

  public GlusterReply run(Duration timeout, List<String> args) {
    List<String> arguments = new ArrayList<>(List.of("gluster", "--mode=script", "--xml"));
    arguments.addAll(args);
    return switch (runner.run(timeout, arguments)) {
      case CommandRunner.Exited(int exit, String out, String err) -> parse(exit, out, err);
      case CommandRunner.Aborted(String reason) -> new GlusterReply.NoResponse(reason);
      case CommandRunner.NotStarted(String reason) -> new GlusterReply.NoResponse(reason);
    };
  }

  private static GlusterReply parse(int exit, String out, String err) {
    if (!out.stripLeading().startsWith("<")) {
      return new GlusterReply.NoResponse(errorText(exit, out, err));
    }
    try {
      return parse(XmlElementParser.parse(out.strip()));
    } catch (GlusterOutputException e) {
      return new GlusterReply.NoResponse("unexpected output from gluster: " + e.getMessage());
    }
  }

  private static GlusterReply parse(XmlElement output) {
    if (output.number("opRet") == 0) {
      return new GlusterReply.Success(output);
    }
    String text =
        output.find("opErrstr").map(XmlElement::text).filter(t -> !t.isEmpty()).orElse("");
    return new GlusterReply.Failure(
        output.number("opErrno"),
        text.isEmpty() ? "gluster failed without an error message" : text);
  }

  /** Runs a command that prints plain text even with --xml. */
  public DaemonResult runPlain(Duration timeout, String... args) {
    return switch (execute(timeout, args)) {
      case CommandRunner.Exited(int exit, String out, String err) ->
          exit == 0 ? new DaemonResult.Done() : GlusterErrors.classify(errorText(exit, out, err));
      case CommandRunner.Aborted(String reason) -> new DaemonResult.Indeterminate(reason);
      case CommandRunner.NotStarted(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  /** Runs a query that prints plain text. */
  public Fact<String> queryPlain(Duration timeout, String... args) {
    return switch (execute(timeout, args)) {
      case CommandRunner.Exited(int exit, String out, String err) ->
          exit == 0 ? Fact.known(out) : Fact.unknown(errorText(exit, out, err));
      case CommandRunner.Aborted(String reason) -> Fact.unknown(reason);
      case CommandRunner.NotStarted(String reason) -> Fact.unknown(reason);
    };
  }

  private CommandRunner.Result execute(Duration timeout, String... args) {
    List<String> arguments = new ArrayList<>(List.of("gluster", "--mode=script"));
    arguments.addAll(List.of(args));
    return runner.run(timeout, arguments);
  }

  private static String errorText(int exit, String out, String err) {
    String text = (out.strip() + "\n" + err.strip()).strip().replaceAll("\\s*\\R\\s*", " ");
    if (text.isEmpty()) {
      return "gluster exited with code " + exit + " and no output";
    }
    return text.length() <= 500 ? text : text.substring(0, 500) + "...";
  }

  /** Parses a small, self-contained XML document. DTDs and entities are rejected. */
  public record XmlElementParser(XMLStreamReader reader) {
    private static final int MAX_DEPTH = 32;
    private static final int MAX_LENGTH = 4 << 20;

    public static XmlElement parse(String document) {
      if (document.length() > MAX_LENGTH) {
        throw new GlusterOutputException(
            "output is too long: " + document.length() + " characters");
      }
      try {
        XMLStreamReader reader = factory().createXMLStreamReader(new StringReader(document));
        return new XmlElementParser(reader).document();
      } catch (XMLStreamException | MissingResourceException e) {
        // The JDK parser has no message resource for some errors and throws
        // MissingResourceException.
        throw new GlusterOutputException("invalid XML: " + e.getMessage(), e);
      }
    }

    private static XMLInputFactory factory() {
      XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
      factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
      factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
      return factory;
    }

    private XmlElement document() throws XMLStreamException {
      while (reader.next() != XMLStreamConstants.START_ELEMENT) {
        rejectEntities();
      }
      XmlElement root = element(1);
      while (reader.hasNext()) {
        reader.next();
        rejectEntities();
      }
      return root;
    }

    private XmlElement element(int depth) throws XMLStreamException {
      if (depth > MAX_DEPTH) {
        throw new GlusterOutputException("XML is nested deeper than " + MAX_DEPTH + " levels");
      }
      String name = reader.getLocalName();
      Map<String, String> attributes = attributes();
      StringBuilder text = new StringBuilder();
      List<XmlElement> children = new ArrayList<>();
      while (reader.next() != XMLStreamConstants.END_ELEMENT) {
        switch (reader.getEventType()) {
          case XMLStreamConstants.START_ELEMENT -> children.add(element(depth + 1));
          case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA ->
              text.append(reader.getText());
          default -> rejectEntities();
        }
      }
      return new XmlElement(name, attributes, text.toString().strip(), children);
    }

    private Map<String, String> attributes() {
      Map<String, String> attributes = new HashMap<>();
      for (int index = 0; index < reader.getAttributeCount(); index++) {
        attributes.put(reader.getAttributeLocalName(index), reader.getAttributeValue(index));
      }
      return attributes;
    }

    private void rejectEntities() {
      int event = reader.getEventType();
      if (event == XMLStreamConstants.DTD || event == XMLStreamConstants.ENTITY_REFERENCE) {
        throw new GlusterOutputException("XML contains a DTD or an entity reference");
      }
    }
  }
}
