package org.personalcontainers.core.value;

/** The name of a stack's setting. */
public record SettingName(String value) implements StringValue<SettingName> {
  public SettingName {
    NameValidator.validate("setting name", value, NameValidator.OBJECT, 64);
  }

  @Override
  public String toString() {
    return value;
  }
}
