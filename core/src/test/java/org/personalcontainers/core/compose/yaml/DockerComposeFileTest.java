package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;

class DockerComposeFileTest {
  private static String file(String key) {
    return "services:\n  web:\n    image: nginx\n    " + key + "\n";
  }

  private static String print(String text) {
    return DockerComposeFile.print(
        assertInstanceOf(
                ComposeParseResult.Parsed.class,
                ComposeYaml.parseStored("-", text, VariableValues.NONE))
            .file());
  }

  @Test
  void printsLongSyntaxAndOnlyUsedSecrets() {
    assertEquals(
        """
        services:
          web:
            image: nginx
            volumes:
              - type: volume
                source: a
                volume:
                  nocopy: true
                target: /a
              - type: bind
                source: "/srv/$$x"
                bind:
                  propagation: rslave
                target: /b
                read_only: true
            ports:
              - target: 53
                published: 5353
                protocol: udp
                mode: ingress
              - "8000-8001:80-81/tcp"
            networks:
              back: {}
            sysctls:
              net.core.somaxconn: "2"
              net.ipv4.tcp_keepalive_time: "60"
            cap_drop:
              - CHOWN
              - NET_RAW
            secrets:
              - source: used
            deploy:
              labels:
                a: "b=c"
        volumes:
          a: {}
        networks:
          back: {}
        secrets:
          used:
            external: true
        """,
        print(
            """
            services:
              web:
                image: nginx
                volumes: ["a:/a:ro,nocopy,rw", "/srv/$$x:/b:z,rslave,ro"]
                ports: ["0.0.0.0:5353:053/UDP", "8000-8001:80-81"]
                networks: [back]
                sysctls: [net.core.somaxconn=1, net.core.somaxconn=2]
                cap_drop: [cap_chown]
                secrets: [used]
                deploy: {labels: [a=b=c]}
            volumes: {a: {}}
            networks: {back: {}}
            secrets: {used: {external: true}, unused: {driver: vault, name: other}}
            """));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cap_add: [net_raw]",
        "cap_add: [NET_ADMIN]",
        "cap_add: [ALL]",
        "network_mode: host"
      })
  void keepsRawSocketsWhereAnAdminHasGrantedThem(String key) {
    assertFalse(print(file(key)).contains("cap_drop"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          volumes: ["/a:/x\\0/host\\0/"] | services.web.volumes[0]: the value contains a NUL character
          environment: {"A\\0": b} | the value contains a NUL character
          volumes: ["/a:/m:ro,\\n,rw"] | services.web.volumes[0]: the value contains the control character U+000A
          volumes: ["/a:/m:readonly"] | unknown mount option "readonly"
          volumes: [{type: bind, source: /a, target: /m, bind: {propagation: up}}] | propagation: unknown value
          sysctls: ["a=1\\r"] | control character U+000D
          ports: ["1-15000", "2-15000"] | more than 20000 ports
          cap_drop: ["CHOWN,KILL"] | invalid capability
          """)
  void rejectsWhatDockerCouldReadDifferently(String key, String expected) {
    String problems =
        assertInstanceOf(
                ComposeParseResult.Invalid.class,
                ComposeYaml.parse("-", file(key), VariableValues.NONE))
            .problems()
            .toString();
    assertTrue(problems.contains(expected), problems);
  }

  @Test
  void storedFileWithUnknownOptionStaysReadableAndReadOnly() {
    String printed = print(file("volumes: [\"/a:/m:ro,\\n,rw\"]"));
    assertTrue(printed.contains("target: /m\n        read_only: true\n"), printed);
  }
}
