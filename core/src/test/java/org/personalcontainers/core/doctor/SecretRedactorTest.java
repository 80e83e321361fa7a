package org.personalcontainers.core.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretRedactorTest {
  private final SecretRedactor redactor =
      new SecretRedactor(List.of("say \"hello\"\nsecond line", "no"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          join --token SWMTKN-1-49nj1cmql0-8vxv8rssmk pi1 | join --token [redacted] pi1
          key: pc-0123-4567-89ab-cdef-ghjk-mnpq-rstv      | key: [redacted]
          sent pcctl_0123456789abcdef_ABCDEF              | sent [redacted]
          Authorization: Bearer abc.def-123               | Authorization: Bearer [redacted]
          postgres://app:p@ss@db/shop                     | postgres://[redacted]@db/shop
          POST https://ntfy.example.org/topic?auth=1 failed | POST https://ntfy.example.org/[redacted] failed
          DB_PASSWORD=hunter2 PORT=80                     | DB_PASSWORD=[redacted] PORT=80
          {"apiToken": "two words", "port": 80}           | {"apiToken": "[redacted]", "port": 80}
          admin:$2y$05$abcdefghijklmnopqrstuv             | admin:[redacted]
          a -----BEGIN EC PRIVATE KEY----- MHcC -----END EC PRIVATE KEY----- b | a [redacted] b
          error: second line                              | error: [redacted]
          {"error": "say \\"hello\\""}                    | {"error": "[redacted]"}
          c2F5ICJoZWxsbyIKc2Vjb25kIGxpbmU=                | [redacted]=
          """)
  void removesSecret(String text, String expected) {
    assertEquals(expected, redactor.redact(text));
  }

  @Test
  void keepsOrdinaryLogLine() {
    String line =
        "node pi2: invalid join key; removing /var/lib/docker/containers/" + "3f".repeat(32);
    assertEquals(line, redactor.redact(line));
  }

  @Test
  void removesFragmentsOfValueFromSwarmTemplateError() {
    String line =
        "error=\"expanding env \\\"A=one{{two\\\": function \\\"two\\\" not defined\"\nnext";

    assertEquals(
        "error=\"expanding env \\\"A=[redacted]\nnext", new SecretRedactor(List.of()).redact(line));
  }
}
