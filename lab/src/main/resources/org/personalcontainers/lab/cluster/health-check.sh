# Prints one line for each problem on this node, and nothing if it is healthy. Queries Docker, Gluster and
# systemd directly, because the status that pcctl reports is what is being tested.
#   health-check.sh NODES MANAGERS MOUNT
nodes=$1 managers=$2 mount=$3
problem() { echo "$*"; }

for unit in docker.service personal-containers-agent.service; do
    systemctl -q is-active "$unit" || problem "$unit is not running"
done
nft list table inet personal_containers > /dev/null 2>&1 || problem "the firewall table is missing"

if [ "$(timeout 5 docker info --format '{{.Swarm.LocalNodeState}}' 2> /dev/null)" != active ]; then
    problem "the node is not in a swarm"
elif [ "$(timeout 5 docker info --format '{{.Swarm.ControlAvailable}}' 2> /dev/null)" = true ]; then
    states=$(timeout 5 docker node ls --format '{{.Status}} {{.ManagerStatus}}' 2> /dev/null)
    [ "$(echo "$states" | grep -c '^Ready')" = "$nodes" ] || problem "not all $nodes swarm nodes are ready"
    [ "$(echo "$states" | grep -cE '^Ready (Leader|Reachable)')" = "$managers" ] || problem "not all $managers swarm managers are reachable"
    systemctl -q is-active personal-containers-manager.service || problem "personal-containers-manager.service is not running"
fi

if ! mountpoint -q "$mount" 2> /dev/null; then
    problem "nothing is mounted at $mount"
elif ! timeout 5 stat -t "$mount/config" "$mount/private" > /dev/null 2>&1; then
    problem "the directories at $mount do not respond"
fi
# A node without a brick is not in the pool and does not know the volume. The other nodes report an isolated brick.
peers=$(timeout 10 gluster --mode=script pool list 2> /dev/null | tail -n +2 | grep -vc localhost)
if findmnt -n -t fuse.glusterfs "$mount" > /dev/null && [ "$peers" != 0 ]; then
    volume=$(findmnt -n -o SOURCE "$mount" | sed 's:.*\:/*::')
    systemctl -q is-active glusterd.service || problem "glusterd.service is not running"
    status=$(timeout 10 gluster --mode=script volume status "$volume" 2>&1)
    down=$(echo "$status" | grep -cE '^(Brick|Self-heal).* N  ' || true)
    bricks=$(echo "$status" | grep -c '^Brick' || true)
    expected=$(timeout 10 gluster --mode=script volume info "$volume" 2> /dev/null | grep -cE '^Brick[0-9]+:' || true)
    if [ "$bricks" != "$expected" ] || [ "$expected" = 0 ]; then
        problem "volume $volume shows $bricks of $expected bricks: $(echo "$status" | head -n 1)"
    fi
    [ "$down" = 0 ] || problem "volume $volume has $down processes that are down"
    timeout 20 gluster --mode=script volume heal "$volume" info 2> /dev/null | grep -qE '^Number of entries: ([1-9]|-)' && problem "volume $volume has files to heal"
fi
true
