package org.personalcontainers.manager.workload.check;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.manager.workload.stack.VolumePins;

/** Keeps a stack on the volumes that have its data, and off those of other stacks. */
public final class VolumeLocationCheck implements DeploymentCheck {
  @Override
  public List<String> checkRevision(DeploymentInput input) {
    validate(input.stacks(), input.repository(), input.name(), input.resolved().stack());
    return List.of();
  }

  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    Optional<StackRevision> running =
        new StackStateLookup(file.context(), input.name()).effectiveRevision();
    return leftVolumes(running, input.revision()).stream()
        .map(source ->
            "the stack no longer uses the volume with the data of %s; to keep it, deploy with --storage %1$s"
                .formatted(source))
        .toList();
  }

  /** Returns the sources that the next revision would no longer keep on the cluster's storage. */
  public static SortedSet<String> leftVolumes(Optional<StackRevision> running, StackRevision next) {
    SortedSet<String> left = new TreeSet<>();
    running.ifPresent(current -> left.addAll(StorageChoices.of(current.values()).relocated()));
    left.removeAll(StorageChoices.of(next.values()).relocated());
    return left;
  }

  /** Refuses a stack that would use a moved volume at its former place, or another stack's. */
  public static void validate(
      SortedMap<StackName, DesiredStack> stacks,
      StackRepository repository,
      StackName name,
      RenderedStack stack) {
    List<VolumePins.Entry> moved =
        new VolumePins(repository.documents()).contradictedBy(name, stack, false);
    if (!moved.isEmpty()) {
      throw ApiException.conflict(
          "volume %s has become a %s volume since this revision was deployed"
              .formatted(moved.getFirst().volume(), moved.getFirst().kind().keyword()),
          "to deploy the file again, run: pcctl stack deploy FILE --name " + name);
    }
    checkUnclaimed(stacks, name, NamedVolumes.blockGroups(stack, name));
  }

  /** Refuses block volumes that another running stack uses. */
  public static void checkUnclaimed(
      SortedMap<StackName, DesiredStack> stacks, StackName name, List<BlockVolumeGroup> groups) {
    groups.stream()
        .flatMap(group -> group.volumes().stream())
        .forEach(volume -> checkUnclaimed(stacks, name, volume));
  }

  private static void checkUnclaimed(
      SortedMap<StackName, DesiredStack> stacks, StackName name, BlockVolumeName volume) {
    for (var entry : stacks.entrySet()) {
      var other = entry.getKey();
      var desired = entry.getValue();
      if (!other.equals(name)
          && desired instanceof DesiredStack.Running run
          && run.blockVolumeGroups().stream().anyMatch(group -> group.volumes().contains(volume))) {
        throw ApiException.conflict(
            "stack \"%s\" uses block volume %s, and only one stack can use it at a time"
                .formatted(other, volume),
            "choose another volume name, put the services into one stack, or make the volume local with: pcctl volume move "
                + volume
                + " --to local");
      }
    }
  }
}
