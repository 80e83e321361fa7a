package org.personalcontainers.core.ledger;

import org.personalcontainers.core.value.StringValue;

/** The ID with which the operator approves exactly one destructive step. */
public record ApprovalId(String value) implements StringValue<ApprovalId> {
  public ApprovalId {
    if (value.isBlank()) {
      throw new IllegalArgumentException("approval ID must not be blank");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
