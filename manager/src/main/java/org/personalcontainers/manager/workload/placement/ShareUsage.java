package org.personalcontainers.manager.workload.placement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Checks how stacks and backups use the NAS shares of a spec. */
public record ShareUsage(ClusterSpec spec) {

  /** Refuses an unknown share and a database on a share, and returns the warnings for the plan. */
  List<String> validate(ComposeFile file, StackName stack) {
    SortedSet<String> warnings = new TreeSet<>();
    for (ComposeService service : file.services().values()) {
      for (ShareName share : service.shares()) {
        if (!spec.sharesOrNone().containsKey(share)) {
          throw ApiException.unprocessable(
              "service %s mounts %s, but share \"%s\" does not exist"
                  .formatted(service.name(), share.path(), share),
              "to add it, run: pcctl share add " + share + " URL");
        }
        warnings.add(
            "share %s is neither replicated nor backed up by the cluster, and its services stop while the NAS is unavailable"
                .formatted(share));
      }
    }
    for (VolumeMount mount : VolumeMount.all(file, stack)) {
      if (mount.directory().equals(Optional.of(ShareName.ROOT))) {
        throw ApiException.unprocessable(
            "service %s mounts %s, in which a container cannot open the shares"
                .formatted(mount.service().name(), ShareName.ROOT),
            "mount each share by its own path, such as " + ShareName.ROOT + "/media");
      }
      if (mount.mount().share().isPresent() && mount.database().isPresent()) {
        throw ApiException.unprocessable(
            "service %s: %s would store its data on share %s, where a database can be corrupted"
                .formatted(
                    mount.service().name(), mount.database().get(), mount.mount().share().get()),
            "use a named volume, such as %s-data:%s"
                .formatted(mount.service().name(), mount.mount().target()));
      }
    }
    return List.copyOf(warnings);
  }

  /** Refuses the spec if it removes a share that is in use. */
  public void checkRemovals(ApiContext context) {
    for (ShareName share : context.state().spec().sharesOrNone().keySet()) {
      if (spec.sharesOrNone().containsKey(share)) {
        continue;
      }
      List<StackName> stacks = stacksUsing(context, share);
      if (!stacks.isEmpty()) {
        throw ApiException.conflict(
            "share \"%s\" is in use by these stacks: %s"
                .formatted(share, NameListFormatter.format(stacks)),
            "redeploy those stacks without the share, or remove them");
      }
      if (hasBackups(share)) {
        throw ApiException.conflict(
            "share \"" + share + "\" has the backup repository",
            "first choose another one: pcctl backup init REPOSITORY");
      }
    }
  }

  public boolean hasBackups(ShareName share) {
    return spec.backup()
        .flatMap(backup -> ShareName.containing(backup.repository().value()))
        .equals(Optional.of(share));
  }

  /** Includes stopped stacks. */
  public static List<StackName> stacksUsing(ApiContext context, ShareName share) {
    StackRepository repository = StackRepository.of(context);
    return context.state().stacks().entrySet().stream()
        .filter(stack ->
            StackStateLookup.content(stack.getValue())
                .flatMap(content -> repository.current(stack.getKey(), content))
                .filter(revision -> revision.stack().compose().contains(share.constraint()))
                .isPresent())
        .map(Map.Entry::getKey)
        .toList();
  }
}
