package org.personalcontainers.lab.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.EvaluationResult;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the architecture rules hold in every module and that each rule can fail. */
class ArchitectureTest {
  private static final String BROKEN_ROOT = "org.personalcontainers.lab.architecture.broken";
  private static final ArchitectureRules BROKEN_RULES =
      new ArchitectureRules(BROKEN_ROOT, BROKEN_ROOT + ".atomix..", BROKEN_ROOT + ".jgroups..");

  /** Excludes the code that JMH generates and the fixtures that break the rules. */
  private static final ImportOption PRODUCT_CLASSES =
      location ->
          !location.contains("jmh_generated") && !location.contains("/architecture/broken/");

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(PRODUCT_CLASSES)
          .importPackages(ArchitectureRules.PRODUCT.root());

  private static final JavaClasses BROKEN = new ClassFileImporter().importPackages(BROKEN_ROOT);

  static Stream<String> names() {
    return ArchitectureRules.PRODUCT.rules().keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("names")
  void ruleHolds(String rule) {
    EvaluationResult result = ArchitectureRules.PRODUCT.rule(rule).evaluate(CLASSES);
    assertEquals("", String.join("\n", result.getFailureReport().getDetails()));
  }

  @ParameterizedTest
  @MethodSource("names")
  void ruleCanFail(String rule) {
    assertTrue(BROKEN_RULES.rule(rule).evaluate(BROKEN).hasViolation(), rule);
  }

  @Test
  void onlyTheAuthorizerMarksRevisionsAsAuthorized() {
    assertEquals(
        Set.of("StackAuthorizer"),
        CLASSES
            .get(ArchitectureRules.PRODUCT.root() + ".manager.workload.stack.AuthorizedRevision")
            .getConstructors()
            .stream()
            .flatMap(constructor -> constructor.getAccessesToSelf().stream())
            .map(access -> access.getOriginOwner().getSimpleName())
            .collect(Collectors.toSet()));
  }

  @Test
  void coversEveryModule() {
    Set<String> modules =
        CLASSES.stream()
            .map(type -> type.getPackageName() + ".")
            .map(name -> name.substring(ArchitectureRules.PRODUCT.root().length() + 1))
            .map(name -> name.substring(0, name.indexOf('.')))
            .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(
        Set.of("acme", "agent", "cli", "core", "gluster", "lab", "transport", "manager"), modules);
  }

  /** A new package in one of these modules must declare its allowed dependencies. */
  @Test
  void coversEveryPackage() {
    PackageDependencies packages = new PackageDependencies(ArchitectureRules.PRODUCT.root());
    Set<String> modules =
        PackageDependencies.ALLOWED.keySet().stream()
            .map(PackageDependencies::module)
            .collect(Collectors.toSet());
    Set<String> actual =
        CLASSES.stream()
            .map(packages::relativePackage)
            .filter(
                name -> name.contains(".") && modules.contains(PackageDependencies.module(name)))
            .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(new TreeSet<>(PackageDependencies.ALLOWED.keySet()), actual);
  }

  @Test
  void detectsEveryClockAndRandomSource() {
    String actual =
        String.join(
            "\n",
            BROKEN_RULES
                .rule("planners use no clock and no randomness")
                .evaluate(BROKEN)
                .getFailureReport()
                .getDetails());
    for (String call :
        List.of(
            "java.util.Random.<init>",
            "java.lang.System.currentTimeMillis",
            "java.lang.System.nanoTime",
            "java.time.Instant.now",
            "java.util.UUID.randomUUID",
            "java.lang.Math.random",
            "java.security.SecureRandom.<init>",
            "java.util.concurrent.ThreadLocalRandom.nextInt")) {
      assertTrue(actual.contains(call), call + " not found in\n" + actual);
    }
  }

  @Test
  void detectsEveryVagueName() {
    Set<String> vague =
        BROKEN.stream()
            .filter(type -> type.getPackageName().contains(".hollow"))
            .map(JavaClass::getSimpleName)
            .collect(Collectors.toSet());
    String actual =
        BROKEN_RULES.rule("no vague names").evaluate(BROKEN).getFailureReport().toString();
    assertEquals(8, vague.size());
    vague.forEach(
        name -> assertEquals(!name.equals("Database"), actual.contains("." + name + ">"), name));
  }
}
