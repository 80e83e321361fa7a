package org.personalcontainers.lab.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;

/** The catalogue's apps that run in the lab. Their requests are in the resource directory apps. */
enum CatalogueApp {
  GITEA("gitea/gitea:1.25.5-rootless"),
  WORDPRESS("wordpress:6.8.12"),
  MINIFLUX("miniflux/miniflux:2.2.6"),
  SYNCTHING("syncthing/syncthing:2.0.15"),
  RADICALE("ghcr.io/kozea/radicale:3.5.3"),
  MOSQUITTO("eclipse-mosquitto:2.0.21"),
  NODE_RED("nodered/node-red:4.1.18");

  final String image;

  CatalogueApp(String image) {
    this.image = image;
  }

  /** Returns the age up to which a power cut may lose acknowledged data, as the README states. */
  Duration lossWindow() {
    return this == MOSQUITTO ? Duration.ofSeconds(20) : Duration.ZERO;
  }

  String host() {
    return this + ".lab.test";
  }

  /** Returns the options that select the lab's images, and small volumes, which heal sooner. */
  String options() {
    String version = image.replaceAll(".*:|-rootless", "");
    String common = "--set=VOLUME_SIZE=400M --set=" + name() + "_VERSION=" + version;
    String routed = common + " --set=" + name() + "_DOMAIN=" + host();
    return switch (this) {
      case MOSQUITTO -> common;
      case WORDPRESS -> routed + " --set=MARIADB_VERSION=11.8";
      case MINIFLUX -> routed + " --set=POSTGRES_VERSION=17";
      default -> routed;
    };
  }

  /** Returns a shell script that calls one of the functions that common.sh describes. */
  String script(String call) {
    return resource("common") + resource(toString()) + call;
  }

  private static String resource(String name) {
    try (InputStream stream = CatalogueApp.class.getResourceAsStream("apps/" + name + ".sh")) {
      return new String(
          Objects.requireNonNull(stream, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the name of the stack. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
