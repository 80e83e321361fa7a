package org.personalcontainers.core.app;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StringValue;

/**
 * An app: a stack that runs a single image.
 *
 * @param web how the ingress exposes it; empty if only other services can reach it
 */
public record AppSpec(
    StackName name,
    String image,
    Optional<Web> web,
    Environment environment,
    int replicas,
    List<Mount> mounts,
    Limits limits,
    Optional<AutoUpdate> autoUpdate,
    List<PublishedPort> published,
    List<SecretName> secrets) {
  private static final int MAX_REPLICAS = 1_000;

  public AppSpec {
    mounts = List.copyOf(mounts);
    if (replicas < 0 || replicas > MAX_REPLICAS) {
      throw new InvalidValueException(
          "invalid number of replicas: " + replicas, "use a number from 0 to " + MAX_REPLICAS);
    }
  }

  /** Returns an app with the default settings and no domain. */
  public static AppSpec of(StackName name, String image) {
    return new AppSpec(
        name,
        image,
        Optional.empty(),
        Environment.NONE,
        1,
        List.of(),
        Limits.NONE,
        Optional.empty(),
        List.of(),
        List.of());
  }

  /** Returns the app with the changes that were made on the cluster, such as a scale. */
  public AppSpec with(Map<ServiceName, ServiceOverride> overrides) {
    ServiceOverride override =
        overrides.getOrDefault(new ServiceName(AppComposeFile.SERVICE), ServiceOverride.NONE);
    return new AppSpec(
        name,
        override.image().orElse(image),
        web,
        environment,
        override.replicas().orElse(replicas),
        mounts,
        limits,
        autoUpdate,
        published,
        secrets);
  }

  /** Returns whether the app is served on the internal entry point. */
  public boolean isOnInternalEntryPoint() {
    return web.filter(found -> found.entryPoint() == Web.EntryPoint.INTERNAL).isPresent();
  }

  /** Returns the basic auth users. An empty list means that no login is required. */
  public List<BasicAuthLogin> logins() {
    return web.map(Web::logins).orElse(List.of());
  }

  /**
   * The environment variables.
   *
   * @param plain the values that are written to the compose file
   * @param secrets the variables whose values are submitted separately and stored as settings
   */
  public record Environment(
      SortedMap<VariableName, String> plain, SortedSet<VariableName> secrets) {
    public static final Environment NONE = new Environment(new TreeMap<>(), new TreeSet<>());

    public Environment {
      plain = SortedCopies.copy(plain);
      secrets = SortedCopies.copy(secrets);
    }

    public SortedSet<VariableName> names() {
      SortedSet<VariableName> names = new TreeSet<>(secrets);
      names.addAll(plain.keySet());
      return names;
    }

    /** Adds or replaces variables. A secret variable stays secret. */
    public Environment with(VariableValues values) {
      SortedMap<VariableName, String> newPlain = new TreeMap<>(plain);
      SortedSet<VariableName> newSecrets = new TreeSet<>(secrets);
      values
          .byName()
          .forEach((name, value) -> {
            switch (value) {
              case VariableValue.Plain(String text) -> newPlain.put(name, text);
              case VariableValue.Secret _ -> newSecrets.add(name);
            }
          });
      newPlain.keySet().removeAll(newSecrets);
      return new Environment(newPlain, newSecrets);
    }

    public Environment without(VariableName name) {
      SortedMap<VariableName, String> newPlain = new TreeMap<>(plain);
      SortedSet<VariableName> newSecrets = new TreeSet<>(secrets);
      newPlain.remove(name);
      newSecrets.remove(name);
      return new Environment(newPlain, newSecrets);
    }

    /** Returns those of the values that must be submitted separately from the compose file. */
    public VariableValues secretValues(VariableValues values) {
      SortedMap<VariableName, VariableValue> selected = new TreeMap<>(values.byName());
      selected.keySet().retainAll(secrets);
      selected.replaceAll((_, value) -> new VariableValue.Secret(value.reveal()));
      return new VariableValues(selected);
    }
  }

  /** The resource limits of each container, in compose syntax. */
  public record Limits(Optional<String> memory, Optional<String> cpus) {
    public static final Limits NONE = new Limits(Optional.empty(), Optional.empty());

    public Limits {
      // Docker reads a size without a unit as bytes, which is too little for any container.
      if (memory.isPresent() && !memory.get().matches("(?i)[0-9]{1,9}(\\.[0-9]{1,9})?[kmgt]i?b?")) {
        throw new InvalidValueException(
            "invalid memory limit " + quoted(memory.get()),
            "use a size with a unit, such as 256M or 1G");
      }
      if (cpus.isPresent() && !cpus.get().matches("[0-9]{1,4}(\\.[0-9]{1,3})?")) {
        throw new InvalidValueException(
            "invalid CPU limit " + quoted(cpus.get()), "use a number of CPUs, such as 0.5 or 2");
      }
    }
  }

  /**
   * Exposes the app over HTTPS on the given domains.
   *
   * @param port the container's HTTP port
   * @param health a path that returns 200 while the container is healthy
   * @param logins the basic auth users; if empty, no login is required
   * @param hsts whether to send the HSTS header
   */
  public record Web(
      List<DomainName> domains,
      int port,
      Optional<UrlPath> route,
      Optional<UrlPath> health,
      List<BasicAuthLogin> logins,
      Hsts hsts,
      EntryPoint entryPoint) {
    public static final int DEFAULT_PORT = 80;
    private static final int MAX_PORT = 65_535;

    /** Where the ingress serves the app. */
    public enum EntryPoint {
      PUBLIC,
      INTERNAL;

      /** Returns the name in Traefik labels. */
      String label() {
        return this == PUBLIC ? "websecure" : InternalIngress.ENTRY_POINT;
      }
    }

    /** Whether to use HTTP Strict Transport Security. */
    public enum Hsts {
      /** Browsers that have visited the app use only HTTPS for some time. */
      ENABLED,
      DISABLED
    }

    public Web {
      domains = List.copyOf(domains);
      logins = List.copyOf(logins);
      if (logins.stream().map(BasicAuthLogin::user).distinct().count() < logins.size()) {
        throw new InvalidValueException("duplicate user name", "list each user once");
      }
      if (domains.isEmpty()) {
        throw new InvalidValueException("no domain specified", "specify at least one domain");
      }
      if (port < 1 || port > MAX_PORT) {
        throw new InvalidValueException("invalid port " + port, "use a port from 1 to " + MAX_PORT);
      }
    }
  }

  /** A port on the LAN, as PORT:CONTAINER_PORT or PORT:CONTAINER_PORT/udp. */
  public record PublishedPort(String value) implements StringValue<PublishedPort> {
    public PublishedPort {
      value = value.replaceFirst("/tcp$", "").replaceFirst("^([0-9]+)(?=/|$)", "$1:$1");
      if (!value.matches("[1-9][0-9]{0,4}:[1-9][0-9]{0,4}(/udp)?")) {
        throw new InvalidValueException(
            "invalid port " + quoted(value),
            "use PORT:CONTAINER_PORT, such as 8080:80 or 53:53/udp");
      }
    }

    String key() {
      return value.replaceFirst(":[0-9]+", "");
    }

    @Override
    public String toString() {
      return value;
    }
  }

  /** The path of a URL, such as /api. */
  public record UrlPath(String value) {
    public UrlPath {
      if (value.length() > 200 || !value.matches("/[A-Za-z0-9._~/-]*")) {
        throw new InvalidValueException(
            "invalid URL path " + quoted(value), "use a path such as /healthz");
      }
    }
  }

  /**
   * A mount for data that outlives the container.
   *
   * @param source the name of a volume, or an absolute path on the nodes
   */
  public record Mount(String source, HostPath target) {
    public Mount {
      source =
          source.startsWith("/") ? new HostPath(source).value() : new ResourceName(source).value();
    }

    /** Parses NAME:TARGET or PATH:TARGET. */
    public static Mount parse(String text) {
      int separator = text.indexOf(':');
      if (separator < 1 || text.startsWith(".") || text.startsWith("~")) {
        throw new InvalidValueException(
            "invalid volume " + quoted(text) + ": expected NAME:TARGET or PATH:TARGET",
            "use a named volume, such as data:/data, or a path on the shared volume, such as"
                + " /opt/docker/services/blog:/data");
      }
      return new Mount(text.substring(0, separator), new HostPath(text.substring(separator + 1)));
    }

    boolean isNamedVolume() {
      return !source.startsWith("/");
    }
  }
}
