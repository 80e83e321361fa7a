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
ip link set eth0 address "$(printf '02:63:%02x:%02x:%02x:%02x' "${octets[@]}")"
ip address add "$address/${assigned#*/}" broadcast + dev eth0
ip route add default via "$gateway"
exec "$@"
