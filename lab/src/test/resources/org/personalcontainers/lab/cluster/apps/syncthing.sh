refuse() {
  request 403 /rest/noauth/auth/password --json '{"username": "admin", "password": "wrong"}'
  # Without the token, the request would also fail if Syncthing had no password.
  read_token
  request 403 /rest/config -H "$token"
  contains Forbidden
}

read_token() {
  request 200 /
  token=$(awk '$6 ~ /^CSRF-Token/ { print "X-" $6 ": " $7 }' cookies)
}

login() {
  request 204 /rest/noauth/auth/password --json "{\"username\": \"admin\", \"password\": \"$PASSWORD\"}"
  read_token
}

# The key and the folder's settings are in the block volume. The patterns are a file on the shared volume.
create() {
  login
  request 200 /rest/system/status -H "$token"
  field myID > "device-$1"
  request 200 /rest/config/folders -H "$token" --json "{\"id\": \"$1\", \"path\": \"/files/$1\"}"
  request 200 "/rest/db/ignores?folder=$1" -H "$token" --json "{\"ignore\": [\"pattern-$1\"]}"
}

verify() {
  login
  request 200 /rest/system/status -H "$token"
  contains "$(cat "device-$1")"
  request 200 "/rest/db/ignores?folder=$1" -H "$token"
  contains "pattern-$1"
  request 200 "/rest/db/scan?folder=$1" -H "$token" -X POST
}
