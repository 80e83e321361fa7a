cluster: home
nodes:
  pi1: {address: 192.168.1.11}
ingress:
  domain: example.org
  ui: internal
