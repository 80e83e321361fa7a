#!/bin/sh
# Behaves like the upstream image: it finds the programs on the PATH and passes on its arguments.
# The first start creates the database with a temporary server that does not listen on TCP. Only
# clients in other containers need the password.
set -e
case $1 in -*) set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"
export PGDATA="${PGDATA:-/var/lib/postgresql/data}"
if [ "$(id -u)" = 0 ]; then
  mkdir -p "$PGDATA" /var/run/postgresql
  chown postgres "$PGDATA" /var/run/postgresql
  chmod 700 "$PGDATA"
  exec su -p -s /bin/sh postgres -c 'exec /entrypoint.sh "$@"' -- sh "$@"
fi
export PATH="/usr/local/sbin:$PATH:/usr/lib/postgresql/17/bin"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  export PGUSER="${POSTGRES_USER:-postgres}"
  # shellcheck disable=SC2086
  initdb --auth=trust --locale=C --username="$PGUSER" \
    ${POSTGRES_PASSWORD_FILE:+--pwfile=$POSTGRES_PASSWORD_FILE} $POSTGRES_INITDB_ARGS
  echo "listen_addresses = '*'" >> "$PGDATA/postgresql.conf"
  echo "host all all all scram-sha-256" >> "$PGDATA/pg_hba.conf"
  pg_ctl --wait --timeout=600 --options="-c listen_addresses=" start
  [ "${POSTGRES_DB:-postgres}" = postgres ] || psql --dbname=postgres -c "CREATE DATABASE \"$POSTGRES_DB\""
  for script in /docker-entrypoint-initdb.d/*.sql; do
    [ ! -f "$script" ] || psql --dbname="${POSTGRES_DB:-postgres}" --set=ON_ERROR_STOP=1 --file="$script"
  done
  pg_ctl --wait --timeout=600 --mode=fast stop
fi
exec "$@"
