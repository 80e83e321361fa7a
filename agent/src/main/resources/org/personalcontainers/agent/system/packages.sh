#!/bin/bash
# Usage: packages.sh check|download|install WITH_OS VERSION|newest|installed SCHEMA
# Prints what is pending afterwards as JSON. This is one script, because a JVM whose files are
# upgraded cannot start another process.
set -euo pipefail
action=$1 with_os=$2 version=$3 schema=$4
agent=personal-containers-agent manager=personal-containers-manager
export LC_ALL=C DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 APT_LISTCHANGES_FRONTEND=none
log=/var/log/personal-containers-upgrade.log
apt=(apt-get -q -y --fix-broken --no-remove --no-install-recommends -o DPkg::Lock::Timeout=600 -o Acquire::Retries=3
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold)

fail() {
    echo "$1" >&2
    exit 1
}

logged() { "$@" >> "$log" 2>&1 < /dev/null; }
apt_error() { echo "$(grep -m 2 '^E: ' "$log" | tr '\n' ' ')(see $log)"; }
installed() { dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$1" 2> /dev/null | awk '$1 != "config-files" { print $2 }' || true; }

# Raspberry Pi OS does not always create the file, and installs kernels for other models too.
needs_reboot() {
    local running newest
    running=$(uname -r)
    newest=$(find /boot -maxdepth 1 -name 'vmlinuz-*' | sed 's/.*vmlinuz-//' |
        grep -Ex "[0-9][^-]*(-[0-9]+)?-$(sed -E 's/^[^-]*(-[0-9]+)?-//' <<< "$running")" | sort -V | tail -n 1)
    [ -e /run/reboot-required ] || [ "${newest:-$running}" != "$running" ]
}

daemons_run() {
    systemctl -q is-active $agent && { ! systemctl -q is-enabled $manager 2> /dev/null || systemctl -q is-active $manager; }
}

# The agent restarts itself and the manager when it finds a new JVM.
await_daemons() {
    for _ in {1..30}; do
        ! daemons_run || return 0
        sleep 1
    done
    return 1
}

if [ "$action" = download ]; then
    : > "$log"
    logged apt-get -q -o Acquire::Retries=3 --error-on=any update || fail "$(apt_error)"
elif [ "$action" = install ]; then
    # Completes an installation that a power cut has interrupted.
    logged dpkg --force-confdef --force-confold --configure -a || logged "${apt[@]}" install || true
fi
case $version in
    installed) version=$(installed $agent) ;;
    newest) version=$(apt-cache policy $agent | awk '$1 == "Candidate:" { print $2 }') ;;
esac
wanted=() previous=()
for package in $agent $manager pcctl; do
    if [ -n "$(installed "$package")" ]; then
        previous+=("$package=$(installed "$package")")
        wanted+=("$package=$version")
    fi
done
[ "$3" != installed ] || wanted=("${previous[@]}")

# Naming each package keeps apt from upgrading Personal Containers along with the OS.
if $with_os; then
    others=$("${apt[@]}" -s --with-new-pkgs upgrade | awk '$1 == "Inst" && $3 ~ /^\[/ && $2 !~ /^(personal-containers-|pcctl$)/ { print $2 }')
fi
# shellcheck disable=SC2206 # package names have no spaces
upgrade=("${apt[@]}" --allow-downgrades --only-upgrade install "${wanted[@]}" ${others:-})
changes=$("${upgrade[@]}" -s | awk '$1 == "Conf" { print $2 }')

if [ "$action" = download ]; then
    supported=$(apt-cache show "$manager=$version" 2> /dev/null | sed -n 's/^Provides:.*-schema (= \([0-9]*\)).*/\1/p' | sort -u || true)
    [ "$version" = "$(installed $agent)" ] || [ "${supported:-0}" -ge "$schema" ] ||
        fail "version $version cannot read the cluster state, which a later version has migrated"
    # After a power cut, apt refuses to work until the installation has repaired dpkg's state.
    [ -n "$(ls /var/lib/dpkg/updates)" ] || logged "${upgrade[@]}" --download-only || fail "$(apt_error)"
elif [ "$action" = install ]; then
    # Bricks, mounts and container shims keep running their old code.
    ! grep -Eq '^(docker|containerd|runc|glusterfs|libc6$)' <<< "$changes" || touch /run/reboot-required
    error=
    logged "${upgrade[@]}" || error=$(apt_error)
    await_daemons || error="the agent or the manager does not start (see: journalctl -u 'personal-containers-*')"
    # Without its agent, the cluster could not repair the node.
    if [ -n "$error" ] && [ "${wanted[*]}" != "${previous[*]}" ] && logged "${apt[@]}" --allow-downgrades install "${previous[@]}"; then
        error="$error; version $(installed $agent) is installed again"
    fi
    sync -f /usr
    [ -z "$error" ] || fail "$error"
    changes=
fi
printf '{"installed": "%s", "available": "%s", "packages": %d, "rebootRequired": %s}\n' \
    "$(installed $agent)" "$version" "$(wc -w <<< "$changes")" "$($with_os && needs_reboot && echo true || echo false)"
