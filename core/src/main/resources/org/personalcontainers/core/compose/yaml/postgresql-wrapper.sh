#!/bin/sh
# Personal Containers mounts this script as "postgres" and "initdb", first on the PATH of a
# PostgreSQL container. Both programs sync the data directory file by file, which takes minutes on a
# block volume. The script makes them sync the file system once instead.

name=${0##*/}
program=
IFS=:
for directory in $PATH; do
  if [ -x "$directory/$name" ] && ! [ "$directory/$name" -ef "$0" ]; then
    program=$directory/$name
    break
  fi
done
unset IFS
[ -n "$program" ] || { echo "$name: not found" >&2; exit 127; }

data=${PGDATA:-}
previous=
for argument; do
  case $previous in -D | --pgdata) data=$argument ;; esac
  case $argument in
    --pgdata=*) data=${argument#*=} ;;
    -D?*) data=${argument#-D} ;;
  esac
  previous=$argument
done

# On FUSE, such as the shared volume, a sync of the file system does not reach the disks.
is_on_ext4() {
  for path in "$data" "$data/pg_wal" "$data"/pg_tblspc/*; do
    [ "$path" = "$data" ] || [ -e "$path" ] || continue
    [ "$(stat -f -c %t "$path/." 2>/dev/null)" = ef53 ] || return 1
  done
}

# Fails unless the data is on ext4, and the image can sync a file system.
sync_data() {
  [ -n "$data" ] && is_on_ext4 && sync -f "$data" 2>/dev/null
}

if [ "$name" = initdb ]; then
  case " $* " in
    *" -X"* | *" --waldir"* | *" --xlogdir"* | *sync* | *" -S "* | *" -N "*) ;;
    *)
      if sync_data; then
        "$program" -N "$@" || exit
        echo "Personal Containers: syncing the data directory now, in one step"
        exec sync -f "$data"
      fi
      ;;
  esac
  exec "$program" "$@"
fi

# These options must come first, and start no server.
case ${1:-} in
  --single | --boot | --check | --describe-config | --help | --version | -V | -C | '-?') exec "$program" "$@" ;;
esac

# The sync also covers what the entrypoint has written, such as its line in pg_hba.conf.
# The query fails before version 14, which does not have the setting.
setting=recovery_init_sync_method
if sync_data && "$program" -C $setting "$@" >/dev/null 2>&1; then
  config=$("$program" -C config_file "$@")
  if ! grep -qsi "^[[:space:]]*$setting" "$config" "${config%/*}"/*.conf "${config%/*}"/*.d/*.conf "$data/postgresql.auto.conf"; then
    # A later option overrides this one.
    set -- -c $setting=syncfs "$@"
  fi
fi
exec "$program" "$@"
