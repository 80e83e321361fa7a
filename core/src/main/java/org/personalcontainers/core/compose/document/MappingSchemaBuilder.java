package org.personalcontainers.core.compose.document;

import java.util.LinkedHashMap;
import java.util.Map;
import org.personalcontainers.core.compose.document.ValueSchema.FixedKeys;
import org.personalcontainers.core.compose.document.ValueSchema.Rule;

/** Builds the schema of a mapping from its keys and their value schemas. */
public final class MappingSchemaBuilder {
  private final Map<String, ValueSchema> schemas = new LinkedHashMap<>();

  private MappingSchemaBuilder() {}

  public static MappingSchemaBuilder of(ValueSchema schema, String... names) {
    return new MappingSchemaBuilder().and(schema, names);
  }

  public MappingSchemaBuilder and(ValueSchema schema, String... names) {
    for (String name : names) {
      schemas.put(name, schema);
    }
    return this;
  }

  public FixedKeys build() {
    return build(Map.of());
  }

  /** Builds the schema with rules for unsupported keys. */
  public FixedKeys build(Map<String, Rule> rules) {
    return new FixedKeys(schemas, rules);
  }
}
