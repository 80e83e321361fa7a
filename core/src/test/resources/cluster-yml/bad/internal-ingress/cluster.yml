cluster: home
nodes:
  pi1: {address: 192.168.1.11}
ingress:
  internal: {address: 203.0.113.7, port: 443}
