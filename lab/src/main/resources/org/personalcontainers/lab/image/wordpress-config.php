<?php
// Reads the variables of the upstream image that the wordpress stack sets.
foreach (['DB_HOST', 'DB_NAME', 'DB_USER'] as $name) {
    define($name, getenv("WORDPRESS_$name"));
}
define('DB_PASSWORD', file_get_contents(getenv('WORDPRESS_DB_PASSWORD_FILE')));
define('DB_CHARSET', 'utf8mb4');
$table_prefix = 'wp_';
if (($_SERVER['HTTP_X_FORWARDED_PROTO'] ?? '') === 'https') {
    $_SERVER['HTTPS'] = 'on';
}
eval(getenv('WORDPRESS_CONFIG_EXTRA'));

// In the lab, requests to the internet or to the site's own name would only time out.
define('WP_HTTP_BLOCK_EXTERNAL', true);
define('DISABLE_WP_CRON', true);

require_once ABSPATH . 'wp-settings.php';
