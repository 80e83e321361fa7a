package org.personalcontainers.core.api;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.StackName;

/** The built-in stacks. */
public record Catalogue(List<Entry> entries) {
  public Catalogue {
    entries = List.copyOf(entries);
  }

  /**
   * A built-in stack.
   *
   * @param deployed whether a stack with this name exists
   */
  public record Entry(StackName name, String description, boolean deployed) {}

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
