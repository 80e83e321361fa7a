services:
  web:
    image: nginx
    ports:
      - "192.168.1.5:8080:80"
      - "[fd00::1]:8081:80"
      - {target: 80, published: 81, host_ip: 192.168.1.5}
      - 80:80:80
      - eighty
      - "70000:80"
      - "80-90:80-85"
      - "90-80:80"
      - 80:80/tpc
      - {published: 80}
      - {target: 80, mode: hots, protocol: tcp}
  one: {image: a, ports: ["443:443", "9000-9010:80"]}
  two: {image: a, ports: ["443:8443", "443:443/udp", "9005:80", {target: 1, published: 443, mode: host}]}
  three:
    image: a
    ports:
      - "22:22"
      - 7000-7700:80
      - "4789:81/udp"
      - {target: 82, published: 24135}
      - {target: 22, published: 22, mode: host}
      - "4789:83"
      - "123456:84"
