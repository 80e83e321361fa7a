package org.personalcontainers.core.compose;

import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;

/**
 * The settings that cluster.yml specifies for a stack. The setting {@code traefik_version} becomes
 * the variable {@code $TRAEFIK_VERSION}.
 *
 * @param variables the values from other sections that the stack's file uses
 */
public record SpecStackSettings(
    SortedMap<SettingName, String> settings,
    @StoredDefault("{}") SortedMap<VariableName, String> variables) {
  public static final VariableName INTERNAL_PORT = new VariableName("PCCTL_INTERNAL_PORT");
  private static final VariableName INTERNAL_ADDRESS = new VariableName("PCCTL_INTERNAL_ADDRESS");
  public static final VariableName ADMIN_ENTRY_POINT = new VariableName("PCCTL_ADMIN_ENTRYPOINT");
  private static final VariableName TRACING_URL = new VariableName("PCCTL_TRACING_URL");
  public static final String ADDRESS_PREFIX = "PCCTL_ADDRESS_";
  private static final SettingName DOMAIN = new SettingName("domain");
  public static final VariableName DOMAIN_VARIABLE = variable(DOMAIN);

  public SpecStackSettings {
    settings = SortedCopies.copy(settings);
    variables = SortedCopies.copy(variables);
  }

  public SpecStackSettings(SortedMap<SettingName, String> settings) {
    this(settings, new TreeMap<>());
  }

  /**
   * Returns the stacks that cluster.yml configures: those that it lists, and the ingress stack if
   * that is running and an ingress domain is set.
   */
  public static SortedSet<StackName> stacks(
      ClusterSpec spec, SortedMap<StackName, DesiredStack> desired) {
    SortedSet<StackName> names = new TreeSet<>(spec.stacks().keySet());
    if (spec.ingress().domain().isPresent()
        && desired.get(StackCatalogue.CORE_STACK) instanceof DesiredStack.Running) {
      names.add(StackCatalogue.CORE_STACK);
    }
    return names;
  }

  /**
   * Returns the stack's settings, which are empty if cluster.yml does not list it. The ingress
   * stack also gets the ingress domain.
   */
  public static SpecStackSettings of(ClusterSpec spec, StackName stack) {
    SortedMap<SettingName, String> settings = new TreeMap<>();
    if (stack.equals(StackCatalogue.CORE_STACK)) {
      spec.ingress().domain().ifPresent(domain -> settings.put(DOMAIN, domain.value()));
    }
    Optional.ofNullable(spec.stacks().get(stack))
        .map(StackSpec::settings)
        .ifPresent(settings::putAll);
    return new SpecStackSettings(settings);
  }

  /**
   * Replaces the variables with those that the file uses and that have no other value: the {@link
   * #clusterVariables}, and for the ingress stack the URL of the tracing stack.
   *
   * @param supplied the user's values
   */
  public SpecStackSettings withVariables(
      ClusterSpec spec,
      SortedMap<StackName, DesiredStack> desired,
      StackName stack,
      String text,
      VariableValues supplied) {
    var explicit = VariableValues.merge(new SpecStackSettings(settings).values(), supplied);
    SortedMap<VariableName, String> current = clusterVariables(spec, stack);
    if (stack.equals(StackCatalogue.CORE_STACK)
        && desired.get(StackCatalogue.TRACING_STACK) instanceof DesiredStack.Running) {
      current.put(TRACING_URL, "http://tasks.tracing_jaeger:4318/v1/traces");
    }
    current
        .keySet()
        .removeIf(name -> !text.contains(name.value()) || explicit.find(name).isPresent());
    return new SpecStackSettings(settings, current);
  }

  /**
   * Returns whether the cluster computes the variable. The others come from the section
   * "variables".
   */
  public static boolean isComputed(VariableName name) {
    return name.value().startsWith("PCCTL_") || name.equals(DOMAIN_VARIABLE);
  }

  /** Keeps the shared variables of a stored revision, because only a deployment changes them. */
  public SpecStackSettings withSharedOf(SpecStackSettings stored) {
    SortedMap<VariableName, String> all = new TreeMap<>(stored.variables);
    all.keySet().removeIf(SpecStackSettings::isComputed);
    variables.forEach((name, text) -> {
      if (isComputed(name)) {
        all.put(name, text);
      }
    });
    return new SpecStackSettings(settings, all);
  }

  /** Returns the values that {@link #withVariables} can supply to a file that is not known yet. */
  public static VariableValues defaults(ClusterSpec spec, StackName stack) {
    return new SpecStackSettings(new TreeMap<>(), clusterVariables(spec, stack)).values();
  }

  /**
   * Has the shared variables, and describes the internal entry point and the fixed LAN addresses. A
   * stack with the name of a catalogue stack also gets the ingress domain. An instance under
   * another name does not, because two instances cannot share their host names.
   */
  private static SortedMap<VariableName, String> clusterVariables(
      ClusterSpec spec, StackName stack) {
    SortedMap<VariableName, String> variables = new TreeMap<>();
    spec.variables()
        .ifPresent(shared -> shared.forEach((name, text) -> variables.put(variable(name), text)));
    variables.keySet().removeIf(name -> name.value().startsWith("PCCTL_"));
    variables.putAll(addressVariables(spec));
    spec.ingress()
        .internal()
        .ifPresent(internal -> {
          variables.put(ADMIN_ENTRY_POINT, InternalIngress.ENTRY_POINT);
          variables.put(INTERNAL_ADDRESS, InternalIngress.format(internal.addresses()));
          variables.put(INTERNAL_PORT, String.valueOf(internal.port()));
        });
    if (!stack.equals(StackCatalogue.CORE_STACK)
        && StackCatalogue.declares(stack.value(), DOMAIN_VARIABLE)) {
      spec.ingress().domain().ifPresent(domain -> variables.put(DOMAIN_VARIABLE, domain.value()));
    }
    return variables;
  }

  /** Returns each fixed address of the macvlan networks, and the name of its network. */
  public static SortedMap<VariableName, String> addressVariables(ClusterSpec spec) {
    SortedMap<VariableName, String> variables = new TreeMap<>();
    for (NetworkSpec network : spec.networks().values()) {
      if (network instanceof NetworkSpec.Macvlan macvlan) {
        for (var fixed : macvlan.addresses().entrySet()) {
          VariableName name = variable(fixed.getKey());
          variables.put(new VariableName(ADDRESS_PREFIX + name), fixed.getValue().value());
          variables.put(new VariableName("PCCTL_NETWORK_" + name), macvlan.name().value());
        }
      }
    }
    return variables;
  }

  /** Returns the settings as plain values, because cluster.yml holds no secrets. */
  public VariableValues values() {
    SortedMap<VariableName, VariableValue> values = new TreeMap<>();
    settings.forEach((name, text) -> values.put(variable(name), new VariableValue.Plain(text)));
    variables.forEach((name, text) -> values.put(name, new VariableValue.Plain(text)));
    return new VariableValues(values);
  }

  public static VariableName variable(SettingName name) {
    String upperCase = name.value().toUpperCase(Locale.ROOT).replace('-', '_');
    return new VariableName(Character.isDigit(upperCase.charAt(0)) ? "_" + upperCase : upperCase);
  }

  /** Returns a hash for detecting changes, or empty if there are no settings. */
  public Optional<ContentHash> content() {
    return Optional.of(settings)
        .filter(map -> !map.isEmpty())
        .map(map -> ContentHash.of(map.toString()));
  }
}
