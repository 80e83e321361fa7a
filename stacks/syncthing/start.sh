#!/bin/sh
# Sets the admin's password before the web interface starts.
set -eu
index=/var/syncthing/config/index-v2
stamp=/var/syncthing/stamp

# A restore deletes newer files, but leaves the index, so all devices would delete those files too.
# It also changes the ctime of every restored file, which is how this detects it.
if [ "$(stat -c %Z $stamp 2>/dev/null)" != "$(cat $index/stamp-ctime 2>/dev/null)" ]; then
  echo "The volume was restored or copied. Building a new index."
  rm -rf $index
fi
mkdir -p $index
touch $stamp
stat -c %Z $stamp > $index/stamp-ctime
chown "$PUID:$PGID" /var/syncthing
chown -hR "$PUID:$PGID" /var/syncthing/config

/bin/entrypoint.sh /bin/syncthing generate --no-port-probing --gui-user=admin --gui-password=- \
  < /run/secrets/admin_password
# Syncthing does not sync the key that it generates.
sync -f /var/syncthing
exec /bin/entrypoint.sh /bin/syncthing serve --no-browser
