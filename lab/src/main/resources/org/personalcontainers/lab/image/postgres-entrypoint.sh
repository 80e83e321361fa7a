#!/bin/sh
# As in the upstream image, the first start initializes the data directory.
set -e
[ "$1" = postgres ] || exec "$@"
bin=/usr/lib/postgresql/17/bin
data=/var/lib/postgresql/data
mkdir -p "$data" /var/run/postgresql
chown postgres "$data" /var/run/postgresql
chmod 700 "$data"
[ -s "$data/PG_VERSION" ] || su postgres -c "$bin/initdb --auth=trust --locale=C --pgdata=$data"
exec su postgres -c "exec $bin/postgres -D $data"
