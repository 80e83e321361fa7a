package org.personalcontainers.lab.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.conditions.ArchPredicates.are;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The architecture rules for the packages under a root: either the product, or the test fixtures
 * that break every rule.
 *
 * @param raftPackages the packages of the Raft library, which only one package can use
 * @param jgroupsPackages the packages of JGroups, which only one package can use
 */
record ArchitectureRules(String root, String raftPackages, String jgroupsPackages) {
  static final ArchitectureRules PRODUCT =
      new ArchitectureRules("org.personalcontainers", "io.atomix..", "org.jgroups..");

  /** The layers of core. Each can depend only on those before it. */
  private static final List<String> CORE_LAYERS =
      List.of(
          "value",
          "spec",
          "image",
          "compose",
          "cert",
          "volume",
          "operation",
          "status",
          "ledger",
          "step",
          "node",
          "json",
          "plan",
          "health");

  /** These packages can depend on all layers, but not on each other. */
  private static final List<String> CORE_TOP_PACKAGES =
      List.of("acme", "api", "check", "port", "process");

  private static final Pattern VAGUE_NAME =
      Pattern.compile(
          ".*?(?<![A-Z])(Impl|Utils?|Helpers?|Base|Abstract|Common)(?![a-z]).*|common|util|helper");

  private static final List<String> CLOCKS = List.of("currentTimeMillis", "nanoTime");

  Map<String, ArchRule> rules() {
    Map<String, ArchRule> rules = new LinkedHashMap<>();
    addModules(rules);
    addCore(rules);
    rules.put("lab.real and lab.sim are independent", independent("lab.real", "lab.sim"));
    rules.put(
        "only one package uses the Raft library", confined(raftPackages, "manager.store.atomix"));
    rules.put(
        "only one package uses JGroups", confined(jgroupsPackages, "manager.cluster.peer.jgroups"));
    rules.put(
        "packages have only their declared dependencies", new PackageDependencies(root).rule());
    rules.put("no package cycles", noCycles());
    rules.put("planners use no clock and no randomness", pure());
    rules.put("no vague names", noVagueNames());
    return rules;
  }

  ArchRule rule(String name) {
    return Optional.ofNullable(rules().get(name)).orElseThrow();
  }

  private void addModules(Map<String, ArchRule> rules) {
    rules.put(
        "core imports no other module",
        noDependency("core", "transport", "gluster", "acme", "agent", "manager", "cli", "lab"));
    rules.put(
        "transport imports only core",
        noDependency("transport", "gluster", "acme", "agent", "manager", "cli", "lab"));
    rules.put(
        "acme imports only core",
        noDependency("acme", "transport", "gluster", "agent", "manager", "cli", "lab"));
    rules.put(
        "gluster imports only core",
        noDependency("gluster", "transport", "acme", "agent", "manager", "cli", "lab"));
    rules.put(
        "agent imports only core, transport and gluster",
        noDependency("agent", "acme", "manager", "cli", "lab"));
    rules.put(
        "manager imports only core, transport and gluster",
        noDependency("manager", "acme", "agent", "cli", "lab"));
    rules.put("manager imports only gluster.plan from gluster", onlyGlusterPlan());
    rules.put(
        "cli imports only core and transport",
        noDependency("cli", "gluster", "acme", "agent", "manager", "lab"));
    rules.put("manager does not import core.port", noDependency("manager", "core.port"));
    rules.put("cli does not import core.port", noDependency("cli", "core.port"));
    rules.put("transport does not import core.port", noDependency("transport", "core.port"));
    rules.put("acme does not import core.port", noDependency("acme", "core.port"));
  }

  private void addCore(Map<String, ArchRule> rules) {
    for (int i = 0; i < CORE_LAYERS.size() - 1; i++) {
      rules.put(
          "core." + CORE_LAYERS.get(i) + " imports no higher layer",
          noUpwardDependency(CORE_LAYERS.get(i), CORE_LAYERS.subList(i + 1, CORE_LAYERS.size())));
    }
    for (String top : CORE_TOP_PACKAGES) {
      rules.put("no layer of core imports core." + top, noUpwardDependency(CORE_LAYERS, top));
      rules.put(
          "core." + top + " imports no other top package",
          noUpwardDependency(
              top, CORE_TOP_PACKAGES.stream().filter(other -> !other.equals(top)).toList()));
    }
  }

  private ArchRule noUpwardDependency(String from, List<String> higher) {
    return noDependency(
        "core." + from, higher.stream().map(to -> "core." + to).toArray(String[]::new));
  }

  private ArchRule noUpwardDependency(List<String> from, String to) {
    return noClasses()
        .that()
        .resideInAnyPackage(
            from.stream().map(layer -> tree("core." + layer)).toArray(String[]::new))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(tree("core." + to))
        .allowEmptyShould(true);
  }

  private String tree(String name) {
    return root + "." + name + "..";
  }

  private ArchRule noDependency(String from, String... to) {
    String[] trees = List.of(to).stream().map(this::tree).toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage(tree(from))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(trees)
        .allowEmptyShould(true);
  }

  private ArchRule onlyGlusterPlan() {
    DescribedPredicate<JavaClass> otherThanPlans =
        resideInAPackage(tree("gluster"))
            .and(DescribedPredicate.not(resideInAPackage(tree("gluster.plan"))));
    return noClasses()
        .that()
        .resideInAPackage(tree("manager"))
        .should()
        .dependOnClassesThat(otherThanPlans)
        .allowEmptyShould(true);
  }

  private ArchRule independent(String one, String other) {
    return slices()
        .matching(root + ".lab.(*)..")
        .that(
            DescribedPredicate.describe(
                "are " + one + " or " + other,
                slice -> List.of(one, other).contains("lab." + slice.getNamePart(1))))
        .should()
        .notDependOnEachOther()
        .allowEmptyShould(true);
  }

  private ArchRule confined(String library, String allowedPackage) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .and()
        .resideOutsideOfPackages(tree(allowedPackage), library)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library)
        .allowEmptyShould(true);
  }

  private ArchRule noCycles() {
    return slices().matching(root + ".(**)").should().beFreeOfCycles();
  }

  private ArchRule pure() {
    return noClasses()
        .that(
            are(
                resideInAnyPackage(
                    tree("core"), tree("gluster.plan"), tree("manager.control.planner"))))
        .and()
        .resideOutsideOfPackage(tree("core.process"))
        .should()
        .callCodeUnitWhere(
            DescribedPredicate.describe(
                "reads a clock or a random source", ArchitectureRules::isImpure))
        .allowEmptyShould(true);
  }

  private static boolean isImpure(JavaCall<?> call) {
    JavaClass owner = call.getTargetOwner();
    String name = call.getName();
    return owner.isAssignableTo(RandomGenerator.class)
        || (owner.isEquivalentTo(Math.class) && name.equals("random"))
        || (owner.isEquivalentTo(UUID.class) && name.equals("randomUUID"))
        || (owner.isEquivalentTo(System.class) && CLOCKS.contains(name))
        || owner.isAssignableTo(Clock.class)
        || (owner.getPackageName().equals(Instant.class.getPackageName()) && name.equals("now"));
  }

  private ArchRule noVagueNames() {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .should(be(DescribedPredicate.describe("named vaguely", ArchitectureRules::hasVagueName)))
        .allowEmptyShould(true);
  }

  /** Checks the class name and each part of the package name. */
  private static boolean hasVagueName(JavaClass type) {
    return VAGUE_NAME.matcher(type.getSimpleName()).matches()
        || List.of(type.getPackageName().split("\\.", -1)).stream()
            .anyMatch(part -> VAGUE_NAME.matcher(part).matches());
  }
}
