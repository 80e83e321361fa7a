# Runs in a database's container: sh -c SCRIPT sh ENGINE_ACTION
# The credentials come from the variables of the official images, and are in no command line of the node.

# Prints the first of these variables that is set, directly or as NAME_FILE.
setting() {
  for name; do
    eval "value=\${$name:-} file=\${${name}_FILE:-}"
    [ -z "$file" ] || value=$(cat "$file")
    [ -z "$value" ] || break
  done
  printf %s "$value"
}

postgresql_login() {
  PGUSER=$(setting POSTGRES_USER) PGPASSWORD=$(setting POSTGRES_PASSWORD)
  export PGUSER="${PGUSER:-postgres}" PGPASSWORD PGDATABASE=postgres
}
postgresql_dump() { exec pg_dumpall --no-password --lock-wait-timeout=600000; }
# The temporary server that initializes a database does not listen on TCP.
postgresql_ready() { pg_isready --quiet --host=127.0.0.1; }
# The superuser exists already. Some extensions cannot build an index with an empty search path.
postgresql_load() {
  LC_ALL=C sed -e '/^COPY .* FROM stdin;$/,/^\\\.$/b' \
    -e "/^CREATE ROLE \"\\{0,1\\}$PGUSER\"\\{0,1\\};\$/d" \
    -e "s/^\\(SELECT pg_catalog.set_config('search_path', '\\)', false);\$/\\1public, pg_catalog', false);/" |
    psql --no-psqlrc --no-password --quiet --set=ON_ERROR_STOP=1 >/dev/null
}

# With a random root password, the app's user can still dump its own database.
mariadb_login() {
  client=$(command -v mariadb || command -v mysql)
  user=root scope=--all-databases
  MYSQL_PWD=$(setting MARIADB_ROOT_PASSWORD MYSQL_ROOT_PASSWORD)
  export MYSQL_PWD
  if ! "$client" --user=root --execute='do 1' 2>/dev/null && [ -n "$(setting MARIADB_USER MYSQL_USER)" ]; then
    user=$(setting MARIADB_USER MYSQL_USER) MYSQL_PWD=$(setting MARIADB_PASSWORD MYSQL_PASSWORD)
    scope="--databases $(setting MARIADB_DATABASE MYSQL_DATABASE)"
  fi
}
mariadb_isroot() { [ "$user" = root ]; }
mariadb_dump() {
  if [ "$user" != root ] && [ "$(printf '%s\n' /var/lib/mysql/*/ | grep -cvE '/(mysql|sys|performance_schema|lost.found|[#.].*)/$')" -gt 1 ]; then
    echo "root cannot log in, and $user cannot dump all databases; set the current root password in MARIADB_ROOT_PASSWORD or MYSQL_ROOT_PASSWORD" >&2
    exit 1
  fi
  # shellcheck disable=SC2086
  exec "$(command -v mariadb-dump || command -v mysqldump)" --user="$user" --single-transaction --no-tablespaces \
    --routines --events --hex-blob --max-allowed-packet=1G --loose-set-gtid-purged=OFF $scope
}
mariadb_ready() { "$(command -v mariadb-admin || command -v mysqladmin)" --protocol=tcp --host=127.0.0.1 ping; }
mariadb_load() { exec "$client" --user="$user" --binary-mode --max-allowed-packet=1G; }
# The dump has replaced the users of the image's health check, whose file has a new password.
mariadb_import() {
  password=$(sed -n 's/^password=//p' /var/lib/mysql/.my-healthcheck.cnf 2>/dev/null)
  {
    cat
    [ -z "$password" ] || [ "$user" != root ] || for host in localhost 127.0.0.1 ::1; do
      printf "\nFLUSH PRIVILEGES; ALTER USER IF EXISTS healthcheck@'%s' IDENTIFIED BY '%s';\n" $host "$password"
    done
  } | mariadb_load
}

mongodb_login() { user=$(setting MONGO_INITDB_ROOT_USERNAME); }
# The tools read the password from a file, because standard input can be the dump.
mongodb_run() {
  [ -n "$user" ] || exec "$@"
  exec "$@" --username="$user" --authenticationDatabase=admin --config=/dev/fd/3 3<<END
password: '$(setting MONGO_INITDB_ROOT_PASSWORD | sed "s/'/''/g")'
END
}
mongodb_dump() { mongodb_run mongodump --archive; }
mongodb_ready() { [ "$(cat "/proc/${SERVER_PID:-1}/comm")" = mongod ] && mongodb_run mongodump --archive --db=admin --collection=none; }
mongodb_load() { mongodb_run mongorestore --archive --stopOnError; }

"${1%_*}_login"
"$1"
