package org.personalcontainers.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BootstrapReportTest {
  private static final BootstrapRun ONE =
      new BootstrapRun(30, List.of(TimedStep.parse("init 0 10"), TimedStep.parse("start 10 30")));
  private static final BootstrapRun TWO =
      new BootstrapRun(50, List.of(TimedStep.parse("init 0 20"), TimedStep.parse("start 20 50")));

  @Test
  void rejectsStepThatEndsBeforeItStarts() {
    assertThrows(IllegalArgumentException.class, () -> TimedStep.parse("init 10 9"));
  }

  @Test
  void rejectsMalformedStepLine() {
    assertThrows(IllegalArgumentException.class, () -> TimedStep.parse("init: done"));
  }

  @Test
  void stepTableShowsMediansOverRuns() {
    List<String> lines = ResultTables.steps("steps", List.of(ONE, TWO)).lines().toList();

    assertEquals(List.of("start", "15.0", "25.0", "20.0", "30.0"), columns(lines.get(2)));
  }

  @Test
  void timingTableShowsRatiosToFirstRow() {
    Timings reference = new Timings("reference", List.of(30.0, 30.0));
    Timings measured = new Timings("bootstrap", List.of(45.0, 60.0));
    String table = ResultTables.table("times", List.of(reference, measured));

    assertEquals(
        List.of("bootstrap", "52.5", "45.0", "60.0", "1.75", "1.50", "2.00"),
        columns(table.lines().toList().get(2)));
  }

  @Test
  void printsBootstrapTarget() {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    BootstrapBench.print(
        Map.of("reference", List.of(ONE)), new PrintStream(output, true, StandardCharsets.UTF_8));

    String text = output.toString(StandardCharsets.UTF_8);
    assertTrue(text.contains("Budget for bootstrap: 2.5 times the reference."), text);
  }

  @Test
  void traceListsStepsInMicroseconds() {
    String text = BenchTraceWriter.text(Map.of("reference", List.of(ONE)));

    assertTrue(
        text.replaceAll("\\s", "")
            .contains(
                "\"name\":\"start\",\"cat\":\"\",\"pid\":1,\"tid\":2,\"ts\":10000,\"dur\":20000"),
        text);
  }

  private static List<String> columns(String line) {
    return List.of(line.strip().split(" +", -1));
  }
}
