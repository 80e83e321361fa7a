# Without IPVS, the port is open only on the broker's node.
client() {
  : > body
  for address in $ADDRESSES; do
    if nc -z -w 2 "$address" 1883; then
      docker run --rm --network=host "$IMAGE" "$@" -h "$address" > body 2>&1
      return
    fi
  done
  fail "no node has opened port 1883"
}

refuse() {
  ! client mosquitto_pub -t lab/guest -m guest || fail "an anonymous client can publish"
  contains 'not authorised'
  ! client mosquitto_pub -t lab/guest -m guest -u admin -P wrong || fail "any password works"
  contains 'not authorised'
}

create() {
  client mosquitto_pub -u admin -P "$PASSWORD" -t "lab/$1" -m "message $1" --qos 1 --retain || fail "cannot publish"
}

verify() {
  client mosquitto_sub -u admin -P "$PASSWORD" -t "lab/$1" -C 1 -W 10 || fail "no retained message"
  contains "message $1"
}
