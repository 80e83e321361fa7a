# The image starts even if it could not create the admin. The login page then forwards
# to a form that makes any visitor the admin, so the task must not become healthy.
page=$(curl -fsS -H 'X-Real-IP: 127.0.0.1' http://localhost:8000/accounts/login/) || exit 1
case $page in
  *location.href*/accounts/signup/*) echo "Paperless has no user"; exit 1 ;;
  *'type="password"'*) exit 0 ;;
  *) exit 1 ;;
esac
