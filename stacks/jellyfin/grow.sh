# Usage: grow.sh DIRECTORY MEGABYTES
# A block volume starts with 1 GiB and grows only when it is 60% full. This reserves space in
# a temporary file until the volume has grown enough. It fails if the volume does not grow.
set -eu
directory=$1
space() { df -m --output="$1" "$directory" | tail -n 1 | tr -d ' '; }

while [ "$(space avail)" -lt "$2" ]; do
  echo "Waiting for $2 MB of free space in $directory"
  size=$(space size)
  missing=$((size * 70 / 100 - $(space used)))
  # The file is deleted while it is open, so a crash does not leave it behind.
  exec 3> "$directory/.grow"
  rm "$directory/.grow"
  [ "$missing" -le 0 ] || fallocate --length "${missing}M" /proc/self/fd/3
  seconds=0
  while [ "$(space size)" -le "$size" ]; do
    seconds=$((seconds + 1))
    [ "$seconds" -le 180 ] || { echo "The volume at $directory did not grow" >&2; exit 1; }
    sleep 1
  done
  exec 3>&-
  sync -f "$directory"
done
