# Opens a shell through a pseudo-terminal, resizes the window, presses Ctrl-C, exits with 7, and prints the output.
# Then it ends a second session with SIGTERM. After each session, it prints whether the terminal was restored.
#   exec-terminal.sh COMMAND
set -eu
cd "$(mktemp -d)"
cat > session <<END
tty > tty; stty rows 30 cols 100; before=\$(stty -g)
for round in 1 2; do
    sh -c 'echo \$\$ > pid; exec $1'
    code=\$?
    [ "\$(stty -g)" = "\$before" ] && echo "round \$round: exit code \$code, terminal restored"
done
END
mkfifo keys
timeout 200 script -qefc "sh session" output < keys > /dev/null &
exec 3> keys
running() { kill -0 $! || { cat output >&2; exit 9; }; }
await() { until grep -q "$1" output 2> /dev/null; do running; sleep 0.1; done; }
# The quotes keep the echo of a command from matching its output.
await '# '
printf 'echo size""=$(stty size)\r' >&3
await 'size=30 100'
stty -F "$(cat tty)" rows 40 cols 120
printf 'until [ "$(stty size)" = "40 120" ]; do sleep 0.1; done; echo re""sized\r' >&3
await resized
printf "sh -c 'echo wait\"\"ing; exec sleep 600'\r" >&3
await waiting
printf '\003' >&3
await '\^C'
printf 'echo status""=$?\r' >&3
await 'status=130'
printf 'exit 7\r' >&3
await 'round 1'
printf 'echo sec""ond\r' >&3
await second
kill "$(cat pid)"
wait $! || true
cat output
