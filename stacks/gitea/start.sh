#!/bin/sh
# Creates the keys and the admin on the first start, and cleans up after a power cut.
set -eu
cd /var/lib/gitea
# The image's HOME and TMPDIR do not exist yet.
mkdir -p git /tmp/gitea keys data repositories

# The database appears last, so an interrupted first start is repeated.
if [ ! -e data/gitea.db ]; then
  chmod 700 keys
  for key in SECRET_KEY INTERNAL_TOKEN JWT_SECRET LFS_JWT_SECRET; do
    gitea generate secret "$key" > "keys/$key"
  done
  sed 's|/var/lib/gitea/data/gitea.db|/tmp/gitea/new.db|; s|= PERSIST|= MEMORY|' /etc/gitea/app.ini > /tmp/gitea/new.ini
  gitea --config /tmp/gitea/new.ini migrate
  gitea --config /tmp/gitea/new.ini admin user create --admin --username admin --email admin@example.invalid \
    --password "$(cat /run/secrets/admin_password)" --must-change-password=false
  mv /tmp/gitea/new.db .
  sync -f .
  mv new.db data/gitea.db
  sync -f .
fi

# No Git process runs now, so every lock is stale.
find repositories -mindepth 3 -type f -name '*.lock' -exec rm -f {} +
rm -f data/home/.gitconfig.lock
# Gitea does not sync the keys and hooks that it generates, so they can be empty.
for key in data/ssh/* data/jwt/*; do
  [ -s "$key" ] || rm -f "$key"
done
if [ -n "$(find repositories -maxdepth 5 -path '*.git/hooks/*' -type f -size 0 ! -name '*.sample' ! -path '*/proc-receive.d/*')" ]; then
  gitea admin regenerate hooks
fi

exec gitea web
