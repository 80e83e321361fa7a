#!/bin/sh
# Prepares a machine as a Personal Containers node. "pcctl node install", cloud-init and Terraform run it as root.
#
#   sh install-node.sh check|install|joined|needs-reboot [--repository URL] [--subnet CIDR] [--user NAME]
#
# "check" changes nothing. "install" does only what is missing, and uses these files next to the script:
#   join.yml        moved into place; THIS_NODE in it is replaced with the machine's address
#   repository.asc  the repository's key; downloaded from the repository if the file is missing or empty
#   *.deb           the packages, if there is no repository
# pcctl reads the output, which consists of "key: value" lines.
set -eu
export LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin:/sbin:/bin
umask 022
exec < /dev/null

files=$(cd "$(dirname "$0")" && pwd)
packages="personal-containers-agent personal-containers-manager pcctl"
join_file=/etc/personal-containers/join.yml
kernel_options=/boot/firmware/cmdline.txt
log=/var/log/personal-containers-install.log
heal_fix=/usr/share/personal-containers/heal-fix/heal-fix
required_mb=2000

# Usage: fail MESSAGE HINT
fail() {
    printf 'error: %s\nhint: %s\n' "$1" "$2"
    exit 1
}

check_system() {
    # shellcheck source=/dev/null
    [ ! -r /etc/os-release ] || . /etc/os-release
    # Debian's testing and unstable have no version number.
    release=${VERSION_ID:-99}
    case ${ID:-} in
        debian | raspbian) [ "${release%%.*}" -ge 13 ] ;;
        ubuntu) [ "${release%%.*}" -ge 24 ] ;;
        *) false ;;
    esac || fail "${PRETTY_NAME:-this operating system} is not supported" \
        "use Debian 13, Raspberry Pi OS based on it, Ubuntu 24.04, or a newer release of these"
    architecture=$(dpkg --print-architecture)
    case $architecture in
        amd64 | arm64) ;;
        *) fail "the architecture $architecture is not supported" "install a 64-bit system (amd64 or arm64)" ;;
    esac
    [ -d /run/systemd/system ] || fail "systemd is not running" "use a physical or virtual machine, not a container"
    free_mb=$(df -Pm /usr | awk 'NR == 2 { print $4 }')
    has_packages || [ "$free_mb" -ge $required_mb ] ||
        fail "the system disk has $free_mb MB free, but the installation needs $required_mb MB" "free some disk space"
}

find_address() {
    if [ -n "$subnet" ]; then
        address=$(ip -4 -o address show to "$subnet" | sed -n '1s,.* inet \([0-9.]*\).*,\1,p')
        [ -n "$address" ] || fail "the machine has no address in $subnet" "check --subnet with: ip -brief address"
    else
        address=$(ip -4 route get 192.0.2.1 2> /dev/null | sed -n 's/.* src \([0-9.]*\).*/\1/p')
        [ -n "$address" ] || fail "the machine has no default IPv4 route" "select the nodes' network with --subnet"
    fi
}

# Prints the name and the ID of the cluster that has admitted this node. Fails if there is none.
print_cluster() {
    sed -n 's/.*"admission":{"cluster":"\([^"]*\)","id":"\([^"]*\)".*/cluster: \1\nid: \2/p' \
        /var/lib/personal-containers/identity/membership.json 2> /dev/null | grep .
}

is_installed() {
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2> /dev/null)" = installed ]
}

has_packages() {
    for package in $packages; do
        is_installed "$package" || return 1
    done
}

has_running_agent() {
    systemctl -q is-active personal-containers-agent
}

# The agent's package compiles the fix, and is installed even if that fails.
has_heal_fix() {
    [ ! -x $heal_fix ] || ls /usr/lib/*/glusterfs/*/filter/personal-containers.heal-fix > /dev/null 2>&1
}

warn_without_heal_fix() {
    has_heal_fix ||
        echo "warning: the heal fix for GlusterFS was not built, so a heal can undo recent writes; run on the node: sudo $heal_fix install"
}

has_group() {
    [ "$user" = root ] || id -nG "$user" | tr ' ' '\n' | grep -qx pcctl
}

# Raspberry Pi OS disables the memory cgroup, so memory limits have no effect.
lacks_memory_cgroup() {
    [ -f $kernel_options ] && ! grep -qsw memory /sys/fs/cgroup/cgroup.controllers
}

has_cgroup_option() {
    ! lacks_memory_cgroup || grep -qw cgroup_enable=memory $kernel_options
}

needs_reboot() {
    lacks_memory_cgroup && ! grep -qw cgroup_enable=memory /proc/cmdline
}

# Runs a command with its output in the log. Descriptor 3 is the script's output.
logged() {
    "$@" 3>&1 >> $log 2>&1 || fail "the installation failed: $(grep -m 1 '^E: ' $log || tail -n 1 $log)" \
        "the full output is in $log on that machine"
}

add_repository() {
    if [ ! -s "$files/repository.asc" ]; then
        rm -f "$files/repository.asc"
        logged /usr/lib/apt/apt-helper download-file "$repository/personal-containers.asc" "$files/repository.asc"
    fi
    install -D -m 644 "$files/repository.asc" /etc/apt/keyrings/personal-containers.asc
    printf 'Types: deb\nURIs: %s\nSuites: stable\nComponents: main\nSigned-By: %s\n' \
        "$repository" /etc/apt/keyrings/personal-containers.asc > /etc/apt/sources.list.d/personal-containers.sources
}

# A new machine may be running its own apt, and "update" does not wait for the lock.
update_index() {
    for _ in $(seq 60); do
        apt-get -q --error-on=any update > "$files/update.log" 2>&1 && break
        grep -q 'Could not get lock' "$files/update.log" || break
        sleep 5
    done
    cat "$files/update.log"
    ! grep -q '^E: ' "$files/update.log"
}

install_packages() {
    set -- ca-certificates
    # Docker cannot start containers if the kernel has AppArmor but its tools are missing.
    ! grep -qs Y /sys/module/apparmor/parameters/enabled || set -- "$@" apparmor
    ! grep -qs '\.local\b' "$files/join.yml" || set -- "$@" libnss-mdns
    for package in $packages; do
        if is_installed "$package"; then
            continue
        elif [ -n "$repository" ]; then
            set -- "$@" "$package"
        else
            set -- "$@" "$files/$package"_*.deb
        fi
    done
    echo "step: Updating the package index"
    [ -z "$repository" ] || add_repository
    logged update_index
    # Completes an interrupted installation. If that is not possible, apt reports why.
    dpkg --configure -a >> $log 2>&1 || true
    logged apt-get -q -y --no-install-recommends --no-remove -o DPkg::Lock::Timeout=300 \
        -o DPkg::Options::=--force-confold -o APT::Status-Fd=3 install "$@"
}

# The running agent reads the file within a second, so it must appear complete.
install_join_file() {
    mkdir -p "${join_file%/*}"
    (umask 077 && sed "s/THIS_NODE/$address/" "$files/join.yml" > $join_file.new)
    sync $join_file.new
    mv $join_file.new $join_file
    rm "$files/join.yml"
}

# Prints the program that listens on a TCP port.
listener() {
    ss -Hltnp "sport = :$1" 2> /dev/null | sed -n '1s/.*users:(("\([^"]*\)".*/\1/p'
}

# The host checks of "pcctl cluster doctor" that matter before the agent is installed.
check_new_node() {
    conflict=$(tr -d '[:space:]' 2> /dev/null < /etc/docker/daemon.json |
        grep -oE '"live-restore":true|"firewall-backend":"nftables"' | head -n 1)
    [ -z "$conflict" ] || fail "Docker cannot run in swarm mode with $conflict" \
        "remove the option from /etc/docker/daemon.json, then run: sudo systemctl restart docker"
    for owner in 2377:dockerd 7946:dockerd 7670:java 7671:java 7672:java 7673:java 24007:glusterd; do
        program=$(listener "${owner%:*}")
        [ "${program:-${owner#*:}}" = "${owner#*:}" ] ||
            fail "$program uses TCP port ${owner%:*}, which the cluster needs" "stop the program or change its port"
    done
    for port in 80 443; do
        program=$(listener $port)
        case $program in
            '' | docker*) ;;
            *) echo "warning: $program uses TCP port $port, so the ingress cannot start on this node" ;;
        esac
    done
    # Only a warning, because cluster.yml decides which modules are required.
    for module in fuse nf_tables vxlan; do
        [ ! -f "/lib/modules/$(uname -r)/modules.dep" ] || [ -d /sys/module/$module ] || modprobe -qn $module ||
            echo "warning: the kernel lacks the module $module; install the distribution's kernel and reboot"
    done
    [ ! -f /var/lib/docker/swarm/docker-state.json ] ||
        echo "warning: Docker already belongs to a swarm; to keep it, run on a swarm manager: pcctl cluster adopt"
    [ -z "$(find /var/lib/glusterd/peers /var/lib/glusterd/vols -mindepth 1 -maxdepth 1 2> /dev/null)" ] ||
        echo "warning: GlusterFS already has peers or volumes; to list them, run on the node: pcctl cluster doctor"
}

check() {
    echo "name: $(uname -n)"
    echo "address: $address"
    print_cluster || check_new_node
    [ ! -S /run/personal-containers/manager.sock ] || echo "manager: running"
    [ ! -f $join_file ] || awk '{ print "join: " $0 }' $join_file
    has_packages || printf '%s\n' "missing: packages" "change: install the packages"
    has_running_agent || echo "change: start the agent"
    has_group || echo "change: add $user to the group pcctl"
    has_cgroup_option || echo "change: enable the memory cgroup"
    ! needs_reboot || echo "reboot: required"
    warn_without_heal_fix
    ! grep -qsx ENABLED=yes /etc/ufw/ufw.conf || echo "ufw: enabled"
}

install_node() {
    : > $log
    has_packages || { install_packages; warn_without_heal_fix; }
    has_running_agent || logged systemctl start personal-containers-agent
    has_group || logged usermod -aG pcctl "$user"
    has_cgroup_option || sed -i '1s/[[:space:]]*$/ cgroup_enable=memory/' $kernel_options
    [ ! -f "$files/join.yml" ] || install_join_file
    sync -f /etc /usr
}

action=$1
shift
repository='' subnet='' user=root
while [ $# -gt 0 ]; do
    case $1 in
        --repository) repository=$2 ;;
        --subnet) subnet=$2 ;;
        --user) user=$2 ;;
        *) fail "unknown option $1" "see the comment at the top of $0" ;;
    esac
    shift 2
done

case $action in
    check) check_system; find_address; check ;;
    install) check_system; find_address; install_node ;;
    joined) print_cluster ;;
    needs-reboot) needs_reboot ;;
    *) fail "unknown action $action" "see the comment at the top of $0" ;;
esac
