# WordPress with MariaDB. The site is installed before the web server starts.
x-catalogue: {title: WordPress, category: Websites, tested: true}
x-settings:
  WORDPRESS_DOMAIN:
    type: domain
    question: Host name of the website, such as blog.example.org
  ADMIN_PASSWORD: {type: password}
  DB_PASSWORD: {type: password}
  DB_ROOT_PASSWORD: {type: password}
  VOLUME_SIZE: {default: 128G}
  WORDPRESS_MEMORY: {default: 768M}
  WORDPRESS_VERSION: {default: 7.1.2}
  MARIADB_VERSION: {default: 11.8.8}
x-notes: |
  Log in at https://${WORDPRESS_DOMAIN}/wp-admin/ as admin, with the password ADMIN_PASSWORD.
x-external-host-names: ["${WORDPRESS_DOMAIN}"]
x-container-port: 80
services:
  application:
    image: wordpress:${WORDPRESS_VERSION}
    user: www-data
    command: [sh, /start.sh]
    environment:
      WORDPRESS_DB_HOST: ${PCCTL_STACK:-wordpress}_db
      WORDPRESS_DB_NAME: wordpress
      WORDPRESS_DB_USER: wordpress
      WORDPRESS_DB_PASSWORD_FILE: /run/secrets/db_password
      WORDPRESS_CONFIG_EXTRA: define('WP_HOME', 'https://${WORDPRESS_DOMAIN}'); define('WP_SITEURL', WP_HOME);
      SITE_DOMAIN: ${WORDPRESS_DOMAIN}
    configs:
      - {source: start, target: /start.sh}
      - {source: install, target: /install.php}
      - {source: apache, target: /etc/apache2/conf-enabled/wordpress.conf}
    secrets: [admin_password, db_password]
    volumes:
      - site:/var/www/html
    labels:
      org.personalcontainers.backup.exclude: /var/www/html/wp-content/cache
    healthcheck:
      # A static file, because pages fail while WordPress updates itself.
      test: [CMD, curl, -fsS, -o, /dev/null, "http://127.0.0.1/wp-includes/images/blank.gif"]
      interval: 10s
      retries: 6
      start_period: 10m
    deploy:
      resources:
        limits: {memory: "${WORDPRESS_MEMORY}"}
  db:
    image: mariadb:${MARIADB_VERSION}
    environment:
      MARIADB_DATABASE: wordpress
      MARIADB_USER: wordpress
      MARIADB_PASSWORD_FILE: /run/secrets/db_password
      MARIADB_ROOT_PASSWORD_FILE: /run/secrets/db_root_password
      MARIADB_AUTO_UPGRADE: "1"
    secrets: [db_password, db_root_password]
    volumes:
      - db:/var/lib/mysql
    stop_grace_period: 1m
    healthcheck:
      # The temporary server that creates the database does not listen on TCP. It does not sync
      # its system tables either, so the first check does.
      test:
        - CMD-SHELL
        - >-
          MYSQL_PWD=$$(cat /run/secrets/db_password) mariadb-admin --host=127.0.0.1 --user=wordpress ping &&
          { [ -e /tmp/synced ] || { sync -f /var/lib/mysql && touch /tmp/synced; }; }
      interval: 10s
      start_period: 10m
    deploy:
      resources:
        limits: {memory: 512M}
volumes:
  site: {x-size: "${VOLUME_SIZE}"}
  db: {x-size: "${VOLUME_SIZE}"}
configs:
  start: {file: ./start.sh}
  install: {file: ./install.php}
  apache:
    content: |
      ServerName ${WORDPRESS_DOMAIN}
      # Each connection needs a process, and they must all fit into the memory limit.
      MaxRequestWorkers 10
      KeepAlive Off
      php_value upload_max_filesize 64M
      php_value post_max_size 64M
      # Visitors cannot claim the site, even if its database is lost.
      <LocationMatch "^/+wp-admin/+(install|setup-config)\.php">
        Require all denied
      </LocationMatch>
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
  db_password: {environment: DB_PASSWORD}
  db_root_password: {environment: DB_ROOT_PASSWORD}
