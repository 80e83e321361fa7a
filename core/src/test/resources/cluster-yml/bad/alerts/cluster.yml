cluster: home
nodes:
  pi1: {address: 192.168.1.11}
alerts:
  grace: 5
  severity: info
  ntfy: {url: https://ntfy.example.org, token: tk_canary}
  email: {to: [me], server: smtp.example.org, password: canary}
  webhook: {url: https://hooks.example.org/canary, format: slack}
  heartbeat: https://me:canary@ping.example.org/abc
