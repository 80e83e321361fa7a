#!/bin/sh
# Builds the password file from the admin's secret and the users in the volume.
set -eu
umask 077
password=$(cat /run/secrets/admin_password)

printf 'admin:%s\n' "$password" > /tmp/passwords
mosquitto_passwd -U /tmp/passwords
touch /mosquitto/data/users
sed '/^admin:/d' /mosquitto/data/users >> /tmp/passwords

# The health check reads these options, which keeps the password out of its command line.
printf '%s\n' '-u admin' "-P $password" > /tmp/mosquitto_sub

exec mosquitto -c /mosquitto/config/mosquitto.conf
