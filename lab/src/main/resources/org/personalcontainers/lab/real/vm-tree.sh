#!/bin/sh
# Adds what a virtual machine needs to TREE, a mounted system disk: a kernel, udev, AppArmor and a network.
#   vm-tree.sh TREE MIRROR SUITE ARCHITECTURE
set -eu
tree=$1
work=$tree/root/vm
mkdir -p "$work/lists/partial" "$work/archives/partial"

# Download with the host's apt, but with separate package lists and the tree's installed packages.
echo "deb [signed-by=$tree/usr/share/keyrings/debian-archive-keyring.gpg] $2 $3 main" > "$work/sources.list"
cat > "$work/apt.conf" <<CONF
Dir::State "$work"; Dir::State::status "$tree/var/lib/dpkg/status"; Dir::Cache "$work";
Dir::Etc::sourcelist "$work/sources.list"; Dir::Etc::sourceparts "/dev/null";
APT::Architecture "$4"; APT::Architectures { "$4"; }; Acquire::Languages "none"; APT::Sandbox::User "root";
CONF
cd "$work"
apt-get -c apt.conf -q update
apt-get -c apt.conf -q -y --download-only --no-install-recommends install \
  udev apparmor ufw wireguard-tools util-linux-extra
apt-get -c apt.conf -q download "$(apt-cache -c apt.conf depends "linux-image-cloud-$4" | sed -n 's/.*Depends: //p')"

in_tree() { chroot "$tree" /usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive "$@"; }
printf '#!/bin/sh\nexit 101\n' > "$tree/usr/sbin/policy-rc.d"
chmod 755 "$tree/usr/sbin/policy-rc.d"
in_tree sh -c 'dpkg -i /root/vm/archives/*.deb'

# Only unpack the kernel, because its package needs an initramfs and a boot loader. QEMU loads /boot/vmlinuz.
dpkg-deb --fsys-tarfile linux-image-*.deb | tar -x --keep-directory-symlink -C "$tree"
mv "$tree"/boot/vmlinuz-* "$tree/boot/vmlinuz"
in_tree depmod "$(ls "$tree/usr/lib/modules")"
cd /
rm -r "$work" "$tree/usr/sbin/policy-rc.d"
# A tree from Debian's container image has this file, so systemd would take the VM for a container.
rm -f "$tree/.dockerenv"

echo 'SUBSYSTEM=="block", ATTR{serial}=="brick", SYMLINK+="brick"' > "$tree/etc/udev/rules.d/70-lab.rules"

cat > "$tree/usr/local/sbin/lab-vm-init" <<'SCRIPT'
#!/bin/sh
# The first process of a VM: applies the LAB_ parameters of the kernel command line and starts systemd.
echo "$LAB_NAME" > /etc/hostname
[ -e /etc/hosts ] || printf '127.0.0.1 localhost\n127.0.1.1 %s\n::1 localhost ip6-localhost ip6-loopback\n' "$LAB_NAME" > /etc/hosts
printf '[Match]\nName=eth0\n[Network]\nAddress=%s/24\nGateway=%s.1\nLinkLocalAddressing=no\nIPv6AcceptRA=no\n' \
  "$LAB_ADDRESS" "${LAB_ADDRESS%.*}" > /etc/systemd/network/eth0.network
echo "ssh-ed25519 $LAB_KEY" > /etc/ssh/lab-key
exec /sbin/init
SCRIPT
chmod 755 "$tree/usr/local/sbin/lab-vm-init"

# The socket is in the namespace "lab", and the sessions are in the node's own.
cat > "$tree/etc/systemd/system/lab-network.service" <<'UNIT'
[Unit]
Description=Network namespace for commands from the lab
DefaultDependencies=no
Requires=sys-subsystem-net-devices-eth1.device
After=sys-subsystem-net-devices-eth1.device
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -ec 'ip netns add lab; ip link set eth1 netns lab; ip -n lab address add 10.0.2.15/24 dev eth1; ip -n lab link set eth1 up; ip -n lab route add default via 10.0.2.2'
UNIT
cat > "$tree/etc/systemd/system/lab-ssh.socket" <<'UNIT'
[Unit]
Description=Commands from the lab
Wants=lab-network.service
After=lab-network.service
[Socket]
NetworkNamespacePath=/run/netns/lab
ListenStream=0.0.0.0:22
Accept=yes
[Install]
WantedBy=sockets.target
UNIT
cat > "$tree/etc/systemd/system/lab-ssh@.service" <<'UNIT'
[Unit]
Description=Commands from the lab
After=ssh-host-key.service
[Service]
ExecStart=-/usr/sbin/sshd -i -f /dev/null -o AuthorizedKeysFile=/etc/ssh/lab-key -o MaxSessions=100 -o LogLevel=ERROR
StandardInput=socket
StandardError=journal
RuntimeDirectory=sshd
RuntimeDirectoryPreserve=yes
KillMode=process
UNIT
in_tree systemctl -q unmask systemd-modules-load.service
in_tree systemctl -q enable systemd-networkd.service lab-ssh.socket
