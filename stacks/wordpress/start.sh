#!/bin/sh
# Installs WordPress on the first start, and then starts Apache.
set -eu
cd /var/www/html

# The image's own script would not finish an interrupted copy. Here, it only writes wp-config.php.
if [ ! -s wp-config.php ]; then
  cp -R /usr/src/wordpress/. .
  sync -f .
  docker-ensure-installed.sh true
  sync -f .
fi

php /install.php
exec apache2-foreground
