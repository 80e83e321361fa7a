#!/bin/bash
# Usage: with-address.sh ADDRESS COMMAND...
# Swarm ignores ipv4_address. This script replaces the address that Docker assigned to the
# container's only interface, and then runs the command.
set -eu
address=$1
shift

read -r _ _ _ assigned _ < <(ip -4 -oneline address show dev eth0)
read -r _ _ gateway _ < <(ip -4 route show default)
ip -4 address flush dev eth0
# A fixed MAC address keeps the clients' ARP caches valid when the container is replaced.
IFS=. read -ra octets <<<"$address"
mac=$(printf '02:63:%02x:%02x:%02x:%02x' "${octets[@]}")
# The kernel rejects the MAC address until the previous container has stopped.
until ip link set eth0 address "$mac"; do
    if ((SECONDS > 30)); then
        echo "cannot set MAC address $mac; check that no other container uses $address" >&2
        exit 1
    fi
    sleep 1
done
ip address add "$address/${assigned#*/}" broadcast + dev eth0
ip route add default via "$gateway"
exec "$@"
