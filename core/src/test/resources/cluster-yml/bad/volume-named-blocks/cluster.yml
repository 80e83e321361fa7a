cluster: home
nodes:
  pi1: {address: 192.168.1.11}
  pi2: {address: 192.168.1.12}
  pi3: {address: 192.168.1.13}
storage:
  volumes:
    blocks: {mount: /srv/blocks}
