package org.personalcontainers.manager.workload.check;

import java.util.List;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.SecretReferences;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * Refuses a rendered stack that would use a moved volume at its former place, or another stack's.
 */
public record VolumeLocationCheck(ClusterState state, StackRepository repository, StackName name) {
  public SecretReferences.Resolved validate(SecretReferences.Resolved resolved) {
    List<VolumePins.Entry> moved =
        new VolumePins(repository.documents()).contradictedBy(name, resolved.stack(), false);
    if (!moved.isEmpty()) {
      throw ApiException.conflict(
          "volume %s has become a %s volume since this revision was deployed"
              .formatted(moved.getFirst().volume(), moved.getFirst().kind().keyword()),
          "to deploy the file again, run: pcctl stack deploy FILE --name " + name);
    }
    checkUnclaimed(NamedVolumes.blockGroups(resolved.stack(), name));
    return resolved;
  }

  public void checkUnclaimed(List<BlockVolumeGroup> groups) {
    groups.forEach(group -> group.volumes().forEach(this::checkUnclaimed));
  }

  private void checkUnclaimed(BlockVolumeName volume) {
    for (var entry : state.stacks().entrySet()) {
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
