package org.personalcontainers.agent.executor;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.MountStatus;

/** Executes stack steps. A step identifies the compose file in its payload by content hash. */
record StackStepExecutor(DockerDaemon docker, HostSystem host, StepPayload payload) {
  StepResult deploy(SwarmStep.DeployStack step) {
    return SwarmStepExecutor.withSwarm(
        docker,
        step.swarm(),
        swarm ->
            payload
                .stack()
                .map(stack -> deploy(step, stack, swarm))
                .orElseGet(() ->
                    StepResults.retry(
                        "the step request did not include the stack's compose file")));
  }

  private StepResult deploy(SwarmStep.DeployStack step, RenderedStack stack, SwarmStatus swarm) {
    if (!stack.content().equals(step.content())) {
      return StepResults.stale(
          "the compose file in the step request does not match the step's content hash");
    }
    SortedSet<HostPath> bindPaths = BindMountPaths.of(stack);
    DaemonResult created =
        bindPaths.isEmpty() ? new DaemonResult.Done() : host.createDirectories(bindPaths);
    return created instanceof DaemonResult.Done
        ? StepResults.ifKnown(
            pinToLocalData(step.stack(), withDigests(stack)),
            placed ->
                StepResults.from(
                    docker.deploy(step.stack(), placed, payload.registries(), step.deferred()),
                    remedy(step.stack(), stack, swarm)))
        : StepResults.from(created);
  }

  /** Uses the digests that the plan was made for, and that the nodes have pulled. */
  private RenderedStack withDigests(RenderedStack stack) {
    StackImages images = payload.images().orElse(StackImages.NONE);
    return ComposeYaml.parse(stack)
        .filter(_ -> images.byImage().values().stream().anyMatch(it -> it.digest().isPresent()))
        .map(file -> {
          SortedMap<ServiceName, String> pinned = new RenderedServices(file).images();
          pinned.replaceAll((_, image) -> images.pinned(image));
          return stack.withCompose(ComposeYaml.withImages(file, pinned));
        })
        .orElse(stack);
  }

  /**
   * Pins services that use a node-local (unreplicated) volume to the node that has their data. On
   * another node they would start with an empty directory and still count as healthy.
   */
  private Fact<RenderedStack> pinToLocalData(StackName name, RenderedStack stack) {
    return BindMountPaths.of(stack).isEmpty()
        ? Fact.known(stack)
        : host.mounts()
            .map(mounts -> BindMountPaths.servicesUsing(localMountPoints(mounts), stack))
            .flatMap(services ->
                services.isEmpty()
                    ? Fact.known(stack)
                    : docker.pinToLocalData(name, stack, services));
  }

  private static Set<HostPath> localMountPoints(SortedMap<HostPath, MountStatus> mounts) {
    return mounts.entrySet().stream()
        .filter(mount -> mount.getValue().source() instanceof MountStatus.Source.Directory)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static String remedy(StackName name, RenderedStack stack, SwarmStatus swarm) {
    String redeploy = "fix the compose file and run: pcctl stack deploy FILE --name " + name;
    return runsOtherRevision(name, stack, swarm)
        ? redeploy + "; to roll back instead, run: pcctl stack rollback " + name
        : redeploy;
  }

  /** Returns whether a service of the stack was deployed from a different compose file. */
  private static boolean runsOtherRevision(StackName name, RenderedStack stack, SwarmStatus swarm) {
    return swarm.stacks().ifKnown().stream()
        .flatMap(stacks -> Optional.ofNullable(stacks.get(name)).stream())
        .flatMap(existing -> existing.services().values().stream())
        .flatMap(service -> service.content().stream())
        .anyMatch(content -> !stack.compose().contains(content.value()));
  }

  StepResult replaceTasks(SwarmStep.ReplaceTasks step) {
    return SwarmStepExecutor.withSwarm(
        docker,
        step.swarm(),
        _ ->
            StepResults.from(
                docker.replaceTasks(step.stack(), step.service(), step.version(), step.spreads())));
  }

  StepResult unpin(SwarmStep.UnpinService step) {
    return SwarmStepExecutor.withSwarm(
        docker, step.swarm(), _ -> StepResults.from(docker.unpin(step.stack(), step.service())));
  }

  StepResult remove(SwarmStep.RemoveStack step) {
    return SwarmStepExecutor.withSwarm(
        docker,
        step.swarm(),
        swarm -> StepResults.ifKnown(swarm.stacks(), stacks -> remove(step.stack(), stacks)));
  }

  private StepResult remove(StackName stack, SortedMap<StackName, StackStatus> stacks) {
    return stacks.containsKey(stack) ? StepResults.from(docker.remove(stack)) : StepResults.done();
  }

  /**
   * Finds the host paths that a stack's services bind-mount. Unlike docker run, swarm does not
   * create them.
   */
  private static final class BindMountPaths {
    private BindMountPaths() {}

    static SortedSet<HostPath> of(RenderedStack stack) {
      return ComposeYaml.services(stack)
          .flatMap(BindMountPaths::paths)
          .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the services that bind-mount a path within one of the mount points. */
    static SortedSet<ServiceName> servicesUsing(Set<HostPath> mountPoints, RenderedStack stack) {
      return ComposeYaml.services(stack)
          .filter(service ->
              paths(service).anyMatch(path -> mountPoints.stream().anyMatch(path::isWithin)))
          .map(ComposeService::name)
          .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<HostPath> paths(ComposeService service) {
      return service.resources().mounts().stream().flatMap(mount -> path(mount).stream());
    }

    /** Skips sources with a template, which swarm expands for each task. */
    private static Optional<HostPath> path(ServiceMount mount) {
      return mount instanceof ServiceMount.HostBind(var source, var _, _) && !source.contains("{{")
          ? VolumeMount.hostPath(source)
          : Optional.empty();
    }
  }
}
