cluster: home
nodes:
  pi1: {address: 192.168.1.11}
  pi2: {address: 192.168.1.12, labels: {media: "true"}}
  pi3: {address: 192.168.1.13}
