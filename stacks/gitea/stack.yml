# Gitea with SQLite. Every page and every repository needs a login, unless REQUIRE_LOGIN is off.
x-catalogue: {title: Gitea, category: Development, tested: true}
x-settings:
  GITEA_DOMAIN:
    type: domain
    question: Host name of Gitea, such as git.example.org
  ADMIN_PASSWORD: {type: password}
  REQUIRE_LOGIN: {type: flag, default: "yes"}
  SSH_PORT: {type: number, default: 2222}
  VOLUME_SIZE: {default: 128G}
  GITEA_MEMORY: {default: 768M}
  GITEA_VERSION: {default: 1.27.3}
x-notes: |
  Log in as admin, with the password ADMIN_PASSWORD. Git over SSH uses port ${SSH_PORT}.
x-external-host-names: ["${GITEA_DOMAIN}"]
x-container-port: 3000
services:
  application:
    image: gitea/gitea:${GITEA_VERSION}-rootless
    entrypoint: [/bin/sh, /start.sh]
    init: true
    configs:
      - {source: config, target: /etc/gitea/app.ini}
      - {source: start, target: /start.sh}
    secrets: [admin_password]
    networks: [proxy_isolated]
    ports: ["${SSH_PORT}:2222"]
    volumes:
      - data:/var/lib/gitea
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:3000/api/healthz"]
      interval: 10s
      retries: 6
      start_period: 10m
    deploy:
      resources:
        limits: {memory: "${GITEA_MEMORY}"}
networks:
  proxy_isolated: {external: true}
volumes:
  data: {x-size: "${VOLUME_SIZE}"}
configs:
  start: {file: ./start.sh}
  config:
    content: |
      RUN_USER = git
      WORK_PATH = /var/lib/gitea

      [server]
      DOMAIN = ${GITEA_DOMAIN}
      ROOT_URL = https://${GITEA_DOMAIN}/
      START_SSH_SERVER = true
      SSH_PORT = ${SSH_PORT}
      SSH_LISTEN_PORT = 2222
      LFS_START_SERVER = true
      LFS_JWT_SECRET_URI = file:/var/lib/gitea/keys/LFS_JWT_SECRET

      [database]
      DB_TYPE = sqlite3
      PATH = /var/lib/gitea/data/gitea.db
      ; In the other modes, a power cut can undo the last commit.
      SQLITE_JOURNAL_MODE = PERSIST
      ; Writers wait while a backup copies the database.
      SQLITE_TIMEOUT = 30000

      [repository]
      ROOT = /var/lib/gitea/repositories

      [git.config]
      core.fsync = all

      [security]
      INSTALL_LOCK = true
      SECRET_KEY_URI = file:/var/lib/gitea/keys/SECRET_KEY
      INTERNAL_TOKEN_URI = file:/var/lib/gitea/keys/INTERNAL_TOKEN

      [oauth2]
      JWT_SECRET_URI = file:/var/lib/gitea/keys/JWT_SECRET

      [service]
      DISABLE_REGISTRATION = true
      REQUIRE_SIGNIN_VIEW = ${REQUIRE_LOGIN}

      [openid]
      ENABLE_OPENID_SIGNIN = false
      ENABLE_OPENID_SIGNUP = false

      ; By default, these two have their own databases, which cannot be copied while Gitea runs.
      [queue]
      TYPE = channel
      [indexer]
      ISSUE_INDEXER_TYPE = db

      [log]
      LEVEL = Warn
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
