package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.FileProblem;

/** Tests {@code x-settings} and {@code x-only-if}. */
class StackSettingsTest {
  private static final String FILE =
      """
      x-settings:
        DOMAIN: {type: domain, question: 'Under which domain?'}
        PORT: {type: number, default: 8080}
        ADMIN: {type: flag, default: "no", question: "The admin's page too?"}
        PASSWORD: {type: secret}
        MOTD:
      services:
        web: {image: 'nginx:${PORT}', hostname: '${DOMAIN}', user: '${PASSWORD}'}
        admin: {image: nginx, x-only-if: '${ADMIN}'}
      """;

  private static String problems(ComposeParseResult result) {
    return assertInstanceOf(ComposeParseResult.Invalid.class, result).problems().stream()
        .map(FileProblem::toString)
        .collect(Collectors.joining("\n"));
  }

  private static ComposeFile parse(Map<String, String> values) {
    ComposeParseResult result = ComposeYaml.parse("a.yml", FILE, VariableValues.plain(values));
    return assertInstanceOf(ComposeParseResult.Parsed.class, result, result::toString).file();
  }

  private static final Map<String, String> ALL =
      Map.of("DOMAIN", "a.example.org", "PASSWORD", "planted");

  @Test
  void listsSettingsInFileOrder() {
    List<StackSetting> settings = ComposeYaml.settings(FILE, VariableValues.NONE);
    assertEquals(
        List.of("DOMAIN", "PORT", "ADMIN", "PASSWORD", "MOTD"),
        settings.stream().map(setting -> setting.name().value()).toList());
    assertEquals(Optional.of("8080"), settings.get(1).defaultText());
    assertEquals("The admin's page too?", settings.get(2).question());
    assertTrue(settings.get(3).isSecret());
    assertEquals(StackSetting.Kind.TEXT, settings.get(4).kind());
  }

  @Test
  void appliesDefaults() {
    ComposeFile file = parse(ALL);
    assertTrue(ComposePrinter.print(file.document()).contains("nginx:8080"));
    assertEquals(Set.of(new ServiceName("web")), file.services().keySet());
  }

  @Test
  void keepsEnabledServiceAndRemovesExtensionKeys() {
    ComposeFile file = parse(Map.of("DOMAIN", "", "PASSWORD", "x", "ADMIN", "yes"));
    assertEquals(2, file.services().size());
    assertTrue(
        !ComposePrinter.print(file.document()).contains("x-"), "extension keys must be removed");
  }

  @Test
  void removesSecretOfDisabledService() {
    String text =
        """
        x-settings: {TOKEN: {type: secret, default: ""}}
        services:
          web: {image: nginx}
          admin: {image: nginx, secrets: [token], x-only-if: &admin '${TOKEN:+true}'}
        secrets:
          token: {environment: TOKEN, x-only-if: *admin}
        """;
    for (String token : List.of("", "planted")) {
      ComposeParseResult result =
          ComposeYaml.parse("a.yml", text, VariableValues.plain(Map.of("TOKEN", token)));
      ComposeFile file =
          assertInstanceOf(ComposeParseResult.Parsed.class, result, result::toString).file();
      assertEquals(token.isEmpty() ? 1 : 2, file.services().size());
      assertEquals(token.isEmpty() ? 0 : 1, file.secrets().size());
    }
  }

  @Test
  void removesServiceIfUnlessIsTrue() {
    String text = "services: {web: {image: nginx}, db: {image: redis, x-unless: '${URL:+true}'}}";
    for (String url : List.of("", "redis://other")) {
      ComposeParseResult result =
          ComposeYaml.parse("a.yml", text, VariableValues.plain(Map.of("URL", url)));
      ComposeFile file =
          assertInstanceOf(ComposeParseResult.Parsed.class, result, result::toString).file();
      assertEquals(url.isEmpty() ? 2 : 1, file.services().size());
    }
  }

  @Test
  void reportsMissingRequiredSettings() {
    String messages = problems(ComposeYaml.parse("a.yml", FILE, VariableValues.NONE));
    assertTrue(
        messages.contains("DOMAIN is not set") && messages.contains("--set DOMAIN="), messages);
    assertTrue(messages.contains("PASSWORD is not set"), messages);
  }

  @ParameterizedTest
  @CsvSource({"PORT,x1", "DOMAIN,a b", "ADMIN,perhaps"})
  void reportsInvalidValueWithItsPath(String name, String text) {
    Map<String, String> values =
        name.equals("DOMAIN")
            ? Map.of(name, text, "PASSWORD", "x")
            : Map.of(name, text, "DOMAIN", "a.b", "PASSWORD", "x");
    String messages = problems(ComposeYaml.parse("a.yml", FILE, VariableValues.plain(values)));
    assertTrue(messages.contains("x-settings." + name), messages);
    assertTrue(messages.contains(text), messages);
  }

  @Test
  void loginRequiresHtpasswdLine() {
    String text =
        "x-settings: {WHO: {type: login}}\nservices: {web: {image: nginx, user: '${WHO}'}}\n";
    String line = "me:$2y$08$" + "a".repeat(53);
    assertInstanceOf(
        ComposeParseResult.Parsed.class,
        ComposeYaml.parse("a.yml", text, VariableValues.plain(Map.of("WHO", line + "," + line))));
    String messages =
        problems(ComposeYaml.parse("a.yml", text, VariableValues.plain(Map.of("WHO", "planted"))));
    assertTrue(messages.contains("x-settings.WHO") && !messages.contains("planted"), messages);
  }

  @Test
  void conditionalSettingAppliesOnlyIfConditionIsSet() {
    StackSetting setting =
        ComposeYaml.settings("x-settings: {A: {when: B}}\nservices: {}\n", VariableValues.NONE)
            .getFirst();
    assertTrue(!setting.isApplicable(VariableValues.NONE));
    assertTrue(!setting.isApplicable(VariableValues.plain(Map.of("B", ""))));
    assertTrue(!setting.isApplicable(VariableValues.plain(Map.of("B", "false"))));
    assertTrue(setting.isApplicable(VariableValues.plain(Map.of("B", "example.org"))));
  }

  @Test
  void reportsInvalidDefault() {
    String messages =
        problems(
            ComposeYaml.parse(
                "a.yml",
                "x-settings: {A: {type: number, default: many}}\nservices: {web: {image: nginx}}\n",
                VariableValues.NONE));
    assertTrue(messages.contains("a.yml:1") && messages.contains("default:"), messages);
  }

  @Test
  void rejectsInvalidSettingDefinitions() {
    String messages =
        problems(
            ComposeYaml.parse(
                "a.yml",
                """
                x-settings:
                  A: {type: numbr}
                  B: {quest: what}
                  C-D: {type: text}
                services: {web: {image: nginx}}
                """,
                VariableValues.NONE));
    assertTrue(messages.contains("did you mean \"number\"?"), messages);
    assertTrue(messages.contains("unknown key \"quest\""), messages);
    assertTrue(messages.contains("invalid variable name"), messages);
  }

  @Test
  void doesNotRevealSecretSettingInErrors() {
    ComposeParseResult result =
        ComposeYaml.parse(
            "a.yml",
            FILE.replace("user: '${PASSWORD}'", "healthcheck: {retries: '${PASSWORD}'}"),
            VariableValues.plain(ALL));
    assertTrue(!problems(result).contains("planted"), problems(result));
  }
}
