#!/bin/sh
# As in the upstream image, the first start creates the root password, one database and its user,
# and already uses the server's options.
set -e
[ "$1" = mariadbd ] || exec "$@"
shift
mkdir -p /var/lib/mysql /run/mysqld
chown mysql /var/lib/mysql /run/mysqld
if [ ! -d /var/lib/mysql/mysql ]; then
  # Each variable can start with MYSQL_ instead, and can come from the file in NAME_FILE.
  for name in ROOT_PASSWORD USER PASSWORD DATABASE; do
    file='' value=''
    eval "file=\${MARIADB_${name}_FILE:-\$MYSQL_${name}_FILE} value=\${MARIADB_$name:-\$MYSQL_$name}"
    [ -z "$file" ] || value=$(cat "$file")
    export "MARIADB_$name=$value"
  done
  password=${MARIADB_ROOT_PASSWORD:-$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')}
  grant=
  if [ -n "$MARIADB_USER" ]; then
    grant="grant all on ${MARIADB_DATABASE:-app}.* to $MARIADB_USER@'%'"
    grant="$grant identified by '$MARIADB_PASSWORD';"
  fi
  mariadb-install-db --force --user=mysql --datadir=/var/lib/mysql --skip-test-db --skip-name-resolve \
    --auth-root-authentication-method=normal --innodb-log-file-size=8M "$@" >/dev/null
  mariadbd --user=mysql --datadir=/var/lib/mysql --innodb-log-file-size=8M "$@" --bootstrap <<END
flush privileges;
create user root@'%' identified by '$password';
grant all on *.* to root@'%' with grant option;
alter user root@localhost identified by '$password';
create database if not exists ${MARIADB_DATABASE:-app};
$grant
END
fi
exec mariadbd "$@" --user=mysql --datadir=/var/lib/mysql --innodb-log-file-size=8M --skip-name-resolve
