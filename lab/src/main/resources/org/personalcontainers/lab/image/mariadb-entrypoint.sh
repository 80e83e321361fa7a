#!/bin/sh
# As in the upstream image, the first start creates the root password and one database.
set -e
[ "$1" = mariadbd ] || exec "$@"
mkdir -p /var/lib/mysql /run/mysqld
chown mysql /var/lib/mysql /run/mysqld
if [ ! -d /var/lib/mysql/mysql ]; then
  password=${MARIADB_ROOT_PASSWORD:-$(cat "$MARIADB_ROOT_PASSWORD_FILE")}
  mariadb-install-db --force --user=mysql --datadir=/var/lib/mysql --skip-test-db --skip-name-resolve \
    --auth-root-authentication-method=normal --innodb-log-file-size=8M >/dev/null
  mariadbd --user=mysql --datadir=/var/lib/mysql --innodb-log-file-size=8M --bootstrap <<END
flush privileges;
create user root@'%' identified by '$password';
grant all on *.* to root@'%' with grant option;
alter user root@localhost identified by '$password';
create database if not exists ${MARIADB_DATABASE:-app};
END
fi
exec "$@" --user=mysql --datadir=/var/lib/mysql --innodb-log-file-size=8M --skip-name-resolve
