#!/bin/sh
# Starts two more projects with docker compose, as their owner would have: compose-host.sh REGISTRY/
set -eu
registry=$1
for image in postgres:17 miniflux/miniflux:2.2.6 mariadb:11.8; do
  docker tag $image "$registry$image"
  docker push --quiet "$registry$image"
done

mkdir -p /home/pi/miniflux /home/pi/notes /srv/notes
cd /home/pi/miniflux
printf 'REGISTRY=%s\nDB_PASSWORD=secret-0815\n' "$registry" > .env
printf secret-0815 > db-password
cat > compose.yaml <<'END'
services:
  miniflux:
    image: ${REGISTRY}miniflux/miniflux:2.2.6
    restart: unless-stopped
    ports: ["8080:8080"]
    depends_on: [db]
    environment:
      - DATABASE_URL=postgres://miniflux:${DB_PASSWORD}@db/miniflux?sslmode=disable
      - RUN_MIGRATIONS=1
      - CREATE_ADMIN=1
      - ADMIN_USERNAME=anna
      - ADMIN_PASSWORD=secret-4711
  db:
    image: ${REGISTRY}postgres:17
    restart: always
    stop_signal: SIGINT
    environment: {POSTGRES_USER: miniflux, POSTGRES_DB: miniflux, POSTGRES_PASSWORD_FILE: /run/secrets/password}
    secrets: [password]
    volumes: [miniflux-db:/var/lib/postgresql/data]
volumes:
  miniflux-db:
secrets:
  password: {file: db-password}
END
docker compose up --detach

cd /home/pi/notes
echo "REGISTRY=$registry" > .env
echo fixed > fixed.conf
echo old > state.txt
printf 'FROM alpine/sqlite:3.46.1\nRUN echo built > /built\nVOLUME /cache\nENTRYPOINT ["sleep", "999999"]\n' > Dockerfile
cat > compose.yml <<'END'
services:
  app:
    build: .
    stop_signal: SIGKILL
    restart: on-failure:3
    volumes: [/srv/notes:/notes, ./fixed.conf:/fixed.conf:ro, ./state.txt:/state.txt]
  postgres:
    image: ${REGISTRY}postgres:17
    environment: {POSTGRES_DB: notes}
  mariadb:
    image: ${REGISTRY}mariadb:11.8
    environment: {MARIADB_ROOT_PASSWORD_FILE: /run/secrets/password, MARIADB_DATABASE: notes}
    secrets: [password]
    volumes: [db:/var/lib/mysql]
volumes:
  db:
secrets:
  password: {file: ../miniflux/db-password}
END
echo 'services: {app: {environment: {GREETING: hello}}}' > compose.override.yml
DOCKER_BUILDKIT=0 docker compose create --build
