package org.personalcontainers.core.spec.yaml;

import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.spec.TimeZoneName;

/** Parses the {@code maintenance} section. */
final class MaintenanceParser {
  static final SpecSection<MaintenanceSpec> KEYS = new SpecSection<>();
  private static final SpecKey<MaintenanceSpec.Window> WINDOW =
      KEYS.optionalKey(
          "window",
          ScalarTypes.custom("\"Sun 04:00\"", MaintenanceSpec.Window::new)
              .printedAs(window -> "\"" + window + "\""),
          MaintenanceSpec::window);
  private static final SpecKey<TimeZoneName> TIME_ZONE =
      KEYS.key("time_zone", BackupParser.ZONE, MaintenanceSpec::timeZone)
          .orDefault(TimeZoneName.UTC, "the same on all nodes");
  private static final SpecKey<Boolean> PRUNE =
      KEYS.key("prune", ScalarTypes.bool(), MaintenanceSpec::prune)
          .orDefault(true, "unused images are deleted before a disk fills up");

  private MaintenanceParser() {}

  static MaintenanceSpec parse(MappingReader fields) {
    return new MaintenanceSpec(
        fields.read(WINDOW),
        fields.read(TIME_ZONE).orElse(TimeZoneName.UTC),
        fields.read(PRUNE).orElse(true));
  }
}
