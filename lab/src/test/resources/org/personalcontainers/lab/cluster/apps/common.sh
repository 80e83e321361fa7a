# CatalogueAppsTest runs this file on a node, then an app's file, and then one of the app's functions:
#   refuse  checks that anonymous users cannot claim or use the app
#   create  stores the word $1 through the app, and returns as soon as the app has acknowledged it
#   verify  checks that the app returns the word $1
# The variables are HOST, PASSWORD, IMAGE, and ADDRESSES of the running nodes.
set -eu
# The directory is kept between the calls.
mkdir -p "/tmp/$HOST"
cd "/tmp/$HOST"
rm -f cookies

fail() {
  echo "$*; the last response was: $(head -c 1000 body)" >&2
  exit 1
}

# request STATUS PATH [CURL_OPTION...] goes through this node's ingress, and writes the file "body".
request() {
  expected=$1 path=$2
  shift 2
  : > body
  status=$(curl -ksS -m 60 -b cookies -c cookies -o body -w '%{http_code}' \
    --resolve "$HOST:443:127.0.0.1" "$@" "https://$HOST$path")
  [ "$status" = "$expected" ] || fail "$path returned $status instead of $expected"
}

admin() { request "$@" -u "admin:$PASSWORD"; }
contains() { grep -qF -- "$1" body || fail "$1 is missing"; }

# Prints a string field of the last JSON response.
field() { sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p" body | grep . || fail "$1 is missing"; }

# An app can replace these, for data that is created after the power cut and before the backup.
create_later() { create "$1"; }
verify_later() { verify "$1"; }
