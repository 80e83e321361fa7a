refuse() {
  request 403 /api/v1/repos/search
  request 401 /api/v1/user -u admin:wrong
  request 403 /user/sign_up -d 'user_name=guest&email=guest@example.org&password=guest-0815&retype=guest-0815'
  # The installation form would be posted here.
  request 405 / -d admin_name=guest
}

# The commit is in Git, and the issue is in SQLite.
create() {
  admin 201 /api/v1/user/repos --json "{\"name\": \"$1\", \"auto_init\": true}"
  admin 201 "/api/v1/repos/admin/$1/contents/note" --json "{\"content\": \"$(echo "file $1" | base64)\"}"
  admin 201 "/api/v1/repos/admin/$1/issues" --json "{\"title\": \"issue $1\"}"
}

verify() {
  admin 200 "/api/v1/repos/admin/$1/raw/note"
  contains "file $1"
  admin 200 "/api/v1/repos/admin/$1/issues/1"
  contains "issue $1"
}
