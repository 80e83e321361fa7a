#!/bin/sh
# Installs the project's packages in TREE, a mounted system disk, without starting their services.
#   install-packages.sh TREE CACHE PACKAGE...
# The agent's package compiles the heal fix, which takes a minute. CACHE keeps the result for later packages.
set -eu
tree=$1 cache=$2
shift 2
work=$tree/root/packages
mkdir -p "$work/apt.conf.d" "$cache"
cp "$@" "$work"
cp -r "$cache/." "$tree"

# The package downloads the source of GlusterFS, so use the host's apt configuration, CA certificates and name server.
find /etc/apt/apt.conf.d -maxdepth 1 -type f -exec cp -t "$work/apt.conf.d" {} +
echo 'Dir::Etc::Parts "/root/packages/apt.conf.d";' > "$work/apt.conf"
if [ -f /etc/ssl/certs/ca-certificates.crt ]; then
  cp /etc/ssl/certs/ca-certificates.crt "$work/ca.crt"
  echo 'Acquire::https::CAInfo "/root/packages/ca.crt"; APT::Sandbox::User "root";' >> "$work/apt.conf"
fi
mv "$tree/etc/resolv.conf" "$work"
cp /etc/resolv.conf "$tree/etc/resolv.conf"

printf '#!/bin/sh\nexit 101\n' > "$tree/usr/sbin/policy-rc.d"
chmod 755 "$tree/usr/sbin/policy-rc.d"
APT_CONFIG=/root/packages/apt.conf chroot "$tree" sh -c 'dpkg -i /root/packages/*.deb'
mv "$work/resolv.conf" "$tree/etc/resolv.conf"
rm -r "$work" "$tree/usr/sbin/policy-rc.d"

cd "$tree"
# An earlier release has no heal fix.
[ -d usr/share/personal-containers/heal-fix ] || exit 0
if [ ! -f usr/lib/*/glusterfs/*/filter/personal-containers.heal-fix ]; then
  tail -n 5 var/log/personal-containers-heal-fix.log >&2
  exit 1
fi
cp --parents usr/lib/*/glusterfs/*/xlator/cluster/replicate-heal-fix-*.so "$cache"
