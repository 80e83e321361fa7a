package org.personalcontainers.lab.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Map;
import java.util.Set;

/**
 * The packages of each module, and the packages of the same module that each can depend on. A
 * module's root package does the wiring: it can depend on all of them, and none can depend on it.
 *
 * @param root the package that contains all modules
 */
record PackageDependencies(String root) {
  static final Map<String, Set<String>> ALLOWED =
      Map.ofEntries(
          Map.entry("acme.dns", Set.of()),
          Map.entry("transport.disk", Set.of()),
          Map.entry(
              "transport.agent", Set.of("transport.disk", "transport.http", "transport.join")),
          Map.entry("transport.acceptor", Set.of()),
          Map.entry("transport.identity", Set.of("transport.disk")),
          Map.entry("transport.http", Set.of("transport.acceptor", "transport.identity")),
          Map.entry("transport.enrollment", Set.of("transport.identity")),
          Map.entry("transport.join", Set.of("transport.identity")),
          Map.entry("agent.background", Set.of("agent.docker", "agent.host")),
          Map.entry("agent.docker", Set.of()),
          Map.entry("agent.host", Set.of("agent.docker")),
          Map.entry("agent.ingress", Set.of("agent.docker", "agent.jobs")),
          Map.entry("agent.health", Set.of("agent.docker", "agent.host", "agent.usage")),
          Map.entry("agent.doctor", Set.of("agent.health")),
          Map.entry("agent.join", Set.of()),
          Map.entry("agent.exec", Set.of("agent.docker")),
          Map.entry("agent.logs", Set.of("agent.docker")),
          Map.entry("agent.prometheus", Set.of("agent.docker")),
          Map.entry("agent.usage", Set.of("agent.docker")),
          Map.entry("agent.status", Set.of()),
          Map.entry("agent.upload", Set.of()),
          Map.entry("agent.executor", Set.of()),
          Map.entry("agent.server", Set.of("agent.status", "agent.jobs", "agent.docker")),
          Map.entry("agent.jobs", Set.of()),
          Map.entry(
              "manager.alerts",
              Set.of(
                  "manager.cluster",
                  "manager.events",
                  "manager.health",
                  "manager.reconciler",
                  "manager.stack",
                  "manager.store")),
          Map.entry(
              "manager.api",
              Set.of(
                  "manager.agents",
                  "manager.alerts",
                  "manager.certificates",
                  "manager.cluster",
                  "manager.doctor",
                  "manager.encryption",
                  "manager.events",
                  "manager.exec",
                  "manager.heal",
                  "manager.health",
                  "manager.history",
                  "manager.join",
                  "manager.node",
                  "manager.operation",
                  "manager.recovery",
                  "manager.planner",
                  "manager.preview",
                  "manager.reconciler",
                  "manager.registry",
                  "manager.secret",
                  "manager.spec",
                  "manager.stack",
                  "manager.status",
                  "manager.store",
                  "manager.usage",
                  "manager.user")),
          Map.entry(
              "manager.certificates",
              Set.of(
                  "manager.events",
                  "manager.join",
                  "manager.reconciler",
                  "manager.stack",
                  "manager.store")),
          Map.entry(
              "manager.metrics",
              Set.of(
                  "manager.certificates",
                  "manager.cluster",
                  "manager.join",
                  "manager.reconciler",
                  "manager.store")),
          Map.entry(
              "manager.exec",
              Set.of(
                  "manager.agents",
                  "manager.cluster",
                  "manager.reconciler",
                  "manager.stack",
                  "manager.store",
                  "manager.user")),
          Map.entry(
              "manager.heal", Set.of("manager.agents", "manager.cluster", "manager.operation")),
          Map.entry("manager.user", Set.of("manager.join", "manager.store")),
          Map.entry("manager.agents", Set.of("manager.reconciler")),
          Map.entry("manager.peer.jgroups", Set.of()),
          Map.entry("manager.history", Set.of("manager.reconciler", "manager.store")),
          Map.entry(
              "manager.join",
              Set.of("manager.events", "manager.history", "manager.reconciler", "manager.store")),
          Map.entry(
              "manager.server",
              Set.of(
                  "manager.agents",
                  "manager.alerts",
                  "manager.api",
                  "manager.certificates",
                  "manager.cluster",
                  "manager.encryption",
                  "manager.events",
                  "manager.health",
                  "manager.join",
                  "manager.membership",
                  "manager.metrics",
                  "manager.node",
                  "manager.peer",
                  "manager.peer.jgroups",
                  "manager.planner",
                  "manager.preview",
                  "manager.reconciler",
                  "manager.registry",
                  "manager.spec",
                  "manager.stack",
                  "manager.store",
                  "manager.store.atomix",
                  "manager.usage",
                  "manager.user")),
          Map.entry(
              "manager.membership",
              Set.of(
                  "manager.events",
                  "manager.agents",
                  "manager.join",
                  "manager.planner",
                  "manager.reconciler",
                  "manager.store",
                  "manager.encryption")),
          Map.entry("manager.events", Set.of("manager.reconciler", "manager.store")),
          Map.entry(
              "manager.cluster",
              Set.of(
                  "manager.agents",
                  "manager.encryption",
                  "manager.events",
                  "manager.history",
                  "manager.planner",
                  "manager.preview",
                  "manager.reconciler",
                  "manager.store",
                  "manager.user")),
          Map.entry(
              "manager.recovery",
              Set.of(
                  "manager.agents",
                  "manager.cluster",
                  "manager.health",
                  "manager.history",
                  "manager.join",
                  "manager.membership",
                  "manager.reconciler",
                  "manager.spec",
                  "manager.stack",
                  "manager.store",
                  "manager.user")),
          Map.entry(
              "manager.node",
              Set.of(
                  "manager.cluster",
                  "manager.history",
                  "manager.spec",
                  "manager.user",
                  "manager.join",
                  "manager.operation",
                  "manager.reconciler",
                  "manager.stack",
                  "manager.store")),
          Map.entry(
              "manager.secret",
              Set.of("manager.cluster", "manager.reconciler", "manager.stack", "manager.store")),
          Map.entry(
              "manager.spec",
              Set.of(
                  "manager.agents",
                  "manager.cluster",
                  "manager.history",
                  "manager.join",
                  "manager.operation",
                  "manager.reconciler",
                  "manager.stack",
                  "manager.store")),
          Map.entry(
              "manager.status",
              Set.of(
                  "manager.certificates",
                  "manager.cluster",
                  "manager.join",
                  "manager.operation",
                  "manager.planner",
                  "manager.preview",
                  "manager.reconciler",
                  "manager.stack",
                  "manager.store")),
          Map.entry(
              "manager.health",
              Set.of(
                  "manager.agents",
                  "manager.certificates",
                  "manager.cluster",
                  "manager.events",
                  "manager.join",
                  "manager.preview",
                  "manager.operation",
                  "manager.reconciler",
                  "manager.stack",
                  "manager.status",
                  "manager.store")),
          Map.entry(
              "manager.doctor",
              Set.of(
                  "manager.agents",
                  "manager.certificates",
                  "manager.cluster",
                  "manager.reconciler",
                  "manager.registry",
                  "manager.stack",
                  "manager.store")),
          Map.entry(
              "manager.operation",
              Set.of("manager.cluster", "manager.preview", "manager.reconciler", "manager.stack")),
          Map.entry("manager.usage", Set.of("manager.agents")),
          Map.entry(
              "manager.registry",
              Set.of(
                  "manager.agents",
                  "manager.cluster",
                  "manager.events",
                  "manager.reconciler",
                  "manager.stack",
                  "manager.store",
                  "manager.user")),
          Map.entry("manager.planner", Set.of()),
          Map.entry("manager.preview", Set.of("manager.planner")),
          Map.entry("manager.reconciler", Set.of("manager.store")),
          Map.entry(
              "manager.stack",
              Set.of(
                  "manager.agents",
                  "manager.cluster",
                  "manager.encryption",
                  "manager.events",
                  "manager.history",
                  "manager.planner",
                  "manager.reconciler",
                  "manager.store",
                  "manager.user")),
          Map.entry("manager.store", Set.of()),
          Map.entry("manager.store.atomix", Set.of("manager.store")),
          Map.entry(
              "manager.peer",
              Set.of(
                  "manager.cluster",
                  "manager.encryption",
                  "manager.events",
                  "manager.peer.jgroups",
                  "manager.reconciler",
                  "manager.user")),
          Map.entry("manager.encryption", Set.of("manager.store")),
          Map.entry("lab.bench", Set.of("lab.cluster", "lab.real")),
          Map.entry("lab.cluster", Set.of("lab.image", "lab.real")),
          Map.entry("lab.drill", Set.of("lab.cluster", "lab.image", "lab.security", "lab.real")),
          Map.entry("lab.security", Set.of("lab.cluster", "lab.real")),
          Map.entry("lab.image", Set.of("lab.real")),
          Map.entry("lab.real", Set.of()),
          Map.entry("lab.shard", Set.of("lab.real")),
          Map.entry("lab.sim", Set.of("lab.sim.world")),
          Map.entry("lab.sim.world", Set.of()),
          Map.entry("lab.commands", Set.of("lab.cluster", "lab.image", "lab.real")));

  ArchRule rule() {
    return classes()
        .that()
        .resideInAnyPackage(ALLOWED.keySet().stream().map(this::qualify).toArray(String[]::new))
        .should(new OnlyAllowedDependencies())
        .allowEmptyShould(true);
  }

  private String qualify(String packageName) {
    return root + "." + packageName;
  }

  /** Returns the package of a class, relative to the root. */
  String relativePackage(JavaClass type) {
    String name = type.getPackageName();
    return name.startsWith(root + ".") ? name.substring(root.length() + 1) : "";
  }

  static String module(String packageName) {
    return packageName.split("\\.", -1)[0];
  }

  private final class OnlyAllowedDependencies extends ArchCondition<JavaClass> {
    OnlyAllowedDependencies() {
      super("depend only on the allowed packages of their module");
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
      String from = relativePackage(type);
      Set<String> allowed = ALLOWED.getOrDefault(from, Set.of());
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        String to = relativePackage(dependency.getTargetClass());
        if (module(to).equals(module(from)) && !to.equals(from) && !allowed.contains(to)) {
          events.add(SimpleConditionEvent.violated(type, dependency.getDescription()));
        }
      }
    }
  }
}
