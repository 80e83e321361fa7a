package org.personalcontainers.gluster.host;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Parses a small, self-contained XML document. DTDs and entities are rejected. */
record XmlElementParser(XMLStreamReader reader) {
  private static final int MAX_DEPTH = 32;
  private static final int MAX_LENGTH = 4 << 20;

  static XmlElement parse(String document) {
    if (document.length() > MAX_LENGTH) {
      throw new GlusterOutputException("output is too long: " + document.length() + " characters");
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
