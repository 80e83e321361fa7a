# Passes only if Immich has an admin, and creates one otherwise. The ingress routes only to healthy tasks.
set -eu
api=http://localhost:2283/api
ready() {
  config=$(curl -fsS "$api/server/config") || exit 1
  # In maintenance mode, the server reports nothing else, and has no sign-up.
  printf %s "$config" | grep -Eq '"(isInitialized|maintenanceMode)": *true'
}

if ready; then exit 0; fi
password=$(sed 's/["\\]/\\&/g' /run/secrets/admin_password)
printf '{"name":"admin","email":"%s","password":"%s"}' "$ADMIN_EMAIL" "$password" |
  curl -fsS -o /dev/null -H 'Content-Type: application/json' -d @- "$api/auth/admin-sign-up"
ready
