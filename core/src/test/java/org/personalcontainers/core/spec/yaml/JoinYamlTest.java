package org.personalcontainers.core.spec.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.yaml.JoinYaml.JoinFileParser;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;

class JoinYamlTest {
  private static final Path REFERENCE = Path.of("../docs/reference/join.yml");
  private static final JoinKey KEY =
      JoinKey.of("seventeen bytes!!".getBytes(StandardCharsets.UTF_8));

  private static List<String> problems(String text) {
    JoinFileResult result = JoinYaml.parse("join.yml", text);
    return assertInstanceOf(JoinFileResult.Invalid.class, result, result::toString)
        .problems()
        .stream()
        .map(FileProblem::toString)
        .toList();
  }

  private static JoinFile parseValid(String text) {
    JoinFileResult result = JoinYaml.parse("join.yml", text);
    return assertInstanceOf(JoinFileResult.Valid.class, result, result::toString).file();
  }

  @Test
  void referenceFileIsValid() throws IOException {
    JoinFile file = parseValid(Files.readString(REFERENCE));
    assertEquals(new ClusterName("home"), file.cluster());
    assertEquals(AgentAddress.parse("192.168.1.11"), file.managers().get(1));
  }

  @Test
  void minimalExampleInReferenceIsValid() throws IOException {
    List<String> minimal =
        Files.readAllLines(REFERENCE).stream()
            .filter(line -> line.startsWith("#     "))
            .map(line -> line.substring("#     ".length()))
            .toList();
    assertEquals(
        List.of(AgentAddress.parse("192.168.1.11")),
        parseValid(String.join("\n", minimal)).managers());
  }

  @Test
  void referenceDocumentsEveryKey() throws IOException {
    String reference = Files.readString(REFERENCE);
    JoinFileParser.KEYS.forEach(key -> assertTrue(reference.contains("\n# " + key + ": "), key));
  }

  @Test
  void reportsAllProblemsAtOnce() {
    assertEquals(
        List.of(
            "join.yml:1:10: cluster: invalid cluster name \"Home\"; use home",
            "join.yml:2:6: key: invalid join key: expected 28 letters and digits after pc-, found"
                + " 4; copy the key from the output of pcctl cluster key",
            "join.yml:3:12: managers[0]: invalid host name or IP address \"pi_1\"; use a value such"
                + " as pi1.local or 192.168.1.11",
            "join.yml:3:18: managers[1]: invalid IP address \"10.1\"; use an address such as"
                + " 192.168.1.11 or fd00::11",
            "join.yml:4:1: nodes: unknown key \"nodes\"; valid keys: cluster, key, managers"),
        problems("cluster: Home\nkey: pc-4f7k\nmanagers: [pi_1, 10.1]\nnodes: {}\n"));
  }

  @Test
  void reportsMissingValues() {
    assertEquals(
        List.of(
            "join.yml:1:1: cluster: missing required key; set it like this: cluster: home",
            "join.yml:1:1: managers: missing required key; set it like this: managers: [pi1.local,"
                + " 192.168.1.11]"),
        problems("key: " + KEY.reveal() + "\n"));
    assertEquals(1, problems("").size());
    assertEquals(
        List.of(
            "join.yml:3:11: managers: expected a list of nodes, found \"pi1.local\"; set it like"
                + " this: managers: [pi1.local]"),
        problems("cluster: home\nkey: " + KEY.reveal() + "\nmanagers: pi1.local\n"));
    assertEquals(1, problems("cluster: home\nkey: " + KEY.reveal() + "\nmanagers:\n").size());
    assertEquals(1, problems("cluster: home\nkey: " + KEY.reveal() + "\nmanagers: []\n").size());
  }

  /** No typo must cause the key to appear in a terminal or a log. */
  @Test
  void errorsNeverRevealKey() {
    Random random = new Random(4711);
    String original = "cluster: home\nkey: " + KEY.reveal() + "\nmanagers: [pi1.local]\n";
    String group = KEY.reveal().substring(8, 17);
    int rejected = 0;
    for (int i = 0; i < 3000; i++) {
      StringBuilder text = new StringBuilder(original);
      for (int typos = random.nextInt(3); typos >= 0; typos--) {
        int index = random.nextInt(22);
        text.replace(
            index,
            index + random.nextInt(2),
            random.nextBoolean()
                ? ""
                : " :{[\"'#-x\n&*!|".substring(random.nextInt(13)).substring(0, 1));
      }
      if (JoinYaml.parse("join.yml", text.toString()) instanceof JoinFileResult.Invalid invalid) {
        rejected++;
        assertFalse(invalid.toString().contains(group), text + "\n" + invalid);
      }
    }
    assertTrue(rejected > 1000, "only " + rejected + " inputs were rejected");
  }
}
