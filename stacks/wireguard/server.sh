#!/bin/bash
# Creates the tunnel interface and its packet filter on the node, and removes both when it stops.
set -euo pipefail
umask 077

fail() {
  echo "error: $1" >&2
  exit 1
}

remove() {
  ip link delete "$INTERFACE" 2>/dev/null || true
  nft delete table inet pc_wireguard 2>/dev/null || true
}

hint='run "pcctl cluster edit", add "internal: {address: 10.12.0.1}" under "ingress:", and deploy again'
[[ $ADDRESS =~ ^[0-9.]+$ ]] || fail "ingress.internal.address is not a single IPv4 address; $hint"
# A container that was killed has left them behind.
remove
[[ $ADDRESS != 127.* && $(ip -4 -oneline address) != *" ${ADDRESS%.*}."* ]] ||
  fail "the tunnel needs its own subnet, but this node already uses that of ingress.internal.address $ADDRESS; $hint"
trap remove EXIT
trap 'exit 0' TERM INT

# The filter runs before NAT, so it covers ports that Docker publishes.
nft -f - <<END
table inet pc_wireguard {
  chain prerouting {
    type filter hook prerouting priority raw; policy accept;
    iifname "$INTERFACE" ip daddr $ADDRESS tcp dport { $TCP_PORTS } accept
    iifname "$INTERFACE" ip daddr $ADDRESS icmp type { echo-request, destination-unreachable } accept
    iifname "$INTERFACE" drop
  }
}
END

mkdir -p /config/clients
if [[ ! -s /config/server.key ]]; then
  wg genkey >/config/server.key
  sync
fi
printf '[Interface]\nAddress = %s/24\n' "$ADDRESS" >"/tmp/$INTERFACE.conf"
wg-quick up "/tmp/$INTERFACE.conf"
client sync
echo "listening on UDP port $PORT"
sleep infinity &
wait $!
