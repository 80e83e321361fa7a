#!/bin/sh
# Upgrades Docker in TREE, a mounted system disk, to the packages of Debian 14. All other packages stay.
#   docker-28.sh TREE MIRROR
set -eu
tree=$1
work=$tree/root/docker-28
mkdir -p "$work/lists/partial"

# Download with the host's apt, but with separate package lists.
echo "deb [signed-by=$tree/usr/share/keyrings/debian-archive-keyring.gpg] $2 forky main" > "$work/sources.list"
host_apt() (
  cd "$work"
  apt-get -q -o Dir::State="$work" -o Dir::State::status=/dev/null -o Dir::Cache="$work" \
    -o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts=/dev/null \
    -o Acquire::Languages=none -o APT::Sandbox::User=root "$@"
)
host_apt update
host_apt download 'docker.io=28.*' 'docker-cli=28.*' containerd runc tini-static

printf '#!/bin/sh\nexit 101\n' > "$tree/usr/sbin/policy-rc.d"
chmod 755 "$tree/usr/sbin/policy-rc.d"
chroot "$tree" /usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive \
  sh -c 'apt-get -q -y --no-install-recommends install /root/docker-28/*.deb'
rm -r "$work" "$tree/usr/sbin/policy-rc.d"

# Use the defaults of Docker 29, which Debian does not have.
cat > "$tree/etc/systemd/system/docker.service.d/docker-29-defaults.conf" <<'UNIT'
[Service]
Environment=DOCKER_MIN_API_VERSION=1.44
Environment=DOCKER_OPTS=--feature=containerd-snapshotter=true
UNIT
