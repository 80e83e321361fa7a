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
 * module's root package does the wiring: it can depend on all of them, and only AOT training can
 * depend on it.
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
          Map.entry("agent.aot", Set.of("agent", "agent.docker.client")),
          Map.entry(
              "agent.background",
              Set.of(
                  "agent.backup",
                  "agent.docker.client",
                  "agent.host",
                  "agent.mount",
                  "agent.system",
                  "agent.usage")),
          Map.entry("agent.backup", Set.of("agent.docker.client")),
          Map.entry("agent.block", Set.of("agent.docker", "agent.mount", "agent.system")),
          Map.entry(
              "agent.docker",
              Set.of(
                  "agent.docker.client",
                  "agent.docker.registry",
                  "agent.docker.stack",
                  "agent.docker.swarm")),
          Map.entry("agent.docker.client", Set.of()),
          Map.entry("agent.docker.registry", Set.of("agent.docker.client", "agent.usage")),
          Map.entry(
              "agent.docker.stack",
              Set.of("agent.docker.client", "agent.docker.registry", "agent.docker.swarm")),
          Map.entry("agent.docker.swarm", Set.of("agent.docker.client")),
          Map.entry("agent.doctor", Set.of("agent.health", "agent.mount", "agent.usage")),
          Map.entry("agent.exec", Set.of("agent.docker", "agent.docker.client")),
          Map.entry("agent.executor", Set.of()),
          Map.entry("agent.files", Set.of("agent.background", "agent.docker.client")),
          Map.entry("agent.firewall", Set.of("agent.system")),
          Map.entry("agent.gluster", Set.of("agent.mount", "agent.system")),
          Map.entry("agent.health", Set.of("agent.docker.client", "agent.mount", "agent.usage")),
          Map.entry(
              "agent.host",
              Set.of(
                  "agent.block",
                  "agent.docker",
                  "agent.docker.client",
                  "agent.firewall",
                  "agent.gluster",
                  "agent.ingress",
                  "agent.mount",
                  "agent.network",
                  "agent.runtime",
                  "agent.system")),
          Map.entry(
              "agent.ingress",
              Set.of(
                  "agent.docker",
                  "agent.docker.client",
                  "agent.jobs",
                  "agent.network",
                  "agent.system")),
          Map.entry("agent.jobs", Set.of()),
          Map.entry("agent.join", Set.of()),
          Map.entry("agent.login", Set.of("agent.jobs", "agent.network")),
          Map.entry("agent.logs", Set.of("agent.docker.client")),
          Map.entry("agent.mount", Set.of("agent.docker", "agent.network", "agent.system")),
          Map.entry("agent.network", Set.of("agent.system")),
          Map.entry("agent.prometheus", Set.of("agent.docker.client")),
          Map.entry(
              "agent.runtime",
              Set.of("agent.docker", "agent.docker.client", "agent.network", "agent.system")),
          Map.entry(
              "agent.server",
              Set.of(
                  "agent.docker",
                  "agent.docker.client",
                  "agent.docker.stack",
                  "agent.jobs",
                  "agent.status")),
          Map.entry("agent.status", Set.of()),
          Map.entry("agent.system", Set.of()),
          Map.entry("agent.upload", Set.of("agent.docker.client")),
          Map.entry("agent.usage", Set.of("agent.docker.client")),
          Map.entry("manager.access", Set.of("manager.cluster.join", "manager.store")),
          Map.entry(
              "manager.aot",
              Set.of(
                  "manager.access",
                  "manager.cluster.peer",
                  "manager.cluster.peer.jgroups",
                  "manager.server",
                  "manager.store.atomix",
                  "manager.store.encryption",
                  "manager.store.events")),
          Map.entry(
              "manager.api",
              Set.of(
                  "manager.access",
                  "manager.cluster.join",
                  "manager.cluster.maintenance",
                  "manager.cluster.node",
                  "manager.cluster.recovery",
                  "manager.cluster.spec",
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.preview",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.monitoring.alerts",
                  "manager.monitoring.doctor",
                  "manager.monitoring.health",
                  "manager.monitoring.status",
                  "manager.monitoring.usage",
                  "manager.storage.backup",
                  "manager.storage.data",
                  "manager.storage.heal",
                  "manager.store",
                  "manager.store.events",
                  "manager.store.history",
                  "manager.store.secret",
                  "manager.workload.certificates",
                  "manager.workload.deploy",
                  "manager.workload.exec",
                  "manager.workload.files",
                  "manager.workload.login",
                  "manager.workload.ownership",
                  "manager.workload.registry",
                  "manager.workload.schedule",
                  "manager.workload.secret",
                  "manager.workload.source",
                  "manager.workload.stack")),
          Map.entry(
              "manager.cluster.join",
              Set.of(
                  "manager.control.reconciler",
                  "manager.store",
                  "manager.store.events",
                  "manager.store.history")),
          Map.entry(
              "manager.cluster.maintenance",
              Set.of(
                  "manager.access",
                  "manager.cluster.node",
                  "manager.cluster.spec",
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.planner",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.monitoring.health",
                  "manager.monitoring.health.check",
                  "manager.storage.backup",
                  "manager.store",
                  "manager.store.history",
                  "manager.workload.image",
                  "manager.workload.stack")),
          Map.entry(
              "manager.cluster.membership",
              Set.of(
                  "manager.cluster.join",
                  "manager.control.agents",
                  "manager.control.planner",
                  "manager.control.reconciler",
                  "manager.store",
                  "manager.store.encryption",
                  "manager.store.events")),
          Map.entry(
              "manager.cluster.node",
              Set.of(
                  "manager.cluster.join",
                  "manager.cluster.spec",
                  "manager.control.operation",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.history",
                  "manager.workload.stack")),
          Map.entry(
              "manager.cluster.peer",
              Set.of(
                  "manager.access",
                  "manager.cluster.peer.jgroups",
                  "manager.control.reconciler",
                  "manager.control.state",
                  "manager.store.encryption",
                  "manager.store.events")),
          Map.entry("manager.cluster.peer.jgroups", Set.of()),
          Map.entry(
              "manager.cluster.recovery",
              Set.of(
                  "manager.access",
                  "manager.cluster.join",
                  "manager.cluster.membership",
                  "manager.cluster.spec",
                  "manager.control.agents",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.monitoring.health",
                  "manager.store",
                  "manager.store.history",
                  "manager.workload.stack")),
          Map.entry(
              "manager.cluster.spec",
              Set.of(
                  "manager.access",
                  "manager.cluster.join",
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.history",
                  "manager.store.secret",
                  "manager.workload.certificates",
                  "manager.workload.check",
                  "manager.workload.deploy",
                  "manager.workload.image",
                  "manager.workload.ownership",
                  "manager.workload.placement",
                  "manager.workload.secret",
                  "manager.workload.stack")),
          Map.entry("manager.control.agents", Set.of("manager.control.reconciler")),
          Map.entry(
              "manager.control.operation",
              Set.of(
                  "manager.control.preview",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.workload.stack")),
          Map.entry("manager.control.planner", Set.of()),
          Map.entry("manager.control.preview", Set.of("manager.control.planner")),
          Map.entry("manager.control.reconciler", Set.of("manager.store")),
          Map.entry(
              "manager.control.request",
              Set.of(
                  "manager.access",
                  "manager.control.agents",
                  "manager.control.preview",
                  "manager.control.reconciler",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.events",
                  "manager.store.history")),
          Map.entry(
              "manager.control.state",
              Set.of(
                  "manager.access",
                  "manager.control.planner",
                  "manager.control.reconciler",
                  "manager.store",
                  "manager.store.encryption",
                  "manager.store.events")),
          Map.entry(
              "manager.monitoring.alerts",
              Set.of(
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.monitoring.health",
                  "manager.monitoring.health.check",
                  "manager.store",
                  "manager.store.events",
                  "manager.store.secret")),
          Map.entry(
              "manager.monitoring.doctor",
              Set.of(
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.history",
                  "manager.store.secret",
                  "manager.workload.certificates",
                  "manager.workload.image",
                  "manager.workload.placement",
                  "manager.workload.stack")),
          Map.entry(
              "manager.monitoring.health",
              Set.of(
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.preview",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.monitoring.health.check",
                  "manager.monitoring.health.node",
                  "manager.monitoring.health.storage",
                  "manager.monitoring.health.workload",
                  "manager.monitoring.status",
                  "manager.store",
                  "manager.store.events")),
          Map.entry(
              "manager.monitoring.health.check",
              Set.of(
                  "manager.control.agents",
                  "manager.monitoring.status",
                  "manager.store",
                  "manager.store.secret",
                  "manager.workload.gate",
                  "manager.workload.stack")),
          Map.entry(
              "manager.monitoring.health.node",
              Set.of(
                  "manager.cluster.join",
                  "manager.control.request",
                  "manager.monitoring.health.check",
                  "manager.monitoring.status",
                  "manager.store",
                  "manager.workload.stack")),
          Map.entry(
              "manager.monitoring.health.storage",
              Set.of(
                  "manager.control.request",
                  "manager.monitoring.health.check",
                  "manager.monitoring.status",
                  "manager.storage.backup",
                  "manager.store",
                  "manager.workload.stack")),
          Map.entry(
              "manager.monitoring.health.workload",
              Set.of(
                  "manager.control.request",
                  "manager.monitoring.health.check",
                  "manager.store",
                  "manager.workload.certificates",
                  "manager.workload.check",
                  "manager.workload.image",
                  "manager.workload.schedule",
                  "manager.workload.stack")),
          Map.entry(
              "manager.monitoring.metrics",
              Set.of(
                  "manager.cluster.join",
                  "manager.control.reconciler",
                  "manager.control.state",
                  "manager.store",
                  "manager.workload.certificates")),
          Map.entry(
              "manager.monitoring.status",
              Set.of(
                  "manager.control.operation",
                  "manager.control.planner",
                  "manager.control.preview",
                  "manager.control.reconciler",
                  "manager.control.state",
                  "manager.store",
                  "manager.workload.check",
                  "manager.workload.stack")),
          Map.entry("manager.monitoring.usage", Set.of("manager.control.agents")),
          Map.entry(
              "manager.server",
              Set.of(
                  "manager.access",
                  "manager.api",
                  "manager.cluster.join",
                  "manager.cluster.maintenance",
                  "manager.cluster.membership",
                  "manager.cluster.node",
                  "manager.cluster.peer",
                  "manager.cluster.peer.jgroups",
                  "manager.cluster.spec",
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.planner",
                  "manager.control.preview",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.monitoring.alerts",
                  "manager.monitoring.doctor",
                  "manager.monitoring.health",
                  "manager.monitoring.metrics",
                  "manager.monitoring.usage",
                  "manager.storage.backup",
                  "manager.storage.data",
                  "manager.storage.heal",
                  "manager.store",
                  "manager.store.atomix",
                  "manager.store.encryption",
                  "manager.store.events",
                  "manager.store.secret",
                  "manager.workload.certificates",
                  "manager.workload.files",
                  "manager.workload.gate",
                  "manager.workload.image",
                  "manager.workload.login",
                  "manager.workload.registry",
                  "manager.workload.schedule",
                  "manager.workload.source",
                  "manager.workload.stack")),
          Map.entry(
              "manager.storage.heal",
              Set.of(
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.workload.stack")),
          Map.entry(
              "manager.storage.backup",
              Set.of(
                  "manager.cluster.spec",
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.planner",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.encryption",
                  "manager.store.events",
                  "manager.store.history",
                  "manager.workload.deploy",
                  "manager.workload.image",
                  "manager.workload.ownership",
                  "manager.workload.stack")),
          Map.entry(
              "manager.storage.data",
              Set.of(
                  "manager.control.operation",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.history",
                  "manager.workload.deploy",
                  "manager.workload.image",
                  "manager.workload.ownership",
                  "manager.workload.placement",
                  "manager.workload.stack")),
          Map.entry("manager.store", Set.of()),
          Map.entry("manager.store.atomix", Set.of("manager.store")),
          Map.entry("manager.store.encryption", Set.of("manager.store")),
          Map.entry("manager.store.events", Set.of("manager.store")),
          Map.entry("manager.store.history", Set.of("manager.control.reconciler", "manager.store")),
          Map.entry("manager.store.secret", Set.of("manager.access", "manager.store")),
          Map.entry(
              "manager.workload.certificates",
              Set.of(
                  "manager.cluster.join",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.events",
                  "manager.store.secret",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.check",
              Set.of(
                  "manager.access",
                  "manager.control.agents",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.workload.ownership",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.deploy",
              Set.of(
                  "manager.access",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.encryption",
                  "manager.store.history",
                  "manager.store.secret",
                  "manager.workload.check",
                  "manager.workload.image",
                  "manager.workload.ownership",
                  "manager.workload.placement",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.schedule",
              Set.of(
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.events",
                  "manager.workload.image",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.exec",
              Set.of(
                  "manager.access",
                  "manager.control.agents",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.files",
              Set.of(
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.planner",
                  "manager.control.preview",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.workload.deploy",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.gate",
              Set.of(
                  "manager.control.agents",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.events",
                  "manager.workload.check",
                  "manager.workload.ownership",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.login",
              Set.of(
                  "manager.access",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.workload.ownership",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.ownership",
              Set.of(
                  "manager.access",
                  "manager.control.agents",
                  "manager.control.planner",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.secret",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.image",
              Set.of(
                  "manager.control.agents",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.placement",
              Set.of(
                  "manager.control.agents",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.registry",
              Set.of(
                  "manager.access",
                  "manager.control.agents",
                  "manager.control.operation",
                  "manager.control.planner",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.events",
                  "manager.workload.deploy",
                  "manager.workload.image",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.secret",
              Set.of(
                  "manager.access",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.secret",
                  "manager.workload.check",
                  "manager.workload.image",
                  "manager.workload.ownership",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.source",
              Set.of(
                  "manager.access",
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.workload.deploy",
                  "manager.workload.ownership",
                  "manager.workload.stack")),
          Map.entry(
              "manager.workload.stack",
              Set.of(
                  "manager.control.reconciler",
                  "manager.control.request",
                  "manager.control.state",
                  "manager.store",
                  "manager.store.secret")),
          Map.entry("lab.bench", Set.of("lab.cluster", "lab.real", "lab.sim.world")),
          Map.entry("lab.cluster", Set.of("lab.image", "lab.real")),
          Map.entry(
              "lab.drill",
              Set.of(
                  "lab.cluster",
                  "lab.drill.bootstrap",
                  "lab.drill.harness",
                  "lab.drill.health",
                  "lab.drill.load",
                  "lab.drill.node",
                  "lab.drill.storage",
                  "lab.real")),
          Map.entry("lab.security", Set.of("lab.cluster", "lab.real")),
          Map.entry("lab.image", Set.of("lab.real")),
          Map.entry("lab.real", Set.of()),
          Map.entry("lab.shard", Set.of("lab.real")),
          Map.entry("lab.sim", Set.of("lab.sim.oracle", "lab.sim.world")),
          Map.entry("lab.sim.world", Set.of()),
          Map.entry("lab.commands", Set.of("lab.cluster", "lab.image", "lab.real")),
          Map.entry("lab.drill.bootstrap", Set.of("lab.cluster", "lab.drill.harness", "lab.real")),
          Map.entry("lab.drill.harness", Set.of("lab.cluster", "lab.real")),
          Map.entry(
              "lab.drill.health",
              Set.of("lab.cluster", "lab.drill.harness", "lab.drill.storage", "lab.real")),
          Map.entry(
              "lab.drill.load",
              Set.of(
                  "lab.cluster",
                  "lab.drill.harness",
                  "lab.drill.node",
                  "lab.drill.storage",
                  "lab.real")),
          Map.entry(
              "lab.drill.node",
              Set.of("lab.cluster", "lab.drill.harness", "lab.real", "lab.security")),
          Map.entry(
              "lab.drill.storage",
              Set.of("lab.cluster", "lab.drill.harness", "lab.image", "lab.real")),
          Map.entry("lab.sim.oracle", Set.of("lab.sim.world")));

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
