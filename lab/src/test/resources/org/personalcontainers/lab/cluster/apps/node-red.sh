refuse() {
  request 401 /flows
  request 401 /flows --json '[]'
  request 401 /endpoint-of-a-flow
}

# Deploys a flow that answers a request.
create() {
  request 200 /auth/token -d 'client_id=node-red-admin&grant_type=password&scope=*&username=admin' \
    --data-urlencode "password=$PASSWORD"
  request 200 /flow -H "Authorization: Bearer $(field access_token)" --json @- <<END
{"label": "$1", "nodes": [
  {"id": "$1-in", "type": "http in", "method": "get", "url": "/$1", "wires": [["$1-text"]], "x": 100, "y": 50},
  {"id": "$1-text", "type": "template", "template": "flow $1", "wires": [["$1-out"]], "x": 300, "y": 50},
  {"id": "$1-out", "type": "http response", "wires": [], "x": 500, "y": 50}]}
END
}

verify() {
  admin 200 "/$1"
  contains "flow $1"
}
