#!/bin/sh
# Runs the registry, and collects garbage once a day or on SIGUSR1. The registry is read-only
# meanwhile, because the collector would delete the layers of an image that is being pushed.
config=/etc/registry/config.yml
echo "admin:$(cat /run/secrets/admin_hash),$USERS" | tr , '\n' > /tmp/htpasswd

start() {
  REGISTRY_STORAGE_MAINTENANCE_READONLY="{enabled: $1}" registry serve $config &
  server=$!
}

# Repeats the signal: a server that was just forked still has this shell's trap, and discards it.
stop() {
  while kill $server 2> /dev/null; do sleep 0.2; done
}

collect() {
  [ -d /var/lib/registry/docker/registry/v2/blobs ] || return
  stop
  start true
  echo "garbage collection started"
  registry garbage-collect --delete-untagged="$GC_DELETE_UNTAGGED" $config > /dev/null
  status=$?
  stop
  start false
  echo "garbage collection finished with exit code $status"
}

trap 'stop; exit 0' TERM INT
trap 'due=yes' USR1
start false
while kill -0 $server 2> /dev/null; do
  now=$(date -u +%F/%H)
  if [ "${now#*/}" -eq "$GC_HOUR" ] && [ "$now" != "$last" ]; then
    last=$now
    due=yes
  fi
  if [ -n "$due" ]; then
    due=
    collect
  fi
  sleep 10 &
  wait $!
done
exit 1
