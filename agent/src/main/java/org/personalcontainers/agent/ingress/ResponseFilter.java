package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Copies an allow-list of fields from Docker API objects into new objects. A value with an
 * unexpected format becomes empty. The list contains only fields that Traefik's swarm provider
 * reads.
 */
final class ResponseFilter {
  private static final Pattern ID = Pattern.compile("[0-9A-Za-z]{1,64}");
  private static final Pattern NAME = Pattern.compile("[0-9A-Za-z][0-9A-Za-z_.-]{0,254}");
  private static final Pattern KEYWORD = Pattern.compile("[a-z]{1,32}");
  private static final Pattern ADDRESS = Pattern.compile("[0-9A-Fa-f.:]{2,45}(/[0-9]{1,3})?");

  /** Nine or more characters, in any of Go's notations. */
  private static final Pattern LONG_NUMBER = Pattern.compile("[+0-9]\\w{8,}");

  private static final String MAX_PRIORITY = "100000000";
  private static final String TRAEFIK_PREFIX = "traefik.";
  private static final String STACK_LABEL = "com.docker.stack.namespace";

  private ResponseFilter() {}

  /**
   * Keeps Mode.Global. Without it, Traefik names tasks by their slot, which global tasks do not
   * have.
   */
  static ObjectNode service(JsonNode source) {
    JsonNode spec = source.path("Spec");
    ObjectNode service = object().put("ID", text(source, "ID", ID));
    ObjectNode filteredSpec = service.putObject("Spec").put("Name", text(spec, "Name", NAME));
    filteredSpec.set("Labels", labels(spec.path("Labels")));
    ObjectNode mode = filteredSpec.putObject("Mode");
    if (spec.path("Mode").has("Global")) {
      mode.putObject("Global");
    }
    if (spec.has("EndpointSpec")) {
      filteredSpec
          .putObject("EndpointSpec")
          .put("Mode", text(spec.path("EndpointSpec"), "Mode", KEYWORD));
    }
    service.putObject("Endpoint").set("VirtualIPs", virtualAddresses(source.path("Endpoint")));
    return service;
  }

  /**
   * The prefix is case-sensitive: Traefik drops a service that has a label starting with
   * "Traefik.".
   */
  private static ObjectNode labels(JsonNode source) {
    ObjectNode labels = object();
    source
        .properties()
        .forEach(label -> {
          if (isAllowedLabel(label.getKey()) && label.getValue().isTextual()) {
            labels.put(label.getKey(), limitPriority(label.getKey(), label.getValue().textValue()));
          }
        });
    return labels;
  }

  /** Keeps routers from labels below the routes to the web UI and the ACME challenges. */
  private static String limitPriority(String name, String value) {
    return name.toLowerCase(Locale.ROOT).endsWith(".priority")
            && LONG_NUMBER.matcher(value).matches()
        ? MAX_PRIORITY
        : value;
  }

  private static boolean isAllowedLabel(String name) {
    return name.startsWith(TRAEFIK_PREFIX) || name.equals(STACK_LABEL);
  }

  private static ArrayNode virtualAddresses(JsonNode endpoint) {
    ArrayNode addresses = array();
    for (JsonNode source : endpoint.path("VirtualIPs")) {
      String address = text(source, "Addr", ADDRESS);
      if (!address.isEmpty()) {
        addresses.addObject().put("NetworkID", text(source, "NetworkID", ID)).put("Addr", address);
      }
    }
    return addresses;
  }

  /** Docker spells a network's id "Id", unlike that of other objects. */
  static ObjectNode network(JsonNode source) {
    return object()
        .put("Name", text(source, "Name", NAME))
        .put("Id", text(source, "Id", ID))
        .put("Scope", text(source, "Scope", KEYWORD))
        .put("Driver", text(source, "Driver", NAME));
  }

  /** Omits the node id. If it is present, Traefik requests the node's address but never uses it. */
  static ObjectNode task(JsonNode source) {
    ObjectNode task =
        object()
            .put("ID", text(source, "ID", ID))
            .put("ServiceID", text(source, "ServiceID", ID))
            .put("Slot", source.path("Slot").asInt())
            .put("DesiredState", text(source, "DesiredState", KEYWORD));
    task.putObject("Status").put("State", text(source.path("Status"), "State", KEYWORD));
    task.set("NetworksAttachments", attachments(source.path("NetworksAttachments")));
    return task;
  }

  private static ArrayNode attachments(JsonNode source) {
    ArrayNode attachments = array();
    for (JsonNode sourceAttachment : source) {
      ObjectNode attachment = attachments.addObject();
      attachment.putObject("Network").put("ID", text(sourceAttachment.path("Network"), "ID", ID));
      attachment.set("Addresses", addresses(sourceAttachment.path("Addresses")));
    }
    return attachments;
  }

  private static ArrayNode addresses(JsonNode source) {
    ArrayNode addresses = array();
    for (JsonNode address : source) {
      if (matches(address, ADDRESS)) {
        addresses.add(address.textValue());
      }
    }
    return addresses;
  }

  private static String text(JsonNode object, String field, Pattern pattern) {
    JsonNode value = object.path(field);
    return matches(value, pattern) ? value.textValue() : "";
  }

  private static boolean matches(JsonNode value, Pattern pattern) {
    return value.isTextual() && pattern.matcher(value.textValue()).matches();
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  private static ArrayNode array() {
    return JsonNodeFactory.instance.arrayNode();
  }
}
