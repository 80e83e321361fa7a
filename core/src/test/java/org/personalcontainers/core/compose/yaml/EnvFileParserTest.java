package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.FileProblem;

class EnvFileParserTest {
  private static final VariableValues OVERRIDES =
      VariableValues.plain(Map.of("ABOVE", "sky", "SHELL", "sh"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      ignoreLeadingAndTrailingWhitespace = false,
      value = {
        "A=b~b",
        "A=~``",
        "A=\"\"~``",
        "export A=b~b",
        "  export   A =  b  ~b",
        "A: b~b",
        "A=b=c:d~b=c:d",
        "A=b # comment~b",
        "A=b# none~b# none",
        "A=#none~#none",
        "A= # comment~``",
        "A='b' # comment~b",
        "A=\"b # none\"#comment~b # none",
        "A='$ABOVE ${ABOVE}'~$ABOVE ${ABOVE}",
        "A='it\\'s'~it's",
        "A='a\\tb'~a\\tb",
        "A=\"{\\\"a\\\": 1}\"~{\"a\": 1}",
        "A=\"a\\tb\\\\c\\d\"~a\tb\\c\\d",
        "A=\"\\$ABOVE \\0101\"~$ABOVE A",
        "A=$ABOVE-${ABOVE}-${NO:-x}~sky-sky-x",
        "A=\"$ABOVE\"~sky",
        "A=a$$b~a$b",
        "A=b c  d~b c  d",
        "A=b\"c\"~b\"c\"",
        "A=é~é"
      })
  void parsesSingleLine(String line, String value) {
    assertEquals(Map.of("A", value), parse(line));
  }

  @Test
  void parsesMultipleLines() {
    assertEquals(
        Map.of("A", "1", "B", "two\nlines", "C", "1+two\nlines", "D", "a\n b", "ABOVE", "sky"),
        parse(
            """
            \ufeff# comment

            A=0
              # comment
            A=1
            B="two
            lines"\t# comment
            C="${A}+$B"\r
            D='a
             b'
            ABOVE
            UNSET # a name alone
            """));
  }

  @Test
  void overridesTakePrecedenceInInterpolation() {
    assertEquals(Map.of("ABOVE", "mine", "B", "sky"), parse("ABOVE=mine\nB=$ABOVE\n"));
  }

  @Test
  void acceptsEmptyFile() {
    assertEquals(Map.of(), parse(""));
    assertEquals(Map.of(), parse("# nothing\n\n"));
  }

  @Test
  void marksSecretsByName() {
    VariableValues values = values("DB_PASSWORD=hunter2\nDOMAIN=example.org\nB=x$DB_PASSWORD\n");
    assertFalse(values.toString().contains("hunter2"), values::toString);
    assertEquals(
        new VariableValue.Secret("xhunter2"), values.find(new VariableName("B")).orElseThrow());
    assertEquals(
        new VariableValue.Plain("example.org"),
        values.find(new VariableName("DOMAIN")).orElseThrow());
  }

  @Test
  void reportsAllErrorsAtOnce() {
    assertEquals(
        List.of(
            ".env:1:1: missing = after the variable name; use NAME=value, or start a comment with"
                + " #",
            ".env:2:1: invalid variable name \"1A\"; use letters, digits and underscores, and do"
                + " not start with a digit",
            ".env:3:3: B: UNSET is not set (also used in line 4); add UNSET=... to .env, or pass"
                + " --set UNSET=...; for a literal dollar sign, put the value in single quotes",
            ".env:5:4: D: missing closing brace after ${A; use ${A}, or $$ for a literal dollar"
                + " sign",
            ".env:6:7: E: unexpected text after the closing quote; put the whole value in one pair"
                + " of quotes, and start a comment with #",
            ".env:7:1: invalid variable name \"\"; use letters, digits and underscores, and do not"
                + " start with a digit",
            ".env:8:3: F: unterminated quoted value; add the closing quote"),
        problems(
            """
            some words here
            1A=b
            B=$UNSET
            C="x ${UNSET}"
            D=x${A
            E='a' b
            =x
            F="never
            G=closed
            """));
  }

  @Test
  void errorsDoNotRevealSecrets() {
    String messages =
        problems("A_TOKEN=hunter2\nB=${A_TOKEN\nC=${NO:?$A_TOKEN}\nD='hunter' 2\n").toString();
    assertFalse(messages.contains("hunter"), messages);
  }

  @Test
  void rejectsOversizedInput() {
    assertEquals(1, problems("A=b\n".repeat(300_000)).size());
    String doubling = "A0=aaaaaaaaaaaaaaaa\n";
    for (int i = 1; i < 30; i++) {
      doubling += "A%d=$A%d$A%d\n".formatted(i, i - 1, i - 1);
    }
    assertFalse(problems(doubling).isEmpty());
  }

  private static Map<String, String> parse(String text) {
    Map<String, String> parsed = new TreeMap<>();
    values(text).byName().forEach((name, value) -> parsed.put(name.value(), value.reveal()));
    return parsed;
  }

  private static VariableValues values(String text) {
    return switch (EnvFileParser.parse(".env", text, OVERRIDES)) {
      case EnvParseResult.Parsed(var values) -> values;
      case EnvParseResult.Invalid(var problems) -> throw new AssertionError(problems);
    };
  }

  private static List<String> problems(String text) {
    return switch (EnvFileParser.parse(".env", text, OVERRIDES)) {
      case EnvParseResult.Parsed(var values) -> throw new AssertionError(values);
      case EnvParseResult.Invalid(var problems) ->
          problems.stream().map(FileProblem::toString).toList();
    };
  }
}
