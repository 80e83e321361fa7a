package org.personalcontainers.core.api.workload;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/** The built-in stacks. */
public record Catalogue(List<Entry> entries) {
  public Catalogue {
    entries = List.copyOf(entries);
  }

  /**
   * A built-in stack.
   *
   * @param deployed whether a stack with this name exists
   * @param updateAvailable whether that stack was deployed from another version of this entry
   * @param added whether a user has added the entry
   */
  public record Entry(
      StackName name,
      String description,
      boolean deployed,
      Listing listing,
      boolean updateAvailable,
      boolean added) {}

  /**
   * The content of {@code x-catalogue}.
   *
   * @param tested whether its authors have run the stack
   */
  public record Listing(String title, String category, boolean tested) {
    public static Listing of(String name, Map<String, String> keys) {
      return new Listing(
          keys.getOrDefault("title", name),
          keys.getOrDefault("category", "Other"),
          "true".equals(keys.get("tested")));
    }
  }

  /** The files of an entry, each as gzip in base64. */
  public record Directory(SortedMap<LocalFilePath, String> files) {
    public static final String COMPOSE = "stack.yml";
    public static final String README = "README.md";
    public static final int MAX_BYTES = 100_000;

    public Optional<byte[]> file(LocalFilePath path) {
      return Optional.ofNullable(files.get(path)).map(GzipCodec::decode);
    }

    /** Returns an empty text for a missing file. */
    public String text(String name) {
      return new String(file(new LocalFilePath(name)).orElse(new byte[0]), StandardCharsets.UTF_8);
    }
  }

  /**
   * What a client needs to ask for the settings of a built-in stack.
   *
   * @param readme the stack's documentation in Markdown
   * @param asksEmail whether this is an ingress stack and cluster.yml has no ACME email address
   */
  public record Form(
      StackName name,
      String description,
      String readme,
      List<Setting> settings,
      boolean asksEmail) {
    public Form {
      settings = List.copyOf(settings);
    }
  }

  /**
   * One setting of a built-in stack.
   *
   * @param question empty if the name is enough
   * @param value what applies if the request omits the setting; never a secret or a hash
   * @param required whether the request must have a value
   * @param prompted whether pcctl asks for it in a first deployment
   * @param stored whether a secret, password or login has a value already
   * @param fixed whether cluster.yml sets it, so that a request cannot change it
   * @param when the setting has no effect if this other setting is empty or false
   */
  public record Setting(
      VariableName name,
      StackSetting.Kind kind,
      String question,
      Optional<String> value,
      boolean required,
      boolean prompted,
      boolean stored,
      boolean fixed,
      Optional<VariableName> when) {}

  /**
   * A request to deploy a built-in stack.
   *
   * @param values the settings to change; a login is USER:PASSWORD or htpasswd lines
   * @param email the ACME email address to add to cluster.yml, if the form asks for it
   */
  public record DeployRequest(SortedMap<String, String> values, Optional<String> email) {
    public DeployRequest {
      values = SortedCopies.copy(values);
    }

    /** Omits the values, which may be secrets. */
    @Override
    public String toString() {
      return "DeployRequest" + values.keySet();
    }
  }
}
