package org.personalcontainers.lab.cluster;

import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.personalcontainers.core.spec.tree.YamlScalars;

/**
 * Generates compose files for the stack "evil", with values that two parsers could read
 * differently.
 */
record HostileComposeFiles(Random random) {
  static final String DIRECTORY = "/opt/docker/services/evil";

  private static final List<String> NOISE =
      List.of(
          ":",
          ":/",
          ",",
          "=",
          "\0",
          "\0/host\0/",
          "\n",
          "\t",
          " ",
          "$$",
          "$${X:-/}",
          "\\",
          "/..",
          "#",
          "\"",
          "'",
          "{{.Task.ID}}",
          "\u2028",
          "\u0085",
          "é",
          ",rw",
          "~");

  String next() {
    StringBuilder file = new StringBuilder("services:\n  web:\n    image: nginx\n");
    add(file, 70, "volumes", () -> list(this::mount));
    add(file, 40, "ports", () -> list(this::port));
    add(
        file,
        40,
        "networks",
        () ->
            chance(50)
                ? list(() -> text("n", "default", "proxy_traefik"))
                : "{n: {aliases: " + list(() -> text("a", "b")) + "}}");
    add(file, 5, "devices", () -> list(() -> text("", "/dev/net/tun")));
    add(file, 5, "cap_add", () -> chance(50) ? "[]" : list(() -> text("", "SYS_ADMIN")));
    add(file, 30, "cap_drop", () -> list(() -> text("ALL", "cap_chown", "Kill", "RESET")));
    add(file, 30, "sysctls", () -> settings("net.core.somaxconn", "net.ipv4.tcp_syncookies"));
    add(file, 30, "labels", () -> settings("a", "<<", "org.personalcontainers"));
    add(file, 30, "deploy", () -> "{labels: " + settings("a", "b.c", "traefik.enable") + "}");
    for (String section : List.of("secrets", "configs")) {
      add(
          file,
          30,
          section,
          () ->
              list(() ->
                  chance(50)
                      ? text("s", "t")
                      : "{source: " + text("s") + ", target: " + text("/x", "y") + "}"));
    }
    return file
        + "volumes: {a: {}, data: %s}\n"
            .formatted(chance(70) ? "{}" : "{name: " + text("evil_x") + "}")
        + "networks: {n: %s, proxy_traefik: {external: %s}}\n"
            .formatted(
                chance(70) ? "{}" : "{name: " + text("evil_n") + "}",
                pick("true", "yes", "{name: proxy_traefik}"))
        + "secrets: {s: {environment: S}, t: {environment: S}, unused: {driver: x, name: other}}\n"
        + "configs: {s: {content: a}, t: {content: b}}\n";
  }

  private void add(StringBuilder file, int percent, String key, Supplier<String> value) {
    if (chance(percent)) {
      file.append("    ").append(key).append(": ").append(value.get()).append('\n');
    }
  }

  private String mount() {
    String source = pick("a", "data", DIRECTORY + "/x", "/mnt/shares/media");
    if (chance(30)) {
      return "{type: %s, source: %s, target: %s, read_only: %s}"
          .formatted(
              source.startsWith("/") ? "bind" : "volume",
              text(source),
              text("/x", "/x:/y:rw"),
              pick("true", "no", "On"));
    }
    String options =
        pick("", "", ":ro", ":rw,ro", ":ro,rw", ":z", ":ro,nocopy", ":rshared", ":ro,\n,rw");
    return text(source + ":/x" + options, source + ":/y" + options, "/anonymous");
  }

  private String port() {
    int port = 1000 + random.nextInt(999);
    return chance(30)
        ? "{target: 80, published: %d, protocol: %s, mode: %s}"
            .formatted(port, text("tcp", "UDP"), text("host", "ingress"))
        : text(
            port + ":80",
            "0" + port + ":080/UDP",
            "0.0.0.0:" + port + ":80",
            "[::]:" + port + ":80",
            "81",
            ":82",
            port + "-" + (port + 1) + ":80-81/sctp",
            port + "-" + (port + 2) + ":80");
  }

  private String settings(String... names) {
    return chance(50)
        ? list(() -> text(pick(names) + "=1", pick(names) + "=2=3", pick(names)))
        : "{" + text(names) + ": " + text("1", "true", "null", "") + "}";
  }

  private String list(Supplier<String> item) {
    StringJoiner items = new StringJoiner(", ", "[", "]");
    for (int i = random.nextInt(3); i >= 0; i--) {
      items.add(item.get());
    }
    return items.toString();
  }

  private String text(String... choices) {
    StringBuilder text = new StringBuilder(pick(choices));
    while (chance(15)) {
      text.insert(
          chance(50) ? text.length() : random.nextInt(text.length() + 1),
          NOISE.get(random.nextInt(NOISE.size())));
    }
    return YamlScalars.format(text.toString());
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }
}
