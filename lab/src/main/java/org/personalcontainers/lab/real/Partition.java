package org.personalcontainers.lab.real;

import org.personalcontainers.core.value.NodeName;

/** A partition of the lab's network. */
sealed interface Partition extends Comparable<Partition> {
  boolean involves(NodeName node);

  /** Isolates a node from all others. The node's own link stays up. */
  record FromAll(NodeName node) implements Partition {
    @Override
    public boolean involves(NodeName other) {
      return node.equals(other);
    }

    @Override
    public String toString() {
      return node.value();
    }
  }

  /** Separates two nodes, ordered by name. Both still reach all other nodes. */
  record Between(NodeName one, NodeName other) implements Partition {
    public Between {
      if (one.compareTo(other) >= 0) {
        throw new IllegalArgumentException(one + " must sort before " + other);
      }
    }

    @Override
    public boolean involves(NodeName node) {
      return one.equals(node) || other.equals(node);
    }

    @Override
    public String toString() {
      return one + "+" + other;
    }
  }

  static Partition between(NodeName one, NodeName other) {
    if (one.equals(other)) {
      throw new LabException.InvalidRequestException(
          "cannot disconnect " + one + " from itself; specify another node");
    }
    return one.compareTo(other) < 0 ? new Between(one, other) : new Between(other, one);
  }

  static Partition parse(String text) {
    int plus = text.indexOf('+');
    return plus < 0
        ? new FromAll(new NodeName(text))
        : new Between(
            new NodeName(text.substring(0, plus)), new NodeName(text.substring(plus + 1)));
  }

  @Override
  default int compareTo(Partition other) {
    return toString().compareTo(other.toString());
  }
}
