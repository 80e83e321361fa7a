# Applies the password and the retention on every start; the image's own script does so only for
# an empty volume. During this step, InfluxDB needs no login and listens only on loopback.
set -e
INFLUXDB_HTTP_AUTH_ENABLED=false INFLUXDB_HTTP_BIND_ADDRESS=127.0.0.1:8087 influxd &
until wget -qO /dev/null http://127.0.0.1:8087/ping 2>/dev/null; do
  kill -0 $!
  sleep 1
done
query() { influx -host 127.0.0.1 -port 8087 -execute "$1"; }
password=$(printf %s "$INFLUX_PASSWORD" | sed "s/['\\]/\\\\&/g")
if query 'SHOW USERS' | grep -q '^admin '; then
  query "SET PASSWORD FOR admin = '$password'"
else
  query "CREATE USER admin WITH PASSWORD '$password' WITH ALL PRIVILEGES"
fi
query 'CREATE DATABASE telegraf'
query "ALTER RETENTION POLICY autogen ON telegraf DURATION $RETENTION SHARD DURATION 1d"
kill $!
wait
exec influxd
