# An app that adds numbered rows to a database all the time. A request with the password gets the
# number of rows, the highest number, and the content of a shared file.
x-external-host-names: ["${PCCTL_STACK}.lab.test"]
services:
  application:
    image: @IMAGE@
    secrets: [counter-password]
    stop_signal: SIGKILL
    # While the database is away, Docker forwards its name. Without the internet, that hangs for
    # seconds and prolongs the measured outage. This address refuses at once.
    dns: 127.0.0.1
    environment: {VERSION: "1"}
    volumes: ["/opt/docker/services/${PCCTL_STACK}/files:/files", "@APP_MOUNT@"]
    entrypoint:
      - sh
      - -c
      - |
        mkdir -p /www/cgi-bin && cd /www
        cat > /sql <<'END'
        #!/bin/sh
        read -r password < /run/secrets/counter-password
        export PGPASSWORD=$$password MYSQL_PWD=$$password
        exec @CLIENT@ "$$1"
        END
        cat > cgi-bin/rows <<'END'
        #!/bin/sh
        rows=$$(/sql 'select count(*), max(n) from t') && printf '\r\n%s %s' "$$rows" "$$(cat /files/note)"
        END
        chmod +x /sql cgi-bin/rows
        echo "/:admin:$$(cat /run/secrets/counter-password)" > /httpd.conf
        busybox httpd -c /httpd.conf
        while sleep 0.5; do
          /sql 'create table if not exists t (n int primary key); insert into t select coalesce(max(n), 0) + 1 from t'
        done >/dev/null 2>&1
@DATABASE@
volumes:
  data: {x-size: 256M}
  local: {x-storage: local}
secrets:
  counter-password: {external: true}
