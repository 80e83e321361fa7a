#!/bin/sh
# Installs and configures everything that a lab node needs in TREE, a minimal Debian 13 root directory.
#   build-tree.sh TREE
# Any change to this file rebuilds the node image.
set -eu
tree=$1

# Prevent packages from starting daemons in the chroot.
printf '#!/bin/sh\nexit 101\n' > "$tree/usr/sbin/policy-rc.d"
chmod 755 "$tree/usr/sbin/policy-rc.d"

# Use the host's apt configuration, proxies and CA certificates during the build.
mkdir -p "$tree/etc/apt/apt.conf.d"
for file in /etc/apt/apt.conf.d/*; do
  [ -f "$file" ] && cp "$file" "$tree/etc/apt/apt.conf.d/host-${file##*/}"
done
if [ -f /etc/ssl/certs/ca-certificates.crt ]; then
  cp /etc/ssl/certs/ca-certificates.crt "$tree/root/host-ca.crt"
  echo 'Acquire::https::CAInfo "/root/host-ca.crt";' > "$tree/etc/apt/apt.conf.d/host-ca"
fi
cp /etc/resolv.conf "$tree/etc/resolv.conf"

# Installing the JDK needs /proc.
mount -t proc proc "$tree/proc"
trap 'umount "$tree/proc"' EXIT
in_tree() { chroot "$tree" /usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 "$@"; }

in_tree apt-get -q update
in_tree apt-get -q -y --no-install-recommends install \
  systemd systemd-sysv dbus iproute2 iptables nftables ca-certificates procps openssh-server python3-minimal python3-apt kmod \
  docker.io docker-cli glusterfs-server glusterfs-client openjdk-25-jre-headless busybox-static \
  curl netcat-openbsd openssl iputils-ping attr e2fsprogs util-linux rsync restic sqlite3 keepalived jq git less nano \
  autoconf automake bison dpkg-dev flex gcc libtool make pkgconf python3 \
  libacl1-dev libc6-dev libssl-dev libtirpc-dev liburcu-dev libxml2-dev uuid-dev zlib1g-dev

# A container has no console and cannot load modules; these units would fail and make systemd "degraded".
# The timers are masked because they would disturb measurements.
in_tree systemctl -q mask systemd-modules-load.service console-getty.service getty.target
in_tree systemctl -q mask e2scrub_reap.service e2scrub_all.timer fstrim.timer apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer
in_tree systemctl -q enable docker.service containerd.service glusterd.service ssh.service

# Disable geo-replication. It is unused, and starts Python a dozen times whenever glusterd starts.
in_tree dpkg-divert --quiet --local --rename --add "$(in_tree dpkg -L glusterfs-common | grep '/gsyncd$')"

mkdir -p "$tree/etc/systemd/system/docker.service.d" "$tree/gluster" "$tree/opt/docker"

# Mount the brick disk with a unit, because systemd ignores block devices in fstab inside a container.
cat > "$tree/etc/systemd/system/gluster.mount" <<'UNIT'
[Unit]
Description=Brick disk
ConditionPathExists=/dev/brick
Before=glusterd.service
[Mount]
What=/dev/brick
Where=/gluster
Type=ext4
Options=noatime
[Install]
WantedBy=local-fs.target
UNIT
cat > "$tree/etc/systemd/system/late-brick.service" <<'UNIT'
[Unit]
Description=Mount a brick disk that is attached after boot
ConditionPathExists=!/dev/brick
[Service]
ExecStart=/bin/sh -c 'until mountpoint -q /gluster; do [ ! -b /dev/brick ] || mount -t ext4 -o noatime /dev/brick /gluster; sleep 0.2; done'
[Install]
WantedBy=multi-user.target
UNIT
# Each node generates its own SSH host key on first boot.
cat > "$tree/etc/systemd/system/ssh-host-key.service" <<'UNIT'
[Unit]
Description=SSH host key of this node
ConditionPathExists=!/etc/ssh/ssh_host_ed25519_key
Before=ssh.service
[Service]
Type=oneshot
ExecStart=/usr/bin/ssh-keygen -q -N "" -t ed25519 -f /etc/ssh/ssh_host_ed25519_key
[Install]
WantedBy=multi-user.target
UNIT
in_tree systemctl -q enable gluster.mount late-brick.service ssh-host-key.service

# Remove everything that identifies a machine. It is generated on first boot.
rm -f "$tree"/etc/ssh/ssh_host_*_key* "$tree/var/lib/glusterd/glusterd.info" "$tree/var/lib/dbus/machine-id" "$tree/etc/hostname" "$tree/etc/hosts"
: > "$tree/etc/machine-id"

in_tree apt-get -q clean
rm -f "$tree"/etc/apt/apt.conf.d/host-* "$tree/root/host-ca.crt" "$tree/usr/sbin/policy-rc.d"
rm -rf "$tree"/var/lib/apt/lists/* "$tree"/var/cache/apt/*.bin "$tree"/usr/share/doc/* "$tree"/usr/share/man/* "$tree"/var/log/*.log "$tree"/var/log/apt
# Swarm tries to pull the image before it starts a container. Without a name server, that fails at once.
# With an unreachable one, such as the host's, it takes 20 s.
echo '# Lab nodes have no DNS server.' > "$tree/etc/resolv.conf"
