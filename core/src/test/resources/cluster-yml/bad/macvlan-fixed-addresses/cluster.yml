cluster: home
nodes:
  pi1: {address: 192.168.1.11}
networks:
  lan:
    driver: macvlan
    subnet: 192.168.1.0/24
    gateway: 192.168.1.1
    parent: eth0
    pool: 192.168.1.208/28
    addresses:
      in_pool: 192.168.1.209
      outside: 192.168.2.53
      router: 192.168.1.1
      node: 192.168.1.11
      first: 192.168.1.53
      second: 192.168.1.53
      invalid: pi1
