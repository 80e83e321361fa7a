package org.personalcontainers.lab.real;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class its own lab, which is created before the first test and removed after the
 * last. Tests receive it as a {@link RealLab} parameter. If the lab cannot be created, the class
 * fails instead of being skipped.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("e2e")
@ExtendWith(RealNodesExtension.class)
public @interface RealNodes {
  /**
   * The number of nodes, named pi1, pi2 and so on. Use 0 if the test needs only {@link
   * ServiceContainers}.
   */
  int value() default 3;

  /** The names of additional machines on the same network, without the project's packages. */
  String[] plainHosts() default {};

  /** The names of the nodes that are virtual machines. */
  String[] vms() default {};

  /** The memory of each virtual machine. */
  String memory() default VmSettings.DEFAULT_MEMORY;

  /** The CPU architecture of the virtual machines, if it is not that of the host. */
  String architecture() default "";
}
