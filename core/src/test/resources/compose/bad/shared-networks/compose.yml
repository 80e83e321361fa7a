services:
  vpn: {image: a, deploy: {replicas: 2}}
  host: {image: a, network_mode: host}
  missing: {image: a, network_mode: "service:none"}
  outside: {image: a, network_mode: "container:gluetun"}
  first: {image: a, network_mode: "service:second"}
  second: {image: a, network_mode: "service:first"}
  on-host: {image: a, network_mode: "service:host"}
  global: {image: a, network_mode: "service:vpn", deploy: {mode: global}}
  own-settings:
    image: a
    network_mode: service:vpn
    ports: ["80:80"]
    dns: 1.1.1.1
    sysctls: {net.ipv4.ip_forward: 1}
