services:
  db:
    image: postgres:17
    volumes: [data:/var/lib/postgresql/data, cache:/cache]
volumes:
  data: {x-storage: block, x-size: 1.5G}
  cache: {x-storage: local, x-size: 1G}
