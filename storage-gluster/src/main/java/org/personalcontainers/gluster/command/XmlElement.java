package org.personalcontainers.gluster.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An element of an XML document.
 *
 * @param text the element's own text, without that of its children
 */
public record XmlElement(
    String name, Map<String, String> attributes, String text, List<XmlElement> children) {
  public XmlElement {
    attributes = Map.copyOf(attributes);
    children = List.copyOf(children);
  }

  public Optional<XmlElement> find(String child) {
    return children.stream().filter(element -> element.name().equals(child)).findFirst();
  }

  /** Returns the descendant at this path. */
  public XmlElement at(String... path) {
    XmlElement current = this;
    for (String step : path) {
      current = current.child(step);
    }
    return current;
  }

  private XmlElement child(String child) {
    return find(child)
        .orElseThrow(
            () -> new GlusterOutputException("<" + name + "> has no <" + child + "> element"));
  }

  public List<XmlElement> all(String child) {
    return children.stream().filter(element -> element.name().equals(child)).toList();
  }

  public String requiredText(String child) {
    String value = child(child).text();
    if (value.isEmpty()) {
      throw new GlusterOutputException("<" + child + "> in <" + name + "> is empty");
    }
    return value;
  }

  public int number(String child) {
    String value = requiredText(child);
    try {
      return Integer.parseInt(value);
    } catch (NumberFormatException e) {
      throw new GlusterOutputException(
          "<" + child + "> in <" + name + "> is not a number: " + value, e);
    }
  }
}
