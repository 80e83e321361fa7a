#!/bin/sh
# Replaces dockerd in TREE, a mounted system disk with Docker 28, with a build of Docker 29's Go module.
# The client, containerd and runc stay.
#   docker-29.sh TREE
set -eu
tree=$1
module=github.com/moby/moby/v2
version=v2.0.0-beta.24
sum=h1:sWv7EckkDJhpraR9yUjkw1XeVf39+MWd58E22PYloNA=
export PATH="$PATH:/usr/local/go/bin" GOFLAGS='' GOWORK=off CGO_ENABLED=0

download=$(go mod download -json $module@$version)
case $download in
  *"\"Sum\": \"$sum\""*) ;;
  *) echo "checksum mismatch for $module@$version" >&2; exit 1 ;;
esac
source=$(echo "$download" | sed -n 's/.*"Dir": "\(.*\)",/\1/p')
release=$(sed -n 's/.*last: "\(.*\)"/\1/p' "$source/releases/versions.yaml")

dockerd=$tree$(chroot "$tree" sh -c 'PATH=/usr/sbin:/usr/bin command -v dockerd')
rm "$dockerd"
go -C "$source" build -trimpath -buildvcs=false -tags no_libnftables,exclude_graphdriver_btrfs \
  -ldflags "-s -X $module/dockerversion.Version=$release" -o "$dockerd" ./cmd/dockerd

# Docker 29 has these defaults by itself.
rm "$tree/etc/systemd/system/docker.service.d/docker-29-defaults.conf"
