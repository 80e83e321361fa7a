package org.personalcontainers.core.value;

/** The name of a cluster secret, such as {@code token} or {@code db.password}. */
public record SecretName(String value) implements StringValue<SecretName> {
  public SecretName {
    NameValidator.validate("secret name", value, NameValidator.COMPOSE, 64);
  }

  @Override
  public String toString() {
    return value;
  }
}
