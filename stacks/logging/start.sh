positions=/state/positions.json
# Telegraf does not start with an incomplete file.
grep -qs '}$' $positions || rm -f $positions

# Telegraf saves its read positions only when it stops. After a crash or a power cut they are old,
# so skip the lines from more than a minute before the previous collector was last running.
since=0
if [ -e /state/running ] && { [ ! -e $positions ] || [ /state/running -nt $positions ]; }; then
  since=$(($(stat -c %Y /state/running) - 60))
fi

sh /etc/telegraf/link-containers.sh
SINCE=$since exec telegraf --config /etc/telegraf/telegraf.conf --unprotected --strict-env-handling
