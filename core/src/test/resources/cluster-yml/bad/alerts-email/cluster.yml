cluster: home
nodes:
  pi1: {address: 192.168.1.11}
alerts:
  email: {to: [], server: smtp.example.org:25, tls: none, user: me, password: secret:smtp}
  heartbeat: ping.example.org/canary
