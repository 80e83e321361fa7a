package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.privilege.ComposePrivileges;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;

class ComposePrivilegesTest {
  private static final StackName STACK = new StackName("blog");
  private static final String CLUSTER =
      """
      cluster: home
      nodes: {pi1: {address: 192.168.1.11}}
      networks:
        lan: {driver: macvlan, subnet: 192.168.1.0/24, gateway: 192.168.1.1, parent: eth0, pool: 192.168.1.208/28}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          volumes: [/var/run/docker.sock:/s] | | /var/run/docker.sock
          volumes: [/opt/docker/services/blog/..:/s] | | blog/..
          volumes: [/opt/docker/services/blog/./:/s] | | blog/./
          volumes: [/opt/docker/services/blog/:/s] | | services/blog/
          volumes: [/opt/docker/services/blog/a/link/../../b:/s] | | link
          volumes: [/opt/docker/services/blog2/x:/s] | | blog2
          volumes: [{type: bind, source: /, target: /s}] | | volumes: /
          volumes: ["/opt/docker/services/blog/{{.Service.Labels.up}}:/s"] | | .Service
          environment: {A: "{{range 9999999999}}x{{end}}"} | | environment: a template
          logging: {options: {tag: "{{pad .ID 999999999 9}}"}} | | logging: a template
          volumes: ["/opt/docker/services/blog/d:/d:rshared"] | | shared propagation
          volumes: [d:/s] | volumes: {d: {name: blog_a/../vault_data}} | special characters
          credential_spec: {file: /etc/shadow} | | credential_spec
          init: true | networks: {default: {ipam: {config: [{subnet: 192.168.1.0/24}]}}} | default has ipam
          environment: ["{{`={{range 9}}{{end}}`}}"] | | environment: a template
          deploy: {labels: ["traefik.http.services.a.loadbalancer.server.port=80@vault_app:80"]} | | must be a port number
          deploy: {labels: ["traefik.http.services.a.loadBalancer.Server.Scheme=http://vault_app/?"]} | | must be http, https or h2c
          deploy: {labels: ["traefik.http.services.a.loadbalancer.healthcheck.scheme=http://vault_app/?"]} | | must be http, https or h2c
          deploy: {labels: ["traefik.http.services.a.loadbalancer.healthcheck.path=//vault_app/"]} | | must be a path
          deploy: {labels: ["traefik.http.services.a.loadbalancer.healthcheck.path=http://vault_app/"]} | | must be a path
          deploy: {labels: ["traefik.http.services.a.loadbalancer.healthcheck.url=http://vault_app/"]} | | can affect other stacks
          volumes: ["${DIR}:/s"] | | /etc
          volumes: [/opt/docker/private:/s] | | /opt/docker/private
          networks: {proxy_traefik: {aliases: [smtp.example.org]}} | networks: {proxy_traefik: {external: true}} | smtp.example.org
          networks: {proxy_traefik: {aliases: [Traefik]}} | networks: {proxy_traefik: {external: true}} | belongs to the ingress
          networks: {proxy_traefik: {aliases: [tracing_jaeger]}} | networks: {proxy_traefik: {external: true}} | tracing_jaeger
          hostname: "{{.Service.Labels.x}}" | networks: {default: {external: true, name: proxy_traefik}} | .Service
          configs: [c] | configs: {c: {content: a, name: monitoring_rules}} | configs: c
          deploy: {labels: [traefik.tcp.routers.a.tls]} | | traefik.tcp
          volumes: [{type: npipe, source: /etc, target: /s}] | | type npipe
          volumes: [d:/s] | volumes: {d: {driver_opts: {type: none, o: bind, device: /}}} | d has a driver
          volumes: [d:/s] | volumes: {d: {driver: sshfs}} | d has a driver
          volumes: [d:/s] | volumes: {d: {external: true}} | d is external
          volumes: [d:/s] | volumes: {d: {name: nas_root}} | does not start with blog_
          labels: [org.personalcontainers.ingress=true] | | labels: org.personalcontainers.ingress
          labels: {org.personalcontainers.prometheus: true} | | labels: org.personalcontainers.prometheus
          devices: [/dev/net/tun] | | devices: /dev/net/tun
          x-lan-address: 192.168.1.60 | | x-lan-address: 192.168.1.60
          cap_add: [SYS_ADMIN] | | cap_add: SYS_ADMIN
          sysctls: [net.ipv4.ip_forward=1] | | sysctls: net.ipv4.ip_forward
          sysctls: {kernel.msgmax: 1} | | sysctls: kernel.msgmax
          logging: {driver: syslog} | | logging: driver syslog
          ports: ["443:443"] | | ports: 443
          ports: [{target: 22, published: 7670, mode: host}] | | ports: 7670
          networks: [host] | networks: {host: {external: true}} | host is not an overlay
          networks: [proxy_traefik] | networks: {proxy_traefik: {external: {name: host}}} | host is not an overlay
          init: true | networks: {default: {external: true, name: host}} | host is not an overlay
          networks: [lan] | networks: {lan: {external: true}} | lan is not an overlay
          networks: [n] | networks: {n: {name: core_portainer}} | does not start with blog_
          networks: [n] | networks: {n: {driver_opts: {vxlanid_list: "4097"}}} | or driver_opts
          networks: {n: {driver_opts: {a: b}}} | networks: {n: {}} | n has driver_opts
          secrets: [s] | secrets: {s: {external: true, name: core_portainer_password}} | secrets: s
          configs: [c] | configs: {c: {external: true}} | configs: c
          """)
  void namesServiceAndPrivilegedSetting(String service, String topLevel, String expected) {
    List<String> found = find(render(service, topLevel));

    assertEquals(1, found.size(), found.toString());
    assertTrue(found.getFirst().startsWith("service \"web\": "), found.toString());
    assertTrue(found.getFirst().contains(expected), found.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          volumes: [/opt/docker/services/blog/data/:/a, /b, d:/c] | volumes: {d: {}}
          tmpfs: [/tmp] |
          volumes: [d:/s] | volumes: {d: {name: "blog_d-{{.Task.Slot}}"}}
          environment: {A: '{{.Task.Slot}}-{{ index .Service.Labels "a" }}{{"{{"}}', B: '{"a": {"b": 1}}'} |
          networks: [proxy_traefik, n] | networks: {proxy_traefik: {external: true}, n: {driver_opts: {encrypted: ""}}}
          sysctls: {net.core.somaxconn: 1024} |
          cap_drop: [ALL] |
          ports: ["8080:80"] |
          logging: {driver: local, options: {max-size: 10m, max-file: 3, tag: "{{.Name}}"}} |
          deploy: {labels: ["traefik.http.middlewares.a.replacepathregex.replacement=/$$2/$${1}"]} |
          ulimits: {nofile: {soft: 1024, hard: 65536}, memlock: -1} |
          deploy: {labels: ["traefik.http.middlewares.a.chain.middlewares=b@swarm", "traefik.http.middlewares.b.compress=true"]} |
          configs: [c] | configs: {c: {content: "{{range 9}}{{end}}"}}
          configs: [c] | configs: {c: {content: '{{ secret "a" }}{{env "B"}}{{.Node.ID}}', template_driver: golang}}
          secrets: [s] | secrets: {s: {environment: DIR}}
          """)
  void acceptsOrdinarySettings(String service, String topLevel) {
    assertEquals(List.of(), find(render(service, topLevel)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{{range 9999999999}}x{{end}}", "{{ secret \"a\" | js | js }}"})
  void templateInConfigCanOnlyInsertValues(String content) {
    String config = "configs: {c: {content: '%s', template_driver: golang}}".formatted(content);

    List<String> found = find(render("configs: [c]", config));

    assertEquals(1, found.size(), found.toString());
    assertTrue(found.getFirst().startsWith("template_driver of blog_c"), found.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          logging: {options: {max-file: "9000000000000000000"}} | option max-file
          logging: {options: {mode: non-blocking, max-buffer-size: 900g}} | option max-buffer-size
          logging: {options: {cache-max-file: "9000000000000000000"}} | option cache-max-file
          ulimits: {rtprio: 99} | ulimits: rtprio
          oom_score_adj: -1000 | oom_score_adj
          deploy: {labels: ["traefik.http.middlewares.a.chain.middlewares=b,b", "traefik.http.middlewares.b.Chain.middlewares=c,c", "traefik.http.middlewares.c.compress=true"]} | lists another chain
          deploy: {labels: ["traefik.http.middlewares.a.chain.middlewares=elsewhere"]} | lists another chain
          deploy: {labels: ["traefik.http.middlewares.a.replacepathregex.replacement=$$1$$1"]} | at most once
          """)
  void refusesSettingThatCanStopDockerOrTheIngress(String service, String expected) {
    namesServiceAndPrivilegedSetting(service, "", expected);
  }

  @Test
  void labelsOfVolumeAreSmall() {
    for (String value : List.of("{{.Service.Labels}}", "a".repeat(2_001))) {
      assertEquals(
          List.of("the labels of d have a template or more than 2000 characters"),
          find(render("volumes: [d:/s]", "volumes: {d: {labels: {a: '" + value + "'}}}")));
    }
  }

  /** If one of these keys becomes supported, ComposePrivileges must check it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "privileged: true",
        "pid: host",
        "ipc: host",
        "userns_mode: host",
        "security_opt: [seccomp=unconfined]"
      })
  void unsupportedPrivilegedKeyIsNotDeployed(String setting) {
    assertEquals(render("restart: always", ""), render("restart: always\n    " + setting, ""));
  }

  @Test
  void unreadableFileCountsAsPrivileged() {
    assertEquals(1, find(new RenderedStack("[", new TreeMap<>(), new TreeMap<>())).size());
  }

  private static List<String> find(RenderedStack stack) {
    ClusterSpec spec =
        assertInstanceOf(ClusterSpecResult.Valid.class, ClusterYaml.parse("cluster.yml", CLUSTER))
            .spec();
    return new ComposePrivileges(
            spec, STACK, Optional.of(new HostPath("/opt/docker/services/blog")))
        .find(stack);
  }

  private static RenderedStack render(String service, String topLevel) {
    String text =
        "services:\n  web:\n    image: nginx\n    %s\n%s\n"
            .formatted(service, Objects.toString(topLevel, ""));
    ComposeParseResult parsed =
        ComposeYaml.parse("blog.yml", text, VariableValues.plain(Map.of("DIR", "/etc")));
    ComposeFile file =
        assertInstanceOf(ComposeParseResult.Parsed.class, parsed, parsed.toString()).file();
    return assertInstanceOf(RenderResult.Ready.class, ComposeYaml.render(file, STACK, Map.of()))
        .stack();
  }
}
