services:
  db:
    image: postgres:17
    volumes: [a:/a, b:/b, c:/c, d:/d, e:/e]
volumes:
  a: {x-storage: blok}
  b: {x-storage: block, external: true}
  c: {x-storage: shared, driver_opts: {type: nfs}}
  d: {x-size: 50}
  e: {x-size: big}
