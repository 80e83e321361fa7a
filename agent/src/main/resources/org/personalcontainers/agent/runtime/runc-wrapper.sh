#!/bin/sh
# Written by the Personal Containers agent; changes are overwritten.
# Runs runc. A container that mounts one of the agent's grants first gets its devices, its LAN address
# and its network namespace. Docker runs this for every container, so any other error still ends in runc.
grants=/var/lib/personal-containers/agent/grants/
stamps=/run/personal-containers-devices
networks=/run/personal-containers-networks
owner_missing=100

# Usage: list_devices GRANT STAMP_FILE
# Prints SOURCE TARGET PERMISSIONS MAJOR MINOR for each device, without the numbers if it is missing.
list_devices() {
    jq -r '.access.devices[] | "\(.source) \(.target) \(if .writable then "rwm" else "rm" end)"' "$1" |
        while read -r source target permissions; do
            if [ ! -e "$source" ]; then
                echo "$source $target $permissions"
                echo "missing $source" >> "$2"
                continue
            fi
            find -L "$source" -type c -printf '%i %p\n' -o -type d -printf '%Ts %p\n' >> "$2"
            find -L "$source" -type c | while read -r path; do
                echo "$path $target${path#"$source"} $permissions $(stat -Lc '%Hr %Lr' "$path")"
            done
        done
}

# Usage: record FILE TEXT
record() {
    mkdir -p "${1%/*}"
    echo "$2" > "$networks/.new-$$"
    mv "$networks/.new-$$" "$1"
}

# Usage: find_owner NAME
# Reads what the agent offers while the owner of the namespace is healthy.
find_owner() {
    [ -f "$networks/ready/$1" ] &&
        { read -r owner && read -r netns && read -r resolv && read -r hosts && read -r hostname; } < "$networks/ready/$1" &&
        grep -qsxF "$owner" "$networks/owners/$1" && [ "$(stat -fc %T "$netns" 2> /dev/null)" = nsfs ]
}

# Usage: share_network GRANT CONFIG CONTAINER
share_network() {
    name=$(jq -r '.access.network.name // ""' "$1")
    [ -n "$name" ] || return 0
    if [ "$(jq .access.network.joins "$1")" = false ]; then
        rm -f "$networks/ready/$name"
        record "$networks/owners/$name" "$3"
        return
    fi
    # An owner that has just been replaced is usually healthy in a moment.
    seconds=0
    until find_owner "$name"; do
        [ $((seconds += 1)) -le 20 ] || exit $owner_missing
        sleep 1
    done
    # runc refuses the mount in /proc, so that goes only together with the host's network.
    # Docker's own files are in the container's directory, unlike those that the stack mounts.
    jq --arg id "$3" --arg netns "$netns" --arg resolv "$resolv" --arg hosts "$hosts" --arg hostname "$hostname" \
        --rawfile name "$hostname" '
        {"/etc/resolv.conf": $resolv, "/etc/hosts": $hosts, "/etc/hostname": $hostname} as $files
        | .linux.namespaces |= map(select(.type != "network")) + [{type: "network", path: $netns}]
        | del(.mounts[] | select(.destination == "/proc/host-access"))
        | .hostname = ($name | rtrimstr("\n"))
        | .mounts |= map(if $files[.destination] and (.source | contains($id)) then .source = $files[.destination] else . end)
        ' "$2" > "$2.joined"
    cat "$2.joined" > "$2"
    rm "$2.joined"
    record "$networks/joined/$name/$3" "$owner"
}

# Usage: forget_network CONTAINER
forget_network() {
    rm -f "$networks"/joined/*/"$1"
    grep -lsxF "$1" "$networks"/owners/* | while read -r file; do
        rm -f "$file" "$networks/ready/${file##*/}"
    done
}

# Usage: apply_grant CONFIG CONTAINER
apply_grant() {
    set -e
    grant=$(jq -r --arg grants "$grants" \
        'first(.mounts[] | select(.type == "bind").source | select(test("\\A\($grants)[0-9a-f]+\\z")))' "$1")
    [ -f "$grant" ]
    mkdir -p "$stamps"
    : > "$stamps/$2"
    devices=$(list_devices "$grant" "$stamps/$2")
    cp -p "$1" "$1.new"
    # A missing device becomes a bind mount, so that runc fails with its path.
    # The mode is 0666, because a stack cannot add its user to the device's group.
    jq --arg path "$grant" --slurpfile grant "$grant" --arg devices "$devices" --arg hook "${0%/*}/add-lan-address" '
        del(.mounts[] | select(.source == $path and .destination != "/proc/host-access"))
        | reduce ($devices | split("\n")[] | split(" ")) as [$source, $target, $access, $major, $minor] (.;
            if $major then
                {type: "c", major: ($major | tonumber), minor: ($minor | tonumber)} as $device
                | .linux.devices += [$device + {path: $target, fileMode: 438}]
                | .linux.resources.devices += [$device + {allow: true, $access}]
            else
                .mounts += [{type: "bind", $source, destination: $target, options: ["bind"]}]
            end)
        | if $grant[0].link then
            .hooks.createRuntime += [{path: $hook, timeout: 60, args: [$hook,
                ($grant[0] | .access.lanAddress, .link.subnet, .link.parent, .link.gateway // "")]}]
          else . end' "$1" > "$1.new"
    share_network "$grant" "$1.new" "$2"
    mv "$1.new" "$1"
}

action='' bundle='' log=/dev/stderr last=''
for argument; do
    case $argument in create | delete) action=${action:-$argument} ;; esac
    [ "$last" != --bundle ] || bundle=$argument
    [ "$last" != --log ] || log=$argument
    last=$argument
done

if [ "$action" = create ] && grep -qsF "$grants" "$bundle/config.json"; then
    (apply_grant "$bundle/config.json" "$last") < /dev/null >&2
    if [ $? = $owner_missing ]; then
        echo '{"level": "error", "msg": "the service whose network it joins is not running on this node"}' >> "$log"
        exit 1
    fi
elif [ "$action" = delete ] && [ -f "$stamps/$last" ]; then
    rm -f "$stamps/$last"
    forget_network "$last"
fi
exec runc "$@"
