# Passes only if the first user exists, and creates it otherwise. The ingress routes only to healthy tasks.
set -eu
url=http://127.0.0.1:8123
# The API for this state is removed after onboarding, and a 404 would prove nothing.
ready() { grep -qs '"user"' /config/.storage/onboarding; }

curl -fsS -o /dev/null "$url/manifest.json"
if ready; then exit 0; fi
password=$(sed 's/["\\]/\\&/g' /run/secrets/admin_password)
printf '{"name":"admin","username":"admin","password":"%s","client_id":"%s/","language":"en"}' "$password" "$url" |
  curl -fsS -o /dev/null -H 'Content-Type: application/json' -d @- "$url/api/onboarding/users"
ready
