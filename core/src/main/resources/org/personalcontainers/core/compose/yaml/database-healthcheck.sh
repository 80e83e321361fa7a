# Added by Personal Containers. Arguments: ENGINE SECONDS [COMMAND...], the service's own check.
engine=$1 limit=$2 state=/dev/shm/.personal-containers
shift 2

# The temporary server that creates a database has no address for other containers, and is not
# process 1. MariaDB, MySQL and MongoDB listen only after their recovery.
grep -hsE ' 0+:0000 0A ' /proc/net/tcp /proc/net/tcp6 | grep -qvE '(00007F|01000000):[0-9A-F]{4} ' ||
  { grep -qxE 'postgres|mariadbd|mysqld|mongod' /proc/1/comm && grep -q ' 00010000 ' /proc/net/unix; } ||
  exit 1

if [ "$engine" = postgresql ] && command -v pg_isready >/dev/null; then
  port=$(sed -n 4p "${PGDATA:-/var/lib/postgresql/data}/postmaster.pid" 2>/dev/null)
  ask() { pg_isready -q -p "$port" -U "${POSTGRES_USER:-postgres}" -d postgres "$@"; result=$?; }
  ask -h 127.0.0.1
  [ $result != 2 ] || ask
  # After the crash of a backend, the server recovers in the same container.
  [ $result != 1 ] || [ ! -e $state-ready ] || exit 0
  [ $result = 0 ] || exit 1
fi

if "$@"; then
  touch $state-ready
  exit 0
fi

# Docker ignores failures until the first success, so a check that never passes is enforced here.
if [ ! -e $state-ready ]; then
  [ -e $state-failing ] || date +%s > $state-failing
  [ $(($(date +%s) - $(cat $state-failing))) -le "$limit" ] || kill 1
fi
exit 1
