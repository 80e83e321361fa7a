# Unless Jellyfin knows that the ingress is a proxy, it gives every client the rights of the LAN.
set -eu
file=/config/config/network.xml
if [ ! -s "$file" ]; then
  mkdir -p "${file%/*}"
  cat > "$file" <<END
<NetworkConfiguration>
  <KnownProxies>
    <string>10.0.0.0/8</string>
    <string>172.16.0.0/12</string>
    <string>192.168.0.0/16</string>
  </KnownProxies>
</NetworkConfiguration>
END
fi

# Jellyfin refuses to start with less than 2 GiB of free space.
sh /etc/stack/grow.sh /config 2100
exec /jellyfin/jellyfin
