<?php
// Waits for the database, and installs WordPress unless the site has an administrator.

function stack_connect(): mysqli
{
    while (true) {
        try {
            $db = mysqli_init();
            $db->options(MYSQLI_OPT_CONNECT_TIMEOUT, 5);
            @$db->real_connect(
                getenv('WORDPRESS_DB_HOST'),
                getenv('WORDPRESS_DB_USER'),
                file_get_contents(getenv('WORDPRESS_DB_PASSWORD_FILE')),
                getenv('WORDPRESS_DB_NAME')
            );
            return $db;
        } catch (mysqli_sql_exception $error) {
            echo 'Waiting for the database: ', $error->getMessage(), "\n";
            sleep(2);
        }
    }
}

function stack_has_administrator(mysqli $db): bool
{
    // An imported site can have another table prefix.
    foreach ($db->query("SHOW TABLES LIKE '%usermeta'")->fetch_all() as [$table]) {
        $query = "SELECT 1 FROM `$table` WHERE meta_key LIKE '%capabilities' AND meta_value LIKE '%administrator%'";
        if ($db->query($query)->num_rows > 0) {
            return true;
        }
    }
    return false;
}

$db = stack_connect();
if (stack_has_administrator($db)) {
    exit;
}

define('WP_INSTALLING', true);
if ($db->query('SHOW TABLES')->num_rows > 0) {
    // Accepts the tables of an interrupted installation.
    define('WP_REPAIRING', true);
}
$_SERVER['HTTP_HOST'] = getenv('SITE_DOMAIN');
require '/var/www/html/wp-load.php';
require ABSPATH . 'wp-admin/includes/upgrade.php';

add_filter('pre_wp_mail', '__return_true');
add_filter('pre_http_request', fn () => new WP_Error('installing', 'The site is not reachable yet.'));
wp_install(
    getenv('SITE_DOMAIN'),
    'admin',
    'admin@' . getenv('SITE_DOMAIN'),
    true,
    '',
    // The login form adds the same slashes.
    wp_slash(file_get_contents('/run/secrets/admin_password'))
);
update_option('permalink_structure', '/%postname%/');
delete_option('rewrite_rules');
echo "Installed WordPress.\n";
