package org.personalcontainers.lab.real;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.personalcontainers.core.value.NodeName;

/** Creates the lab for a {@link RealNodes} class. JUnit's store closes it. */
final class RealNodesExtension implements BeforeAllCallback, ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(RealNodesExtension.class);
  private static final AtomicInteger COUNT = new AtomicInteger();

  @Override
  public void beforeAll(ExtensionContext context) {
    if (runningLab().isPresent()) {
      return;
    }
    RealNodes settings = context.getRequiredTestClass().getAnnotation(RealNodes.class);
    if (sharedLab().isPresent()) {
      sharedLab().orElseThrow().up(layout(settings));
      return;
    }
    RealLab lab = RealLab.of(LabHome.fromEnvironment(), uniqueName(), System.out::println);
    lab.bindToCurrentProcess();
    context.getStore(NAMESPACE).put(RealLab.class, lab);
    if (settings.value() == 0 && settings.plainHosts().length == 0) {
      lab.upWithoutNodes();
    } else {
      lab.up(layout(settings));
    }
  }

  private static LabLayout layout(RealNodes settings) {
    VmSettings vm =
        new VmSettings(
            settings.architecture().isEmpty()
                ? CpuArchitecture.ofHost()
                : CpuArchitecture.parse(settings.architecture()),
            settings.memory());
    return new LabLayout(
        settings.value(),
        Arrays.stream(settings.plainHosts()).map(NodeName::new).toList(),
        Arrays.stream(settings.vms()).collect(Collectors.toMap(NodeName::new, _ -> vm)));
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == RealLab.class;
  }

  @Override
  public RealLab resolveParameter(ParameterContext parameter, ExtensionContext context) {
    RealLab own = context.getStore(NAMESPACE).get(RealLab.class, RealLab.class);
    return runningLab()
        .or(RealNodesExtension::sharedLab)
        .orElseGet(() -> Objects.requireNonNull(own, "the lab of this class"));
  }

  /** Returns the lab that -Dlab=NAME selects. It is neither created nor removed. */
  private static Optional<RealLab> runningLab() {
    return labOf("lab");
  }

  /** Returns the lab that the shard's runner owns. It can have the cluster of an earlier class. */
  private static Optional<RealLab> sharedLab() {
    return labOf("lab.shared");
  }

  private static Optional<RealLab> labOf(String property) {
    return Optional.ofNullable(System.getProperty(property))
        .map(name -> RealLab.of(LabHome.fromEnvironment(), new LabName(name), System.out::println));
  }

  static LabName uniqueName() {
    return new LabName("test-" + ProcessHandle.current().pid() + "-" + COUNT.incrementAndGet());
  }
}
