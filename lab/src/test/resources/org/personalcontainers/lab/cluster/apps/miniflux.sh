refuse() {
  request 401 /v1/categories
  request 401 /v1/categories -u admin:wrong
  request 401 /v1/users --json '{"username": "guest", "password": "guest-0815", "is_admin": true}'
}

create() { admin 201 /v1/categories --json "{\"title\": \"$1\"}"; }

verify() {
  admin 200 /v1/categories
  contains "\"$1\""
}
