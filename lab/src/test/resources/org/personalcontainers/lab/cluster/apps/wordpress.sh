refuse() {
  request 403 /wp-admin/install.php
  request 401 /wp-json/wp/v2/posts -d title=guest
  request 302 '/wp-login.php?action=register' -i
  contains registration=disabled
}

login() {
  request 302 /wp-login.php -d log=admin --data-urlencode "pwd=$PASSWORD"
  request 200 '/wp-admin/admin-ajax.php?action=rest-nonce'
  nonce="X-WP-Nonce: $(cat body)"
}

create() {
  login
  request 201 /wp-json/wp/v2/posts -H "$nonce" -d "status=publish&title=$1&content=post+$1"
}

verify() {
  request 200 "/$1/"
  contains "post $1"
  login
}

# WordPress does not sync uploads, so only the backup has to keep this one.
create_later() {
  login
  echo "file $1" > "$1.txt"
  request 201 /wp-json/wp/v2/media -H "$nonce" -F "file=@$1.txt"
  field source_url | sed 's/\\//g; s|https://[^/]*||' > upload
}

verify_later() {
  request 200 "$(cat upload)"
  contains "file $1"
}
