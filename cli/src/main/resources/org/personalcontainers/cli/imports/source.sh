# shellcheck shell=sh
# Runs as root on the Compose host: sh -c SCRIPT sh ACTION ARGUMENT...
# It writes only to $state, and changes only whether containers run and restart.
set -eu
export LC_ALL=C
state=/var/lib/pcctl-import

fail() { echo "$1" >&2; exit 1; }

# DIRECTORY
describe() {
  for program in docker rsync flock; do
    command -v $program > /dev/null || fail "$program is not installed"
  done
  find / -maxdepth 0 -printf '' 2> /dev/null || fail "GNU find is not installed"
  [ -d "$1" ] || fail "$1 is not a directory"
  uname -n
  realpath "$1"
  docker version --format '{{.Server.Arch}}'
}

# DIRECTORY
containers() {
  all=$(docker ps --all --format '{{.ID}} {{.Label "com.docker.compose.project.working_dir"}}')
  echo "$all" | while read -r id directory; do
    # shellcheck disable=SC3013
    [ ! "$directory" -ef "$1" ] || docker container inspect --format '{{json .}}' "$id"
  done
}

# image|volume NAME
inspect() { docker "$1" inspect --format '{{json .}}' "$2"; }

# PATH
read_file() {
  [ -e "$1" ] || exit 44
  head -c 2M "$1"
}

# CONTAINER PATH
read_in_container() { docker cp --follow-link "$1:$2" - | tar -xO; }

# PATH. Prints the type, owner, bytes, entries, files whose format depends on the CPU, and mode.
measure() {
  if [ -f "$1" ]; then
    stat -L -c 'file %u:%g %s 1 0 %A' "$1"
  elif [ -d "$1" ]; then
    find "$1/" -ignore_readdir_race \( -name PG_VERSION -o -name '*.rrd' -o -name '*.mdb' \) -printf '%s 1\n' -o -printf '%s 0\n' |
      awk -v owner="$(stat -L -c %u:%g "$1")" '{ bytes += $1; native += $2 } END { printf "directory %s %.0f %d %d -\n", owner, bytes, NR, native }'
  else
    echo other 0:0 0 0 0 -
  fi
}

# PATH draft|verified. The server of rsync is at the other end of the standard streams.
send() {
  if [ -d "$1" ]; then path=$1/; else path=$(realpath "$1"); fi
  if [ "$2" = verified ]; then options=-cH; else options=--no-hard-links; fi
  exec 3<&0 4>&1 < /dev/null >&2
  rsync --archive --delete --numeric-ids --inplace $options --blocking-io \
    --rsh="sh -c 'exec 5<&0; cat <&5 >&4 & exec cat <&3' sh" "$path" cluster: && return
  # While the app runs, files can change or vanish as they are read.
  case $2$? in draft23 | draft24) ;; *) exit 1 ;; esac
}

# IMAGE
save() { docker save "$1"; }

# PROJECT CONTAINER ARGUMENT... Starts the stopped database where no client can reach it.
dump() {
  project=$1 container=$2; shift 2
  [ "$(docker container inspect --format '{{.State.Running}}' "$container")" = false ] || fail "the database was started again"
  docker container inspect --format '{{range .Config.Env}}{{println .}}{{end}}' "$container" |
    docker run --name="pcctl-dump-$project" --volumes-from="$container" --env-file=/dev/stdin "$@"
}

# PROJECT. Prints the scripts that would start it again.
markers() { [ ! -d "$state/$1" ] || find "$state/$1" -name '*.sh'; }

lock() {
  mkdir -p "$state/$1"
  exec 9> "$state/$1/lock"
  flock 9
}

# PROJECT MARKER APPS DATABASES. The marker is on the disk before anything changes.
# It skips the containers that were removed since, so that it can always delete itself.
stop() {
  lock "$1"
  [ -z "$(markers "$1")" ] || fail "another import has stopped the project"
  {
    echo "# Starts project $1 as it was before pcctl stack import. Stop the cluster's stack first."
    echo 'exec > /dev/null'
    echo "docker stop -t 60 pcctl-dump-$1 2> /dev/null"
    echo 'set -e'
    echo 'docker version'
    # shellcheck disable=SC2086
    starts=$(docker container inspect --format '{{.HostConfig.NetworkMode}} if docker container inspect {{.Id}} 2> /dev/null; then {{with .HostConfig.RestartPolicy}}docker update --restart={{or .Name "no"}}{{if ne (print .MaximumRetryCount) "0"}}:{{.MaximumRetryCount}}{{end}}{{end}} {{.Id}}{{if .State.Running}}; docker start {{.Id}}{{end}}; fi' $4 $3)
    # A container that joins the network of another can start only after it.
    printf '%s\n' "$starts" | sed -n '/^container:/!s/^[^ ]* //p'
    printf '%s\n' "$starts" | sed -n 's/^container:[^ ]* //p'
    echo "rm '$state/$1/$2'; sync -f $state"
  } > "$state/$1/new"
  sync "$state/$1/new"
  mv "$state/$1/new" "$state/$1/$2"
  sync "$state/$1" "$state" "${state%/*}"
  # shellcheck disable=SC2086
  {
    docker update --restart=no $3 $4
    sync -f "$(docker info --format '{{.DockerRootDir}}')"
    [ -z "$3" ] || docker stop $3
    [ -z "$4" ] || docker stop -t 60 $4
  } > /dev/null
}

# PROJECT MARKER. Does nothing if another import has stopped the project.
restart() {
  lock "$1"
  [ -e "$state/$1/$2" ] || return 0
  sh "$state/$1/$2" > /dev/null
}

"$@"
