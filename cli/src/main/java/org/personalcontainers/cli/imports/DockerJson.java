package org.personalcontainers.cli.imports;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;

/** A part of what {@code docker inspect} prints. What is missing is empty. */
record DockerJson(JsonValue value) {
  static DockerJson parse(String text) {
    try {
      return new DockerJson(JsonText.parse(text.getBytes(StandardCharsets.UTF_8)));
    } catch (DecodeException e) {
      throw CliException.failed("cannot parse the output of docker inspect: " + e.getMessage())
          .withHint("check that the login shell of the host prints nothing");
    }
  }

  DockerJson at(String... keys) {
    JsonValue found = value;
    for (String key : keys) {
      found =
          found instanceof JsonValue.Fields(var fields)
              ? fields.getOrDefault(key, new JsonValue.Null())
              : new JsonValue.Null();
    }
    return new DockerJson(found);
  }

  String text(String... keys) {
    return at(keys).value() instanceof JsonValue.Text(String text) ? text : "";
  }

  boolean isTrue(String... keys) {
    return at(keys).value() instanceof JsonValue.Bool(boolean flag) && flag;
  }

  List<DockerJson> items(String... keys) {
    return at(keys).value() instanceof JsonValue.Items(var items)
        ? items.stream().map(DockerJson::new).toList()
        : List.of();
  }

  List<String> texts(String... keys) {
    return items(keys).stream().map(DockerJson::text).toList();
  }
}
