package org.personalcontainers.manager.monitoring.health.workload;

import java.util.Optional;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports services that cannot run, because no node has their devices or a cable to their LAN. */
public final class HostAccessHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    DeviceAndLanPlacement placement = new DeviceAndLanPlacement(input.cluster());
    for (StackName stack : input.cluster().stacks().keySet()) {
      placement
          .desired(stack)
          .forEach((service, access) -> {
            Optional<ServiceStatus> observed =
                input.cluster().observedStack(stack).map(it -> it.services().get(service));
            boolean isScaledToZero =
                observed.flatMap(ServiceStatus::replicas).equals(Optional.of(0));
            if (isScaledToZero || !placement.isMissing(access, observed)) {
              return;
            }
            boolean lacksDevice =
                !access.devices().isEmpty()
                    && placement.isMissing(
                        new HostAccess(access.devices(), Optional.empty()), observed);
            findings.warning(
                lacksDevice ? FindingCode.DEVICE_MISSING : FindingCode.LAN_UNAVAILABLE,
                EventSubject.Kind.SERVICE.named(stack + "_" + service),
                "Service %s_%s is down: %s."
                    .formatted(stack, service, placement.describeMissing(access)),
                lacksDevice
                    ? "Plug the device into a node that can run the service, or correct its path in the stack. To list the devices, run: pcctl node show NODE"
                    : "Connect a node to that LAN with a cable, or change the address in the stack. Wi-Fi does not work.",
                EventSubject.Kind.STACK.named(stack));
          });
    }
  }
}
