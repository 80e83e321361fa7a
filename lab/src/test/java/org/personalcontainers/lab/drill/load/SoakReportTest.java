package org.personalcontainers.lab.drill.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.drill.load.SoakReport.Availability;
import org.personalcontainers.lab.drill.load.SoakReport.Probe;
import org.personalcontainers.lab.drill.load.SoakReport.Resource;

class SoakReportTest {
  private final SoakReport report = new SoakReport();

  @BeforeEach
  void allowLongOutages() {
    report.addAction("power-cut", Duration.ofMinutes(5), 0, 300);
  }

  @Test
  void rejectsOutageBeyondTheBudgetOfItsAction() {
    report.addHealthyStatus("pi1", 0);
    report.addAction("partition", Duration.ofMinutes(1), 400, 600);
    outage(399, 459);
    outage(700, 710);
    assertEquals(List.of(), report.failures());

    report.addAction("partition", Duration.ofMinutes(1), 720, 790);
    outage(720, 781);
    outage(800, 811);
    assertEquals(2, report.failures().size());
  }

  @Test
  void allowsOnePauseOfDockerWithinOutage() {
    report.addHealthyStatus("pi1", 0);
    report.addAction("partition", Duration.ofMinutes(1), 400, 900);
    outage(400, 490);
    report.addDockerPause(429);
    report.addDockerPause(491);
    assertEquals(1, report.failures().size());

    report.addDockerPause(450);
    assertEquals(List.of(), report.failures());
    assertEquals(1, report.delayedByDocker().size());

    outage(600, 691);
    report.addDockerPause(640);
    report.addDockerPause(680);
    assertEquals(1, report.failures().size());
  }

  @Test
  void allowsOnlyThePartOfAnEarlierPauseThatOverlapsTheOutage() {
    report.addHealthyStatus("pi1", 0);
    report.addAction("deployment", Duration.ofSeconds(30), 400, 900);
    outage(500, 540);
    report.addDockerPause(509);
    assertEquals(1, report.failures().size());

    report.addDockerPause(510);
    assertEquals(List.of(), report.failures());
  }

  @Test
  void singleResponseDoesNotEndOutage() {
    report.addHealthyStatus("pi1", 0);
    outage(700, 706);
    outage(707, 713);
    assertEquals(1, report.failures().size());
  }

  private void outage(int start, int end) {
    report.addProbe(Probe.APP, start, false);
    report.addProbe(Probe.APP, end - 5, false);
    report.addProbe(Probe.APP, end, true);
  }

  @Test
  void rejectsHealthyStatusOnlyInLastingOutage() {
    outage(100, 300);
    report.addHealthyStatus("pi1", 99 + SoakReport.LASTING_SECONDS);
    report.addHealthyStatus("pi1", 297);
    assertEquals(List.of(), report.failures());

    report.addHealthyStatus("pi1", 100 + SoakReport.LASTING_SECONDS);
    assertEquals(1, report.failures().size());
  }

  @Test
  void doesNotAddUpSeparateOutages() {
    outage(0, 100);
    outage(101, 200);
    report.addHealthyStatus("pi1", 194);
    assertEquals(List.of(), report.failures());
  }

  @Test
  void evaluatesOutageThatHasNotEnded() {
    report.addProbe(Probe.WEB, 0, false);
    report.addHealthyStatus("pi1", 150);
    report.addProbe(Probe.WEB, 200, false);
    assertEquals(1, report.failures().size());
    assertEquals(Set.of(Probe.WEB), report.failingProbes());
  }

  @Test
  void failsIfNoStatusWasRecorded() {
    assertEquals(1, report.failures().size());
  }

  @Test
  void attributesOutagesToActionsByTime() {
    report.addAction("partition", SoakReport.STALL, 0, 100);
    report.addAction("backup", SoakReport.STALL, 100, 200);
    report.addAction("partition", SoakReport.STALL, 200, 300);
    outage(70, 110);
    outage(210, 230);
    assertEquals(new Availability(75, 30), report.availability("partition", Probe.APP));
    assertEquals(new Availability(90, 10), report.availability("backup", Probe.APP));
    assertEquals(new Availability(100, 0), report.availability("backup", Probe.WEB));
    assertTrue(report.text().contains("75.0"));
  }

  @Test
  void rejectsResourceThatExceededItsLimitBeforeRestart() {
    Resource memory = Resource.AGENT_RSS_MB;
    report.addHealthyStatus("pi1", 0);
    report.addResource(memory, "pi1", memory.limit);
    assertEquals(List.of(), report.failures());

    report.addResource(memory, "pi1", memory.limit + 1);
    report.addResource(memory, "pi1", 1);
    assertEquals(1, report.failures().size());
    assertTrue(report.text().contains(report.failures().getFirst()));
  }
}
