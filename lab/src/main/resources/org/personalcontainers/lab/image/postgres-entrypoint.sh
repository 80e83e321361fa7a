#!/bin/sh
# As in the upstream image, the first start creates the database. Only clients in other containers
# need the password.
set -e
[ "$1" = postgres ] || exec "$@"
bin=/usr/lib/postgresql/17/bin
data=/var/lib/postgresql/data
mkdir -p "$data" /var/run/postgresql
chown postgres "$data" /var/run/postgresql
chmod 700 "$data"
if [ ! -s "$data/PG_VERSION" ]; then
  su postgres -c "$bin/initdb --auth=trust --locale=C --pgdata=$data \
    --username=${POSTGRES_USER:-postgres} ${POSTGRES_PASSWORD_FILE:+--pwfile=$POSTGRES_PASSWORD_FILE}"
  [ "${POSTGRES_DB:-postgres}" = postgres ] ||
    echo "CREATE DATABASE \"$POSTGRES_DB\"" | su postgres -c "$bin/postgres --single -D $data postgres"
  echo "host all all all scram-sha-256" >> "$data/pg_hba.conf"
fi
exec su postgres -c "exec $bin/postgres -D $data -h '*'"
