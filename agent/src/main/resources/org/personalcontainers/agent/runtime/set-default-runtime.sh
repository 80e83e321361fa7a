#!/bin/sh
# Written by the Personal Containers agent; changes are overwritten.
# Usage: set-default-runtime personal-containers|runc
# Sets Docker's default runtime, and restarts no container. Exits with 3 if Docker's configuration prevents it.
set -eu
name=personal-containers
file=$(realpath -m /etc/docker/daemon.json)
old=$(if [ -s "$file" ]; then cat "$file"; else echo '{}'; fi)
configured=$(printf '%s' "$old" | jq -r '."default-runtime" // "runc"')

active() { docker --host unix:///run/docker.sock info --format '{{.DefaultRuntime}}'; }

save() {
    mkdir -p "${file%/*}"
    [ ! -e "$file" ] || cp -p "$file" "$file.new"
    printf '%s\n' "$1" > "$file.new"
    sync "$file.new"
    mv "$file.new" "$file"
    sync "${file%/*}"
}

# Usage: configure DEFAULT PROGRAM
configure() {
    new=$(printf '%s' "$old" | jq --arg name "$name" --arg default "$1" --arg path "$2" \
        '."default-runtime" = $default | .runtimes[$name] = {$path}')
    save "$new"
    ! systemctl --quiet is-active docker.service || systemctl reload docker.service
}

reject() {
    echo "$1" >&2
    exit 3
}

# The name stays defined, because Docker cannot start an existing container without its runtime.
if [ "$1" = runc ]; then
    [ "$configured" != "$name" ] || configure runc runc
    exit
fi

current=$(active)
for runtime in "$current" "$configured"; do
    case $runtime in
        runc | "$name") ;;
        *) reject "devices, LAN addresses and shared networks need runc, but Docker's default runtime is $runtime" ;;
    esac
done
[ "$current $configured" != "$name $name" ] || exit 0
# Docker does not start if an option is set both as a flag and in daemon.json.
! grep -qaE -- '--(add|default)-runtime' "/proc/$(systemctl show -P MainPID docker.service)/cmdline" ||
    reject "cannot add the runtime for devices and LAN addresses, because dockerd has runtime options"

configure "$name" "${0%/*}/runc-wrapper"
for _ in $(seq 40); do
    [ "$(active)" != "$name" ] || exit 0
    sleep 0.25
done
save "$old"
echo "Docker did not reload $file; for the cause, run: journalctl -u docker" >&2
exit 1
