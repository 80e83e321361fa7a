# Docker's log files contain no labels. Link each container's directory as
# /links/ID/STACK,SERVICE,NAME, so that Telegraf can read the labels from the path.
value() { grep -o "\"$1\":\"$2[A-Za-z0-9_.-]*\"" "$config" | head -n 1 | cut -d '"' -f 4 | tr -d /; }

for config in /containers/*/config.v2.json; do
  directory=${config%/*}
  links=/links/${directory##*/}
  if [ ! -d "$links" ] && [ -f "$config" ]; then
    labels=$(value com.docker.stack.namespace),$(value com.docker.swarm.service.name),$(value Name /)
    mkdir "$links" && ln -s "$directory" "$links/$labels"
  fi
done
for links in /links/*; do
  [ -d "/containers/${links##*/}" ] || rm -rf "$links"
done
