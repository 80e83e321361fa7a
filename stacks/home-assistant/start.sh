# Home Assistant rejects requests from a proxy that it does not trust. It reverts an http section
# in configuration.yaml unless a user confirms it within five minutes, so this writes the stored
# settings instead. Home Assistant migrates format 1 and adds its defaults.
set -eu
file=/config/.storage/http
if [ ! -s "$file" ]; then
  mkdir -p "${file%/*}"
  cat > "$file" <<END
{
  "key": "http",
  "version": 1,
  "minor_version": 1,
  "data": {
    "server_port": 8123,
    "use_x_forwarded_for": true,
    "trusted_proxies": ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"]
  }
}
END
fi
exec /init
