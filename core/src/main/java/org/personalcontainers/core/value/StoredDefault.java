package org.personalcontainers.core.value;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The value of a record component in the documents and messages of versions that do not have it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface StoredDefault {
  /** The value as JSON, such as {@code "false"}, {@code "[]"} or {@code "\"PT30S\""}. */
  public String value();
}
