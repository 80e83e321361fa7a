#!/bin/bash
# The baseline for `./pcctl lab bench bootstrap`: brings three fresh lab nodes to the state that
# `pcctl cluster bootstrap` produces, as fast as a script can. It runs steps in parallel and validates nothing.
#   reference-bootstrap.sh NAME=PID=ADDRESS NAME=PID=ADDRESS NAME=PID=ADDRESS
# PID is the node's init process on the host. Prints each step's name, start and end in milliseconds.
set -euo pipefail

names=() pids=() addresses=()
for node in "$@"; do
    IFS='=' read -r name pid address <<< "$node"
    names+=("$name") pids+=("$pid") addresses+=("$address")
done
[ ${#names[@]} = 3 ] || { echo "error: expected three nodes, each as NAME=PID=ADDRESS" >&2; exit 2; }
lan=${addresses[0]%.*}
traces=$(mktemp -d)
trap 'rm -rf "$traces"' EXIT

now() { local t=${EPOCHREALTIME/[.,]/}; echo $((t / 1000)); }
start=$(now)

# step NAME COMMAND...: runs the command and records its duration.
step() {
    local name=$1 from
    shift
    from=$(now)
    "$@" > "$traces/output.$name" 2>&1 || { echo "error: $name failed: $(cat "$traces/output.$name")" >&2; exit 1; }
    echo "$name $((from - start)) $(($(now) - start))" > "$traces/step.$name"
}

# on INDEX SCRIPT: runs the script on that node.
on() {
    nsenter -t "${pids[$1]}" -a -- /usr/bin/env -i HOME=/root LANG=C.UTF-8 \
        PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin sh -eu -c "$2"
}

# Waits for the given jobs and fails with the first one that fails.
all() { local job; for job in "$@"; do wait "$job"; done; }

hosts=$(for i in 0 1 2; do printf '%s\t%s\n' "${addresses[$i]}" "${names[$i]}"; done)

files() {
    on "$1" "
cat >> /etc/hosts <<'FILE'
$hosts
FILE
mkdir -p /var/lib/personal-containers/agent /etc/systemd/system/docker.service.d \
    /gluster/volumes/docker/brick.1
cat > /var/lib/personal-containers/agent/firewall.nft <<'FILE'
table inet personal_containers
delete table inet personal_containers
table inet personal_containers {
  set nodes4 { type ipv4_addr; elements = { ${addresses[0]}, ${addresses[1]}, ${addresses[2]} }; }
  chain input {
    type filter hook input priority filter - 5; policy accept;
    iif lo accept
    ct state established,related accept
    ip saddr @nodes4 accept
    tcp dport { 2377, 7672-7673, 7946, 24007-24135 } drop
    udp dport { 4789, 7946 } drop
  }
}
FILE
cat > /etc/systemd/system/personal-containers-firewall.service <<'FILE'
[Unit]
DefaultDependencies=no
Before=network-pre.target
Wants=network-pre.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/nft -f /var/lib/personal-containers/agent/firewall.nft
[Install]
WantedBy=sysinit.target
FILE
printf '[Unit]\nWants=opt-docker.mount\nAfter=opt-docker.mount\n' > /etc/systemd/system/docker.service.d/personal-containers-opt-docker.conf
cat > /etc/systemd/system/opt-docker.mount <<'FILE'
[Unit]
After=glusterd.service
Wants=glusterd.service
[Mount]
What=${names[$1]}:/docker
Where=/opt/docker
Type=glusterfs
Options=_netdev,nosuid,nodev,backup-volfile-servers=${names[0]}:${names[1]}:${names[2]}
TimeoutSec=60
[Install]
WantedBy=multi-user.target
FILE
nft -f /var/lib/personal-containers/agent/firewall.nft
chattr +i /opt/docker
systemctl -q enable personal-containers-firewall.service opt-docker.mount"
}

new_certificate() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 365 "$@"; }

# Gives the node a storage certificate. glusterd reads secure-access only when it starts.
tls() {
    local file=$traces/${names[$1]}
    new_certificate -subj "/CN=${names[$1]}" -CA "$traces/ca.pem" -CAkey "$traces/ca.key" \
        -addext basicConstraints=CA:FALSE -keyout "$file.key" -out "$file.pem" || return
    on "$1" "umask 077
        cat > /etc/ssl/glusterfs.key
        echo '$(< "$file.pem")' > /etc/ssl/glusterfs.pem
        echo '$(< "$traces/ca.pem")' > /etc/ssl/glusterfs.ca
        touch /var/lib/glusterd/secure-access
        systemctl restart glusterd.service" < "$file.key"
}

range() {
    on "$1" "docker network create --config-only --subnet $lan.0/24 --gateway $lan.1 --ip-range $lan.$((208 + 4 * $1))/30 \
        --opt parent=eth0 lan-range"
}

init() { on 0 "docker swarm init --advertise-addr ${addresses[0]} --dispatcher-heartbeat 2s"; }

join() { on "$1" "docker swarm join --advertise-addr ${addresses[$1]} --token $token ${addresses[0]}:2377"; }

label() { on 0 "docker node update --label-add media=true ${names[1]}"; }

networks() {
    on 0 "docker network create --driver overlay --subnet 172.20.20.0/24 --attachable proxy_traefik
        docker network create --driver macvlan --scope swarm --attachable --config-from lan-range lan"
}

swarm() {
    step init init
    token=$(on 0 "docker swarm join-token -q manager")
    step networks networks & networks=$!
    step "join.${names[1]}" join 1 & second=$!
    step "join.${names[2]}" join 2 & third=$!
    all $second $third
    step label label
    all $networks
}

probe() { on 0 "gluster --mode=script peer probe ${names[$1]}"; }

# Waits until every node is connected to both peers, which `volume create` requires.
pool() {
    local i
    for i in 0 1 2; do
        on "$i" "until [ \$(gluster --mode=script pool list | grep -c 'Connected') = 3 ]; do sleep 0.02; done"
    done
}

create() {
    on 0 "gluster --mode=script volume create docker replica 3 transport tcp \
        ${names[0]}:/gluster/volumes/docker/brick.1 ${names[1]}:/gluster/volumes/docker/brick.1 ${names[2]}:/gluster/volumes/docker/brick.1
        gluster --mode=script volume set docker auth.allow ${addresses[0]},${addresses[1]},${addresses[2]},127.0.0.1 \
        network.ping-timeout 5 cluster.quorum-type auto cluster.heal-timeout 60 \
        client.ssl on server.ssl on auth.ssl-allow ${names[0]},${names[1]},${names[2]}"
}

serve() { on 0 "gluster --mode=script volume start docker"; }

attach() { on "$1" "systemctl start opt-docker.mount"; }

tree() {
    on 0 "install -d -g docker -m 2774 /opt/docker /opt/docker/config /opt/docker/logs /opt/docker/services
        install -d -g docker -m 2770 /opt/docker/private; sync --file-system /opt/docker"
}

storage() {
    step "probe.${names[1]}" probe 1 & second=$!
    step "probe.${names[2]}" probe 2 & third=$!
    all $second $third
    step pool pool
    step create create
    step start serve
    jobs=()
    for i in 0 1 2; do step "mount.${names[$i]}" attach "$i" & jobs+=($!); done
    all "${jobs[@]}"
    step tree tree
}

jobs=()
for i in 0 1 2; do step "files.${names[$i]}" files "$i" & jobs+=($!); done
step ca new_certificate -subj /CN=authority -keyout "$traces/ca.key" -out "$traces/ca.pem"
for i in 0 1 2; do step "tls.${names[$i]}" tls "$i" & jobs+=($!); done
ranges=()
for i in 0 1 2; do step "range.${names[$i]}" range "$i" & ranges+=($!); done
all "${ranges[@]}"
swarm & swarm=$!
all "${jobs[@]}"
storage & storage=$!
all $swarm $storage
step end true
cat "$traces"/step.* | sort -n -k 2
