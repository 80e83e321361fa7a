# Miniflux, a feed reader, with its PostgreSQL database. "./pcctl lab up --demo" deploys this file.
x-settings:
  ADMIN_PASSWORD: {type: password}
  DB_PASSWORD: {type: password}
services:
  web:
    image: miniflux/miniflux:2.2.6
    environment:
      BASE_URL: https://${DOMAIN}/
      DATABASE_URL: postgres://miniflux:${DB_PASSWORD}@db/miniflux?sslmode=disable
      RUN_MIGRATIONS: "1"
      CREATE_ADMIN: "1"
      ADMIN_USERNAME: admin
      ADMIN_PASSWORD_FILE: /run/secrets/admin_password
    depends_on: [db]
    secrets: [admin_password]
    networks: [default, proxy_isolated]
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.miniflux.rule: Host(`${DOMAIN}`)
        traefik.http.services.miniflux.loadbalancer.server.port: "8080"
  db:
    image: postgres:17
    environment:
      POSTGRES_USER: miniflux
      POSTGRES_DB: miniflux
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    volumes:
      - data:/var/lib/postgresql/data
networks:
  proxy_isolated: {external: true}
volumes:
  data: {}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
  db_password: {environment: DB_PASSWORD}
