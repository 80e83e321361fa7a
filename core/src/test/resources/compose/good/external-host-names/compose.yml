x-external-host-names:
  - blog.example.org
  - ${ALIAS:-www.example.org}
x-container-port: 2368
services:
  application:
    image: ghost:6
    hostname: blog
  cache:
    image: valkey/valkey:8
