# Installs or upgrades Nextcloud, then starts cron and Apache.
set -eu
occ() { runuser -u www-data -- php /var/www/html/occ "$@"; }
sql() {
  php -r '
    $dsn = "pgsql:host=" . getenv("POSTGRES_HOST") . ";dbname=" . getenv("POSTGRES_DB");
    $password = file_get_contents(getenv("POSTGRES_PASSWORD_FILE"));
    try {
      (new PDO($dsn, getenv("POSTGRES_USER"), $password, [PDO::ATTR_TIMEOUT => 5]))->exec($argv[1]);
    } catch (PDOException $e) {
      fwrite(STDERR, $e->getMessage() . "\n");
      exit(1);
    }' "$1"
}

# The first start copies the program faster than a new volume grows.
[ -e /var/www/html/version.php ] || sh /etc/stack/grow.sh /var/www/html 1500

# The image gives up on the installation after two minutes without a database, and never tries again.
until sql 'SELECT 1'; do sleep 2; done

# A NAS may refuse this to root. Nextcloud checks the directory itself.
{ chown www-data:www-data "$NEXTCLOUD_DATA_DIR" && chmod 0770 "$NEXTCLOUD_DATA_DIR"; } || true
NEXTCLOUD_UPDATE=1 /entrypoint.sh true

# Without this check, Apache would offer the installer to every visitor.
status=$(occ status --output=json) || true
case $status in
  *'"installed":true'*) ;;
  *) echo "Nextcloud is not installed or cannot start; see the stack's README: $status" >&2; exit 1 ;;
esac
case $status in
  *'"needsDbUpgrade":true'*) occ upgrade ;;
esac
occ config:system:set trusted_domains 1 --value="$OVERWRITEHOST"
sync -f /var/www/html

# Only this container locks files, so all locks are stale. They would expire only after an hour.
sql 'DELETE FROM oc_file_locks' || true

/cron.sh &
exec apache2-foreground
