#!/bin/sh
# Installs docker compose, adds two users, and starts Gitea with a file of 1 GiB: compose-host.sh SSH-KEY
set -eu
apt-get -q update
apt-get -q -y --no-install-recommends install sudo docker-compose
for user in pi anna; do
  useradd --create-home --groups sudo $user
  echo $user:correct-horse | chpasswd
  mkdir /home/$user/.ssh
  echo "$1" > /home/$user/.ssh/authorized_keys
done
echo 'pi ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/pi

mkdir -p /home/pi/gitea/data /home/pi/gitea/config
cd /home/pi/gitea
cat > docker-compose.yml <<'END'
services:
  server:
    image: gitea/gitea:1.25.5-rootless
    container_name: gitea
    command: web
    restart: always
    volumes:
      - ./data:/var/lib/gitea
      - ./config:/etc/gitea
      - /etc/timezone:/etc/timezone:ro
    ports: ["3000:3000"]
END
cat > config/app.ini <<'END'
RUN_USER = git
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = PERSIST
SQLITE_TIMEOUT = 30000
[security]
INSTALL_LOCK = true
[api]
MAX_RESPONSE_ITEMS = 100000
[queue]
TYPE = channel
[indexer]
ISSUE_INDEXER_TYPE = db
[log]
LEVEL = Warn
END
mkdir data/git
chown -R 1000:1000 data config
docker compose run --rm server migrate
docker compose run --rm server admin user create --admin --username anna --password secret-4711 \
  --email anna@example.invalid --must-change-password=false
docker compose run --rm server admin user generate-access-token --username anna --scopes all --raw | tail -1 > /root/token
head -c 1G /dev/urandom > data/large
echo old > data/first; ln data/first data/second
docker compose up --detach
curl -sSf --retry 120 --retry-delay 1 --retry-all-errors http://127.0.0.1:3000/api/healthz
curl -sSf -u "anna:$(cat /root/token)" --json '{"username": "team"}' http://127.0.0.1:3000/api/v1/orgs
