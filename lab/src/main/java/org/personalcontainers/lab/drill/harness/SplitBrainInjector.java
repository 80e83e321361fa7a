package org.personalcontainers.lab.drill.harness;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealNode;

/** Client quorum prevents a split-brain, so this writes what Gluster would leave in the bricks. */
public final class SplitBrainInjector {
  /**
   * Changes to the local brick of the volume "docker". {@code diverge FILE COUNTERS} marks the
   * other copies as outdated, and {@code new_gfid FILE} makes it a different file with the same
   * name. {@code register FILE SEED} gives a GFID to a new file. A directory needs that, because
   * the brick process would remember its old GFID.
   */
  private static final String FUNCTIONS =
      """
      set -e
      bricks=/var/lib/glusterd/vols/docker/bricks
      own=$(sed -n 's/^brick-id=//p' $bricks/$(hostname):*)
      brick=$(sed -n 's/^path=//p' $bricks/$(hostname):*)
      cd $brick
      DATA=000000010000000000000000 METADATA=000000000000000100000000 ENTRY=000000000000000000000001
      gfid() {
        getfattr -e hex -n trusted.gfid "$1" |
          sed -nE 's/^trusted.gfid=0x(.{8})(.{4})(.{4})(.{4})(.{12})/\\1-\\2-\\3-\\4-\\5/p'
      }
      handle() { echo $brick/.glusterfs/$(echo $1 | cut -c1-2)/$(echo $1 | cut -c3-4)/$1; }
      diverge() {
        for client in $(sed -n 's/^brick-id=//p' $bricks/*); do
          [ $client = $own ] || setfattr -n trusted.afr.$client -v 0x$2 "$1"
        done
        gfid "$1" >> /run/drill-diverged
        if [ $2 = $ENTRY ]; then
          changes=$brick/.glusterfs/indices/entry-changes/$(gfid "$1")
          mkdir -p $changes
          for entry in "$1"/*; do touch "$changes/${entry##*/}"; done
        fi
      }
      new_gfid() {
        old=$(gfid "$1") new=$(cat /proc/sys/kernel/random/uuid)
        setfattr -n trusted.gfid -v 0x$(echo $new | tr -d -) "$1"
        mkdir -p $(dirname $(handle $new))
        mv $(handle $old) $(handle $new)
      }
      register() {
        id=$(echo "$(gfid $(dirname $1)) $1 $2" | md5sum | cut -c1-32)
        setfattr -n trusted.gfid -v 0x$id $1
        link=$(handle $(gfid $1)) parent=$(handle $(gfid $(dirname $1)))
        mkdir -p $(dirname $link)
        if [ -d $1 ]; then ln -s ../../${parent#*/.glusterfs/}/${1##*/} $link; else ln $1 $link; fi
      }
      """;

  private SplitBrainInjector() {}

  public static boolean hasContentOnBrick(RealNode node, String file) {
    return node.run("sh", "-c", FUNCTIONS + "test -s ." + file).ok();
  }

  /**
   * The files enter the heal index last, so that Gluster does not heal them half-way. A heal that
   * is still running would subtract its counters from the injected ones, so this waits for it
   * first.
   */
  public static void inject(List<RealNode> brickNodes, String script) {
    Await.until(
        Duration.ofMinutes(3),
        "empty heal indexes",
        () -> brickNodes.stream().allMatch(SplitBrainInjector::hasEmptyHealIndex));
    brickNodes.forEach(node -> node.shell(FUNCTIONS + script));
    brickNodes.forEach(node ->
        node.shell(
            FUNCTIONS
                + "cd .glusterfs/indices/xattrop; touch $(cat /run/drill-diverged); rm /run/drill-diverged"));
    RealNode first = brickNodes.getFirst();
    Await.until(
        Duration.ofMinutes(1),
        "Gluster to list the injected split-brain",
        () ->
            first
                .run("gluster", "volume", "heal", "docker", "info", "split-brain")
                .out()
                .matches("(?s).*entries in split-brain: [1-9].*"));
  }

  private static boolean hasEmptyHealIndex(RealNode node) {
    return node.run("sh", "-c", FUNCTIONS + "! ls .glusterfs/indices/xattrop | grep -qv ^xattrop-")
        .ok();
  }
}
