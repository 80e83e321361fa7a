#!/bin/sh
# Behaves like the upstream image: it finds the programs on the PATH and passes on its arguments.
# The first start creates the database with a temporary server that does not listen on TCP. Only
# clients in other containers need the password.
set -e
case $1 in -*) set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"

# Each of these variables can also come from the file in NAME_FILE.
for name in POSTGRES_USER POSTGRES_PASSWORD POSTGRES_DB; do
  file=''
  eval "file=\$${name}_FILE"
  [ -n "$file" ] || continue
  export "$name=$(cat "$file")"
  unset ${name}_FILE
done
if [ "$(id -u)" = 0 ]; then
  mkdir -p "$PGDATA" /var/run/postgresql
  chown postgres "$PGDATA" /var/run/postgresql
  chmod 700 "$PGDATA"
  exec su -p -s /bin/sh postgres -c 'exec /entrypoint.sh "$@"' -- sh "$@"
fi
export PATH="/usr/local/sbin:$PATH:/usr/lib/postgresql/17/bin"
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  export PGUSER="${POSTGRES_USER:-postgres}"
  : "${POSTGRES_DB:=$PGUSER}"
  printf '%s\n' "$POSTGRES_PASSWORD" > /var/run/postgresql/password
  # shellcheck disable=SC2086
  initdb --auth=trust --locale=C --username="$PGUSER" \
    ${POSTGRES_PASSWORD:+--pwfile=/var/run/postgresql/password} $POSTGRES_INITDB_ARGS
  rm /var/run/postgresql/password
  echo "listen_addresses = '*'" >> "$PGDATA/postgresql.conf"
  echo "host all all all ${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >> "$PGDATA/pg_hba.conf"
  pg_ctl --wait --timeout=600 --options="-c listen_addresses=" start
  [ "$POSTGRES_DB" = postgres ] || psql --dbname=postgres -c "CREATE DATABASE \"$POSTGRES_DB\""
  for script in /docker-entrypoint-initdb.d/*.sql; do
    [ ! -f "$script" ] || psql --dbname="$POSTGRES_DB" --set=ON_ERROR_STOP=1 --file="$script"
  done
  pg_ctl --wait --timeout=600 --mode=fast stop
fi
exec "$@"
