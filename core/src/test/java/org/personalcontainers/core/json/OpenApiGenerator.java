package org.personalcontainers.core.json;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.index.ApiEndpoints;
import org.personalcontainers.core.json.CodecFactory.CollectionCodecs;
import org.personalcontainers.core.json.CodecFactory.FactCodec;
import org.personalcontainers.core.json.CodecFactory.StringWrapperCodec;

/** Generates the OpenAPI document from the endpoint catalogue and the codecs of its messages. */
final class OpenApiGenerator {
  private static final Map<String, Object> STRING = object("type", "string");
  private static final Map<String, Object> ERROR = object("$ref", "#/components/responses/Error");

  private final CodecFactory codecs = new CodecFactory();
  private final Map<String, Object> schemas = new TreeMap<>();

  private OpenApiGenerator() {}

  static String generate() throws IllegalAccessException {
    return JsonText.pretty(JsonValue.of(new OpenApiGenerator().document()));
  }

  private Map<String, Object> document() throws IllegalAccessException {
    Map<String, Map<String, Object>> paths = new LinkedHashMap<>();
    Set<String> tags = new TreeSet<>();
    for (Field constant : ApiEndpoints.constants()) {
      ApiEndpoint<?, ?> endpoint = (ApiEndpoint<?, ?>) constant.get(null);
      tags.add(tag(endpoint));
      paths
          .computeIfAbsent(endpoint.path(), _ -> new LinkedHashMap<>())
          .put(lowerCase(endpoint.method()), operation(operationId(constant), endpoint));
    }
    Map<String, Object> host = object("manager", object("default", "localhost"));
    return object(
        "openapi", "3.1.0",
        "info",
            object(
                "title",
                "Personal Containers API",
                "version",
                "1",
                "description",
                "The manager's API. On the manager's Unix socket, file permissions replace the"
                    + " security schemes."),
        "servers", List.of(object("url", "https://{manager}:7670", "variables", host)),
        "tags", tags.stream().map(tag -> object("name", tag)).toList(),
        "paths", paths,
        "components", components());
  }

  private Map<String, Object> components() {
    String codes =
        Arrays.stream(ErrorCode.values())
            .map(code ->
                "`" + lowerCase(code.name()).replace('_', '-') + "` (" + code.status() + ")")
            .collect(Collectors.joining(", ", "An error. Codes and their statuses: ", ""));
    return object(
        "securitySchemes",
            object(
                "clientCertificate",
                object("type", "mutualTLS"),
                "token",
                object("type", "http", "scheme", "bearer")),
        "responses", object("Error", object("description", codes, "content", json(ApiError.class))),
        "schemas", schemas);
  }

  private static String operationId(Field constant) {
    return Pattern.compile("_(.)")
        .matcher(lowerCase(constant.getName()))
        .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
  }

  private static String tag(ApiEndpoint<?, ?> endpoint) {
    String resource = endpoint.path().split("/", -1)[2];
    return switch (resource) {
      case "bootstrap", "status", "trace", "recovery", "openapi.json" -> "cluster";
      case "browser-session", "login-links" -> "session";
      case "exec" -> "stacks";
      case "plan", "history", "rollback" -> "spec";
      default -> resource;
    };
  }

  private Map<String, Object> operation(String id, ApiEndpoint<?, ?> endpoint) {
    Map<String, Object> operation =
        object(
            "operationId", id,
            "tags", List.of(tag(endpoint)),
            "summary", endpoint.summary().split(";", -1)[0],
            "description", description(endpoint),
            "security", endpoint.role().map(OpenApiGenerator::security).orElse(List.of()));
    if (!endpoint.parameters().isEmpty()) {
      operation.put(
          "parameters",
          endpoint.parameters().stream().map(each -> parameter(endpoint, each)).toList());
    }
    if (endpoint.requestType() != NoBody.class) {
      Map<String, Object> content =
          endpoint.requestType() == byte[].class ? bytes() : json(endpoint.requestType());
      operation.put("requestBody", object("required", true, "content", content));
    }
    operation.put("responses", responses(endpoint));
    return operation;
  }

  private static Map<String, Object> bytes() {
    return object("application/octet-stream", object("schema", STRING));
  }

  private static String description(ApiEndpoint<?, ?> endpoint) {
    return endpoint.summary()
        + endpoint
            .role()
            .map(role -> ". Requires the role " + lowerCase(role.name()))
            .orElse(". Needs no authentication")
        + (endpoint.routing() == ApiEndpoint.Routing.SOCKET
            ? ". Available only on the Unix socket."
            : ".");
  }

  private static List<?> security(UserRole role) {
    List<String> roles = List.of(lowerCase(role.name()));
    return List.of(object("clientCertificate", roles), object("token", roles));
  }

  private Map<String, Object> parameter(ApiEndpoint<?, ?> endpoint, ApiParameter<?> parameter) {
    boolean inPath = endpoint.isPathParameter(parameter);
    Map<String, Object> schema;
    if (parameter.type() == Long.class) {
      schema = object("type", "integer", "format", "int64", "minimum", 0);
    } else {
      schema = parameter.type() == Boolean.class ? object("type", "boolean") : STRING;
    }
    return object(
        "name",
        parameter.name(),
        "in",
        inPath ? "path" : "query",
        "required",
        inPath,
        "description",
        parameter.description(),
        "schema",
        schema);
  }

  private Map<String, Object> responses(ApiEndpoint<?, ?> endpoint) {
    Class<?> type = endpoint.responseType();
    if (type == NoBody.class) {
      return object("204", object("description", "Success"), "4XX", ERROR, "5XX", ERROR);
    }
    Map<String, Object> content =
        switch (endpoint.content()) {
          case JSON, LARGE_JSON -> json(type);
          case BYTES -> bytes();
          // OpenAPI 3.1 cannot describe the items of a stream.
          case EVENT_STREAM ->
              object(
                  "text/event-stream", object("schema", STRING, "x-data-schema", streamItem(type)));
        };
    return object(
        "200", object("description", "Success", "content", content), "4XX", ERROR, "5XX", ERROR);
  }

  /** Names a sealed type too, because code generators ignore the extension that refers to it. */
  private Map<String, Object> streamItem(Class<?> type) {
    Map<String, Object> schema = schema(codecs.of(type));
    if (!type.isSealed()) {
      return schema;
    }
    schemas.put(type.getSimpleName(), schema);
    return object("$ref", "#/components/schemas/" + type.getSimpleName());
  }

  private Map<String, Object> json(Class<?> type) {
    Map<String, Object> schema =
        type == Object.class ? object("type", "object") : schema(codecs.of(type));
    return object("application/json", object("schema", schema));
  }

  private Map<String, Object> schema(TypeCodec codec) {
    return switch (codec) {
      case RecordCodec record -> reference(record, Optional.empty());
      case SealedTypeCodec sealed ->
          object(
              "oneOf",
              sealed.byKind().entrySet().stream()
                  .map(kind -> reference((RecordCodec) kind.getValue(), Optional.of(kind.getKey())))
                  .toList());
      case StringWrapperCodec _ -> STRING;
      case ScalarCodecs.EnumCodec(var constants) ->
          object("type", "string", "enum", List.copyOf(constants.keySet()));
      case CollectionCodecs.OptionalCodec(TypeCodec value) -> schema(value);
      case CollectionCodecs.ArrayCodec array ->
          object("type", "array", "items", schema(array.element()));
      case CollectionCodecs.MapCodec map ->
          object("type", "object", "additionalProperties", schema(map.value()));
      case FactCodec(TypeCodec value) ->
          object(
              "oneOf",
              List.of(singleField("known", schema(value)), singleField("unknown", STRING)));
      default -> scalar(codec);
    };
  }

  private static Map<String, Object> scalar(TypeCodec codec) {
    if (codec.equals(ScalarCodecs.LONG) || codec.equals(ScalarCodecs.INT)) {
      return object(
          "type", "integer", "format", codec.equals(ScalarCodecs.INT) ? "int32" : "int64");
    } else if (codec.equals(ScalarCodecs.BOOLEAN)) {
      return object("type", "boolean");
    } else if (codec.equals(ScalarCodecs.INSTANT)) {
      return object("type", "string", "format", "date-time");
    } else if (codec.equals(ScalarCodecs.DURATION)) {
      return object("type", "string", "description", "An ISO 8601 duration, such as PT90S");
    } else if (codec instanceof ScalarCodecs.TextCodec) {
      return STRING;
    }
    throw new IllegalStateException("no schema for " + codec);
  }

  private static Map<String, Object> singleField(String name, Map<String, Object> schema) {
    return object("type", "object", "required", List.of(name), "properties", object(name, schema));
  }

  /** Adds a record to the components, and returns a reference to it. */
  private Map<String, Object> reference(RecordCodec record, Optional<String> kind) {
    Map<String, Object> properties = new LinkedHashMap<>();
    kind.ifPresent(value -> properties.put(SealedTypeCodec.KIND, object("const", value)));
    List<String> required = new ArrayList<>(properties.keySet());
    for (RecordCodec.Part part : record.parts()) {
      properties.put(part.name(), schema(part.codec()));
      if (!(part.codec() instanceof CollectionCodecs.OptionalCodec)) {
        required.add(part.name());
      }
    }
    Class<?> type = record.constructor().getDeclaringClass();
    String name = type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    schemas.put(name, object("type", "object", "required", required, "properties", properties));
    return object("$ref", "#/components/schemas/" + name);
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  private static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return fields;
  }
}
