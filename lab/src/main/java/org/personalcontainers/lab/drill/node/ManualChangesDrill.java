package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;

/** Changes managed resources manually. The cluster must revert each change quickly. */
public final class ManualChangesDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration EVENT_TIMEOUT = Duration.ofSeconds(10);
  private static final double TARGET_SECONDS = 15;

  /**
   * A command to run on pi1, a check on pi1 that succeeds once it is reverted, and the text of the
   * expected event.
   */
  private record Change(
      String description, String command, String revertedCheck, String eventText) {}

  private static final List<Change> CHANGES =
      List.of(
          new Change(
              "label removed",
              "docker node update --label-rm rack pi2",
              "docker node inspect pi2 --format '{{.Spec.Labels.rack}}' | grep -qx top",
              "set labels of pi2 to rack=top"),
          new Change(
              "macvlan network deleted",
              "docker network rm lan",
              "docker network inspect lan --format '{{.Driver}}' | grep -qx macvlan",
              "create network lan"),
          new Change(
              "overlay network deleted",
              "docker network rm proxy_traefik",
              "docker network inspect proxy_traefik --format '{{.Driver}}' | grep -qx overlay",
              "create network proxy_traefik"),
          new Change(
              "volume stopped",
              "gluster --mode=script volume stop docker force",
              "timeout 5 stat -t /opt/docker/config && gluster volume info docker | grep -qx"
                  + " 'Status: Started'",
              "start volume docker"),
          new Change(
              "volume unmounted",
              "umount -l /opt/docker",
              "findmnt -n -t fuse.glusterfs /opt/docker && timeout 5 stat -t /opt/docker/config",
              "mount volume docker at /opt/docker"),
          new Change(
              "hosts file edited",
              "sed 's/\\tpi2$/\\tpi2-old/' /etc/hosts > /tmp/hosts && cat /tmp/hosts > /etc/hosts",
              "grep -qP '\\tpi2$' /etc/hosts",
              "to /etc/hosts"),
          new Change(
              "firewall table deleted",
              "nft delete table inet personal_containers",
              "nft list table inet personal_containers",
              "restrict cluster ports"),
          new Change(
              "manager demoted",
              // Docker prints this once the role is worker, after which only a promotion reverts
              // the change.
              "docker node demote pi3 | grep demoted",
              "docker node inspect pi3 --format"
                  + " '{{.Spec.Role}} {{with .ManagerStatus}}{{.Reachability}}{{end}}'"
                  + " | grep -qx 'manager reachable'",
              "promote pi3 to manager"),
          new Change(
              "node drained",
              "docker node update --availability drain pi3",
              "docker node inspect pi3 --format '{{.Spec.Availability}}' | grep -qx active",
              "set availability of pi3 to active"));

  @Override
  public String name() {
    return "manual-changes";
  }

  @Override
  public String description() {
    return "change networks, volume, mount, hosts, firewall and roles manually; all must be"
        + " reverted";
  }

  @Override
  public void run(DrillContext context) {
    context.addLanNetwork();
    context.node("pi1").output("pcctl", "node", "label", "pi2", "rack=top", "--yes");
    context.awaitHealthy(System.nanoTime(), "label and macvlan network added");
    List<String> late =
        CHANGES.stream()
            .filter(change -> isRevertedLate(context, change))
            .map(Change::description)
            .toList();
    context.check(
        late.isEmpty(), "not reverted within " + TARGET_SECONDS + " s: " + String.join(", ", late));
    context.awaitHealthy(System.nanoTime(), "after all changes");
  }

  private static boolean isRevertedLate(DrillContext context, Change change) {
    long lastEvent = context.events(0).last();
    long startNanos = System.nanoTime();
    context.node("pi1").shell(change.command());
    context.await(
        TIMEOUT,
        "the change to be reverted: " + change.description(),
        () -> context.node("pi1").run("sh", "-c", change.revertedCheck()).ok());
    double seconds = DrillContext.secondsSince(startNanos);
    context.await(
        EVENT_TIMEOUT,
        "an event that contains \"" + change.eventText() + "\"",
        () -> hasEvent(context, change, lastEvent));
    context.log(
        String.format(
            Locale.ROOT, "%s: reverted after %.1f s and reported", change.description(), seconds));
    return seconds > TARGET_SECONDS;
  }

  private static boolean hasEvent(DrillContext context, Change change, long after) {
    return context.events(after).all().stream()
        .anyMatch(event -> event.message().contains(change.eventText()));
  }
}
