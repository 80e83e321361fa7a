#!/bin/bash
# Manages the VPN clients. Each has a file with its host number, private key and preshared key.
set -euo pipefail
shopt -s nullglob
umask 077
cd /config/clients
subnet=${ADDRESS%.*}

fail() {
  echo "error: $1" >&2
  exit 1
}

load() {
  [[ -f $1 ]] || fail "client \"$1\" does not exist; to list the clients, run: client ls"
  read -r host key preshared <"$1"
}

server_configuration() {
  printf '[Interface]\nPrivateKey = %s\nListenPort = %s\n' "$(</config/server.key)" "$PORT"
  for client in *; do
    load "$client"
    printf '[Peer]\nPublicKey = %s\nPresharedKey = %s\nAllowedIPs = %s/32\n' \
      "$(wg pubkey <<<"$key")" "$preshared" "$subnet.$host"
  done
}

# Does not interrupt the other clients.
apply() {
  sync
  server_configuration | wg syncconf "$INTERFACE" /dev/stdin
}

add() {
  [[ ! -e $1 ]] || fail "client \"$1\" already exists; to print its configuration, run: client show $1"
  local used=" ${ADDRESS##*.} "
  for client in *; do
    load "$client"
    used+="$host "
  done
  for host in {1..254}; do
    if [[ $used != *" $host "* ]]; then
      echo "$host $(wg genkey) $(wg genpsk)" >../client.new
      mv ../client.new "$1"
      return
    fi
  done
  fail "$subnet.0/24 has no free address; to remove a client, run: client rm NAME"
}

show() {
  load "$1"
  cat <<END
[Interface]
PrivateKey = $key
Address = $subnet.$host/32

[Peer]
PublicKey = $(wg pubkey </config/server.key)
PresharedKey = $preshared
Endpoint = $ENDPOINT:$PORT
AllowedIPs = $ADDRESS/32
END
}

list() {
  local format='%-20s %-15s %s\n' time last
  printf "$format" NAME ADDRESS 'LAST HANDSHAKE'
  for client in *; do
    load "$client"
    read -r _ time < <(wg show "$INTERFACE" latest-handshakes | grep -F "$(wg pubkey <<<"$key")")
    last=never
    ((time == 0)) || last="$((EPOCHSECONDS - time))s ago"
    printf "$format" "$client" "$subnet.$host" "$last"
  done
}

[[ ${2-x} =~ ^[a-zA-Z0-9][a-zA-Z0-9_-]*$ ]] || fail "invalid client name \"$2\"; use letters, digits, - and _"
case "${1-} $#" in
  "add 2") add "$2"; apply; show "$2" ;;
  "show 2") show "$2" ;;
  "qr 2") load "$2"; show "$2" | qrencode -t ansiutf8 ;;
  "rm 2") load "$2"; rm "$2"; apply; echo "Removed client $2." ;;
  "ls 1") list ;;
  "sync 1") apply ;;
  *) fail "usage: client add NAME | show NAME | qr NAME | rm NAME | ls" ;;
esac
