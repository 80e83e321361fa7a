# Telegraf saves its read positions only when it stops. After a crash or a power cut they are old,
# so skip the lines from more than a minute before the previous collector was last running.
since=0
if [ -e /state/running ] && [ ! /state/positions.json -nt /state/running ]; then
  since=$(($(stat -c %Y /state/running) - 60))
fi
# Telegraf does not start with an incomplete file.
grep -qs '}$' /state/positions.json || rm -f /state/positions.json
sh /etc/telegraf/link-containers.sh
SINCE=$since exec telegraf --config /etc/telegraf/telegraf.conf --unprotected --strict-env-handling
