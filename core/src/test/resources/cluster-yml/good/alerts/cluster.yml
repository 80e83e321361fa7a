cluster: home
nodes:
  pi1: {address: 192.168.1.11}
alerts:
  email: {to: me@example.org, server: smtp.example.org:465, user: me, password: secret:smtp}
  webhook: {url: secret:slack_url, format: slack}
