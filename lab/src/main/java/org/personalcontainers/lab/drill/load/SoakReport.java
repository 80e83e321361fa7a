package org.personalcontainers.lab.drill.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Evaluates the measurements of {@link SoakDrill}. Times are seconds since its start. Thread-safe.
 */
final class SoakReport {
  /** The health checks must notice an outage within this time. They probe a route once a minute. */
  static final int LASTING_SECONDS = 120;

  /** The budget for an outage while nothing fails or moves. It allows one request to time out. */
  static final Duration STALL = Duration.ofSeconds(10);

  private static final int MIN_UPTIME_SECONDS = 5;

  /**
   * Before 29.6, Docker loses the response if two network syncs between the same nodes overlap. A
   * task whose node joins a network then starts after this timeout, which cannot be configured.
   */
  private static final int DOCKER_PAUSE_SECONDS = 30;

  enum Probe {
    WEB,
    APP,
    LOGIN,
    GITEA,
    POSTGRES,
    SQLITE
  }

  /** A quantity on each node, with its limit and the script that prints it. */
  enum Resource {
    AGENT_RSS_MB(200, rss("agent")),
    MANAGER_RSS_MB(250, rss("manager")),
    AGENT_DESCRIPTORS(300, "ls " + process("agent") + "/fd | wc -l"),
    MANAGER_DESCRIPTORS(300, "ls " + process("manager") + "/fd | wc -l"),
    OUT_OF_MEMORY_ERRORS(
        0,
        "journalctl -q -o cat -u personal-containers-agent -u personal-containers-manager | grep -F java.lang.OutOfMemoryError | wc -l"),
    LOGS_MB(500, "du -smcx /var/log /run/log /var/lib/docker/containers | tail -n 1 | cut -f 1"),
    RAFT_STORE_MB(32, "du -sm /var/lib/personal-containers/manager/raft | cut -f 1");

    final long limit;
    final String script;

    Resource(long limit, String script) {
      this.limit = limit;
      this.script = script;
    }

    private static String process(String daemon) {
      return "/proc/$(systemctl show -P MainPID personal-containers-" + daemon + ")";
    }

    private static String rss(String daemon) {
      return "awk '/^VmRSS/ {print int($2 / 1024)}' " + process(daemon) + "/status";
    }
  }

  private record Period(double start, double end) {
    double overlap(Period other) {
      return Math.max(0, Math.min(end, other.end) - Math.max(start, other.start));
    }
  }

  /** The period ends at the next success. Until then, it ends at the last failure. */
  private record Outage(Period period, double lastFailure) {}

  private final Map<Probe, List<Outage>> outages = new EnumMap<>(Probe.class);
  private final Set<Probe> failing = EnumSet.noneOf(Probe.class);
  private final TreeMap<Double, String> healthy = new TreeMap<>();
  private final Map<String, List<Period>> actions = new TreeMap<>();
  private final Map<Resource, Map<String, List<Long>>> resources = new EnumMap<>(Resource.class);
  private final Map<String, Duration> budgets = new TreeMap<>();
  private final List<String> errors = new ArrayList<>();
  private final Set<Period> dockerPauses = new HashSet<>();

  /** Returns whether the result starts or ends an outage. */
  synchronized boolean addProbe(Probe probe, double time, boolean succeeded) {
    List<Outage> list = outages.computeIfAbsent(probe, _ -> new ArrayList<>());
    if (failing.contains(probe)) {
      Outage open = list.removeLast();
      list.add(
          new Outage(
              new Period(open.period().start(), time), succeeded ? open.lastFailure() : time));
    } else if (!succeeded) {
      list.add(new Outage(new Period(time, time), time));
    }
    return succeeded ? failing.remove(probe) : failing.add(probe);
  }

  synchronized Set<Probe> failingProbes() {
    return Set.copyOf(failing);
  }

  synchronized void addHealthyStatus(String node, double time) {
    healthy.put(time, node);
  }

  synchronized void addAction(String name, Duration budget, double start, double end) {
    budgets.put(name, budget);
    actions.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Period(start, end));
  }

  synchronized void addResource(Resource resource, String node, long value) {
    resources
        .computeIfAbsent(resource, _ -> new TreeMap<>())
        .computeIfAbsent(node, _ -> new ArrayList<>())
        .add(value);
  }

  synchronized void addDockerPause(double end) {
    dockerPauses.add(new Period(end - DOCKER_PAUSE_SECONDS, end));
  }

  synchronized void addError(String error) {
    errors.add(error);
  }

  /** Returns why the drill has failed, or an empty list. */
  synchronized List<String> failures() {
    List<String> failures = new ArrayList<>(errors);
    if (healthy.isEmpty()) {
      failures.add("no HEALTHY status was recorded");
    }
    outages.forEach((probe, list) -> {
      joined(list)
          .forEach(
              period -> checkBudget(probe, period, allowance(period)).ifPresent(failures::add));
      for (Outage outage : list) {
        Period period = outage.period();

        var status = healthy.ceilingEntry(period.start() + LASTING_SECONDS);
        if (status != null && status.getKey() <= outage.lastFailure()) {
          failures.add(
              "%s reported HEALTHY at %.0f s, but %s was down from %.0f s to %.0f s"
                  .formatted(
                      status.getValue(), status.getKey(), probe, period.start(), period.end()));
        }
      }
    });
    resources.forEach((resource, nodes) ->
        nodes.forEach((node, values) -> {
          long highest = Collections.max(values);
          if (highest > resource.limit) {
            failures.add(
                "%s on %s reached %d; the limit is %d"
                    .formatted(resource, node, highest, resource.limit));
          }
        }));
    return failures;
  }

  /** An app that answers only now and then is not back yet. */
  private static List<Period> joined(List<Outage> outages) {
    List<Period> periods = new ArrayList<>();
    for (Outage outage : outages) {
      Period next = outage.period();
      boolean continues =
          !periods.isEmpty() && next.start() - periods.getLast().end() < MIN_UPTIME_SECONDS;
      periods.add(continues ? new Period(periods.removeLast().start(), next.end()) : next);
    }
    return periods;
  }

  /**
   * Returns the part of the outage that one pause took. The pause can start earlier, because Swarm
   * prepares a new task before it stops the old one. A pause that outlasts the outage has not
   * caused it.
   */
  private double allowance(Period outage) {
    return dockerPauses.stream()
        .filter(pause -> pause.end() <= outage.end())
        .mapToDouble(outage::overlap)
        .max()
        .orElse(0);
  }

  /** Returns the outages that are within their budget only without a pause of Docker. */
  synchronized List<String> delayedByDocker() {
    List<String> delayed = new ArrayList<>();
    outages.forEach((probe, list) ->
        joined(list).stream()
            .filter(period -> checkBudget(probe, period, allowance(period)).isEmpty())
            .forEach(period -> checkBudget(probe, period, 0).ifPresent(delayed::add)));
    return delayed;
  }

  /** An outage belongs to the action during which most of it happened. */
  private Optional<String> checkBudget(Probe probe, Period outage, double allowance) {
    double seconds = outage.end() - outage.start();
    Optional<String> action =
        actions.entrySet().stream()
            .filter(it ->
                it.getValue().stream().anyMatch(period -> period.overlap(outage) > seconds / 2))
            .map(Map.Entry::getKey)
            .findFirst();
    long budget = action.map(budgets::get).orElse(STALL).toSeconds();
    return seconds <= budget + allowance
        ? Optional.empty()
        : Optional.of(
            "%s was down for %.0f s from %.0f s (%s); the budget is %d s"
                .formatted(
                    probe, seconds, outage.start(), action.orElse("between actions"), budget));
  }

  record Availability(double percent, double longestOutage) {}

  synchronized Availability availability(String action, Probe probe) {
    List<Period> periods = actions.getOrDefault(action, List.of());
    var down =
        outages.getOrDefault(probe, List.of()).stream()
            .flatMapToDouble(outage -> periods.stream().mapToDouble(outage.period()::overlap))
            .summaryStatistics();
    return new Availability(
        100 - 100 * down.getSum() / seconds(periods), Math.max(0, down.getMax()));
  }

  private static double seconds(List<Period> periods) {
    return periods.stream().mapToDouble(it -> it.end() - it.start()).sum();
  }

  synchronized String text() {
    StringBuilder text =
        new StringBuilder(
            "Availability and longest outage, from each action's start until the cluster is healthy\n");
    text.append("%-26s%5s%8s".formatted("ACTION", "RUNS", "SECONDS"));
    for (Probe probe : Probe.values()) {
      text.append("%17s".formatted(probe));
    }
    actions.forEach((name, periods) -> {
      text.append("\n%-26s%5d%8.0f".formatted(name, periods.size(), seconds(periods)));
      for (Probe probe : Probe.values()) {
        Availability result = availability(name, probe);
        text.append(
            String.format(
                Locale.ROOT, "%9.1f %%%4.0f s", result.percent(), result.longestOutage()));
      }
    });
    String row = "%-26s%-6s%8s%8s%8s%8s\n";
    text.append("\n\n").append(row.formatted("RESOURCE", "NODE", "FIRST", "LAST", "MAX", "LIMIT"));
    resources.forEach((resource, nodes) ->
        nodes.forEach((node, values) ->
            text.append(
                row.formatted(
                    resource,
                    node,
                    values.getFirst(),
                    values.getLast(),
                    Collections.max(values),
                    resource.limit))));
    text.append("\nPauses of Docker's network sync: ").append(dockerPauses.size());
    delayedByDocker()
        .forEach(outage ->
            text.append("\nAllowed because Docker's network sync paused: ").append(outage));
    failures().forEach(failure -> text.append("\nFAILED: ").append(failure));
    return text.toString();
  }
}
