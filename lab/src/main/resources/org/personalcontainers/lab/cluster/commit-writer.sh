# Commits numbered rows, and reports each acknowledged commit to the lab. Runs in the database's container.
# After an error it starts again under a new ID, so the rows of one ID have no gaps.
#   write DATABASE HOST PORT CLIENT...
statements() {
  id=$(cat /proc/sys/kernel/random/uuid)
  n=0
  echo "create table if not exists commits (writer text, n integer, primary key (writer, n));"
  while sleep "${pause:?}"; do
    n=$((n + 1))
    echo "insert into commits values ('$id', $n);" || return
    echo "select 'committed $1 $id $n';"
  done
}
write() {
  database=$1 host=$2 port=$3
  shift 3
  while sleep 0.2; do
    statements "$database" | "$@" | nc "$host" "$port"
  done
}
