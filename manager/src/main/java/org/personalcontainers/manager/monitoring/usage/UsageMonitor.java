package org.personalcontainers.manager.monitoring.usage;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.api.monitoring.ClusterUsage;
import org.personalcontainers.core.api.monitoring.RecentUsage;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.UsageCounters;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.AgentSource;

/**
 * Measures the usage of all nodes: on request, and once a minute for the history. Every manager
 * does this for itself, so a new leader already has the history. Thread-safe.
 */
public final class UsageMonitor {
  /** The time over which CPU usage is measured if there is no recent reading. */
  public static final Duration DEFAULT_WINDOW = Duration.ofSeconds(1);

  /** Shorter than the agent's idle timeout, which saves a TLS handshake each time. */
  private static final Duration RECORD_INTERVAL = Duration.ofMinutes(1);

  /** An average over a longer time would not be current. */
  private static final Duration MAX_CURRENT_WINDOW = Duration.ofSeconds(10);

  /** Limits the history of services to 1.3 MB. */
  static final int MAX_SERVICES = 500;

  private final Supplier<Collection<NodeSpec>> nodes;
  private final Function<NodeSpec, AgentSource<UsageCounters>> connector;
  private final Duration window;
  private final InstantSource clock;
  private final Map<NodeName, MonitoredNode> monitored = new TreeMap<>();
  private final Map<NodeName, ClusterUsage.Node> latest = new ConcurrentHashMap<>();
  private final Map<NodeName, UsageSeries> nodeHistory = new HashMap<>();
  private final Map<NodeName, UsageSeries> lastHour = new HashMap<>();

  /** The service that ran most recently is last. */
  private final SequencedMap<SwarmServiceName, UsageSeries> serviceHistory = new LinkedHashMap<>();

  private record MonitoredNode(
      NodeSpec spec, AgentSource<UsageCounters> source, UsageMeter current, UsageMeter history) {}

  /**
   * Creates a monitor.
   *
   * @param nodes the nodes of the cluster spec
   */
  public UsageMonitor(
      Supplier<Collection<NodeSpec>> nodes,
      Function<NodeSpec, AgentSource<UsageCounters>> connector,
      Duration window,
      InstantSource clock) {
    this.nodes = nodes;
    this.connector = connector;
    this.window = window;
    this.clock = clock;
  }

  /** Records the history until the task is closed. */
  public PeriodicTask start(Consumer<String> log) {
    return new PeriodicTask("record the resource usage", RECORD_INTERVAL, log)
        .onExit(() -> updateNodes(List.of()))
        .repeat(RECORD_INTERVAL, RECORD_INTERVAL, this::record);
  }

  /** Returns the current usage. Blocks for a few seconds at most. */
  public ClusterUsage current() throws InterruptedException {
    ClusterUsage usage = measure(MonitoredNode::current);
    storeFirstPoints(usage);
    return usage;
  }

  /** Gives new nodes and services a history before the next periodic measurement. */
  private synchronized void storeFirstPoints(ClusterUsage usage) {
    store(
        new ClusterUsage(
            usage.nodes().stream().filter(node -> !nodeHistory.containsKey(node.name())).toList(),
            usage.services().stream()
                .filter(service -> !serviceHistory.containsKey(service.name()))
                .toList()),
        clock.instant());
  }

  /** Measures now if no node has a history yet. */
  public void ensureHistory() throws InterruptedException {
    if (!hasHistory()) {
      current();
    }
  }

  private synchronized boolean hasHistory() {
    return !nodeHistory.isEmpty();
  }

  /**
   * Returns the usage of these nodes from the last minute or two. If a node has not been measured
   * yet, it waits for one measurement, but not for nodes that do not respond.
   */
  public List<ClusterUsage.Node> recent(Set<NodeName> names) throws InterruptedException {
    if (latest(names).size() < names.size()) {
      List<Thread> threads =
          updateNodes(nodes.get()).stream()
              .filter(node -> names.contains(node.spec().name()))
              .map(node ->
                  Thread.startVirtualThread(new FutureTask<>(() -> measure(node.current()))))
              .toList();
      long deadline = System.nanoTime() + window.plusMillis(500).toNanos();
      for (Thread thread : threads) {
        thread.join(Duration.ofNanos(deadline - System.nanoTime()));
      }
    }
    return latest(names);
  }

  /** Returns the last usage of those of the nodes that have one. Does not block. */
  public List<ClusterUsage.Node> latest(Set<NodeName> names) {
    return names.stream().flatMap(name -> Stream.ofNullable(latest.get(name))).toList();
  }

  private UsageMeter.Measurement measure(UsageMeter meter) throws InterruptedException {
    UsageMeter.Measurement measurement = meter.measure();
    ClusterUsage.Node node = measurement.node();
    latest.compute(node.name(), (_, _) -> node.usage().isPresent() ? node : null);
    return measurement;
  }

  /** Adds the usage since the previous call to the history. */
  public void record() throws InterruptedException {
    store(measure(MonitoredNode::history), clock.instant());
  }

  private synchronized void store(ClusterUsage usage, Instant now) {
    for (ClusterUsage.Node node : usage.nodes()) {
      UsageSeries series = nodeHistory.computeIfAbsent(node.name(), _ -> UsageSeries.forNode());
      node.usage().ifPresent(machine -> series.add(now, machine));
      UsageSeries hour = lastHour.computeIfAbsent(node.name(), _ -> UsageSeries.forLastHour());
      node.usage().ifPresent(machine -> hour.add(now, machine));
    }
    lastHour.values().removeIf(series -> series.isExpired(now));
    nodeHistory.values().removeIf(series -> series.isExpired(now));
    for (ClusterUsage.Service service : usage.services()) {
      UsageSeries series =
          Optional.ofNullable(serviceHistory.get(service.name()))
              .orElseGet(UsageSeries::forService);
      series.add(now, service);
      serviceHistory.putLast(service.name(), series);
    }
    serviceHistory.values().removeIf(series -> series.isExpired(now));
    while (serviceHistory.size() > MAX_SERVICES) {
      serviceHistory.pollFirstEntry();
    }
  }

  /** Returns the one-minute samples of these nodes. */
  public synchronized RecentUsage lastHour(Set<NodeName> names) {
    SortedMap<NodeName, ClusterUsage.History> histories = new TreeMap<>();
    names.forEach(name ->
        histories.put(
            name, history(UsageSeries.RECENT_STEP, Optional.ofNullable(lastHour.get(name)))));
    return new RecentUsage(histories);
  }

  public synchronized ClusterUsage.History history(NodeName node) {
    return history(UsageSeries.STEP, Optional.ofNullable(nodeHistory.get(node)));
  }

  public synchronized ClusterUsage.History history(SwarmServiceName service) {
    return history(UsageSeries.STEP, Optional.ofNullable(serviceHistory.get(service)));
  }

  private ClusterUsage.History history(Duration step, Optional<UsageSeries> series) {
    return new ClusterUsage.History(
        step.toSeconds(), series.map(found -> found.points(clock.instant())).orElse(List.of()));
  }

  private ClusterUsage measure(Function<MonitoredNode, UsageMeter> meter)
      throws InterruptedException {
    List<FutureTask<UsageMeter.Measurement>> tasks =
        updateNodes(nodes.get()).stream()
            .map(node -> new FutureTask<>(() -> measure(meter.apply(node))))
            .toList();
    tasks.forEach(Thread::startVirtualThread);
    List<ClusterUsage.Node> machines = new ArrayList<>();
    Map<SwarmServiceName, ClusterUsage.Service> services = new TreeMap<>();
    try {
      for (FutureTask<UsageMeter.Measurement> task : tasks) {
        machines.add(task.get().node());
        task.get().containers().forEach(one -> services.merge(one.name(), one, UsageMonitor::sum));
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
    return new ClusterUsage(machines, List.copyOf(services.values()));
  }

  private static ClusterUsage.Service sum(ClusterUsage.Service a, ClusterUsage.Service b) {
    return new ClusterUsage.Service(
        a.name(),
        a.containers() + b.containers(),
        a.cpuMillicores() + b.cpuMillicores(),
        a.memoryUsedBytes() + b.memoryUsedBytes(),
        Stream.concat(a.nodes().stream(), b.nodes().stream()).distinct().toList());
  }

  /** Disconnects from removed and changed nodes, and returns the given nodes sorted by name. */
  private synchronized List<MonitoredNode> updateNodes(Collection<NodeSpec> specs) {
    for (MonitoredNode node : List.copyOf(monitored.values())) {
      if (!specs.contains(node.spec())) {
        node.source().close();
        monitored.remove(node.spec().name());
        latest.remove(node.spec().name());
      }
    }
    specs.forEach(spec -> monitored.computeIfAbsent(spec.name(), _ -> connect(spec)));
    return List.copyOf(monitored.values());
  }

  private MonitoredNode connect(NodeSpec node) {
    AgentSource<UsageCounters> source = connector.apply(node);
    var meter = new UsageMeter(node.name(), source, window, MAX_CURRENT_WINDOW);
    return new MonitoredNode(
        node, source, meter, new UsageMeter(node.name(), source, window, UsageSeries.STEP));
  }

  /** The average usage of one node or service in each step. 24 hours take 1.2 KB per quantity. */
  private static final class UsageSeries {
    static final Duration STEP = Duration.ofMinutes(5);
    private static final int STEPS = (int) Duration.ofHours(24).dividedBy(STEP);

    static final Duration RECENT_STEP = Duration.ofMinutes(1);
    private static final int RECENT_STEPS = 60;
    private static final int CPU = 0;
    private static final int MEMORY = 1;
    private static final int DISK = 2;
    private static final int TEMPERATURE = 3;

    /** One ring buffer for each quantity. NaN marks a missing value. */
    private final float[][] averages;

    /** The number of values of each quantity in the newest step. */
    private final int[] counts;

    private final long stepSeconds;
    private final int steps;
    private long newestStep;

    private UsageSeries(int quantities, Duration step, int steps) {
      this.stepSeconds = step.toSeconds();
      this.steps = steps;
      this.averages = new float[quantities][steps];
      this.counts = new int[quantities];
      Arrays.stream(averages).forEach(ring -> Arrays.fill(ring, Float.NaN));
    }

    static UsageSeries forNode() {
      return new UsageSeries(TEMPERATURE + 1, STEP, STEPS);
    }

    static UsageSeries forLastHour() {
      return new UsageSeries(TEMPERATURE + 1, RECENT_STEP, RECENT_STEPS);
    }

    static UsageSeries forService() {
      return new UsageSeries(MEMORY + 1, STEP, STEPS);
    }

    void add(Instant time, ClusterUsage.Machine machine) {
      advanceTo(step(time));
      add(CPU, machine.cpuMillicores());
      add(MEMORY, machine.memoryUsedBytes());
      add(DISK, machine.diskUsedBytes());
      machine.temperatureCelsius().ifPresent(celsius -> add(TEMPERATURE, celsius.longValue()));
    }

    void add(Instant time, ClusterUsage.Service service) {
      advanceTo(step(time));
      add(CPU, service.cpuMillicores());
      add(MEMORY, service.memoryUsedBytes());
    }

    private void add(int quantity, long value) {
      int count = ++counts[quantity];
      float average = count == 1 ? 0 : averages[quantity][index(newestStep)];
      averages[quantity][index(newestStep)] = average + ((float) value - average) / count;
    }

    /** Clears the steps in between. If the clock was set back, those are the ones in the future. */
    private void advanceTo(long step) {
      long first = Math.min(step, newestStep) + 1;
      for (long i = 0; i < Math.min(Math.abs(step - newestStep), steps); i++) {
        for (float[] ring : averages) {
          ring[index(first + i)] = Float.NaN;
        }
        Arrays.fill(counts, 0);
      }
      newestStep = step;
    }

    boolean isExpired(Instant now) {
      return Math.abs(step(now) - newestStep) >= steps;
    }

    List<ClusterUsage.Point> points(Instant now) {
      List<ClusterUsage.Point> points = new ArrayList<>();
      for (long step = Math.max(step(now), newestStep) - steps + 1; step <= newestStep; step++) {
        Optional<Long> cpu = value(CPU, step);
        if (cpu.isPresent()) {
          points.add(
              new ClusterUsage.Point(
                  Instant.ofEpochSecond(step * stepSeconds),
                  cpu.get(),
                  value(MEMORY, step).orElseThrow(),
                  value(DISK, step),
                  value(TEMPERATURE, step).map(Long::intValue)));
        }
      }
      return points;
    }

    private Optional<Long> value(int quantity, long step) {
      double value = quantity < averages.length ? averages[quantity][index(step)] : Double.NaN;
      return Double.isNaN(value) ? Optional.empty() : Optional.of(Math.round(value));
    }

    private long step(Instant time) {
      return time.getEpochSecond() / stepSeconds;
    }

    private int index(long step) {
      return Math.floorMod(step, steps);
    }
  }

  /** Measures the usage of one node since the previous measurement. Thread-safe. */
  private static final class UsageMeter {
    private static final int MAX_ERROR_LENGTH = 300;

    private final NodeName node;
    private final AgentSource<UsageCounters> source;
    private final Duration minWindow;
    private final Duration maxWindow;
    private Optional<UsageCounters> previous = Optional.empty();
    private Optional<Measurement> last = Optional.empty();
    private long lastNanos;

    /**
     * The usage of a node.
     *
     * @param containers one entry for each container
     */
    record Measurement(ClusterUsage.Node node, List<ClusterUsage.Service> containers) {}

    /**
     * Creates a meter.
     *
     * @param minWindow the shortest time to measure over; the result is reused for as long
     * @param maxWindow after a longer pause, the meter starts again and blocks for minWindow
     */
    UsageMeter(
        NodeName node, AgentSource<UsageCounters> source, Duration minWindow, Duration maxWindow) {
      this.node = node;
      this.source = source;
      this.minWindow = minWindow;
      this.maxWindow = maxWindow;
    }

    synchronized Measurement measure() throws InterruptedException {
      long age = System.nanoTime() - lastNanos;
      if (last.isPresent() && age < minWindow.toNanos()) {
        return last.get();
      }
      Optional<UsageCounters> baseline = previous.filter(_ -> age < maxWindow.toNanos());
      previous = Optional.empty();
      Measurement measurement;
      try {
        measurement = measureSince(baseline);
      } catch (IOException e) {
        String message = String.valueOf(e.getMessage());
        String error = message.substring(0, Math.min(message.length(), MAX_ERROR_LENGTH));
        measurement =
            new Measurement(
                new ClusterUsage.Node(node, Optional.empty(), Optional.of(error)), List.of());
      }
      last = Optional.of(measurement);
      lastNanos = System.nanoTime();
      return measurement;
    }

    /** A baseline from before a reboot is discarded. */
    private Measurement measureSince(Optional<UsageCounters> baseline)
        throws IOException, InterruptedException {
      UsageCounters end = source.read();
      UsageCounters start;
      if (baseline.isPresent() && baseline.get().uptimeMillis() < end.uptimeMillis()) {
        start = baseline.get();
      } else {
        start = end;
        Thread.sleep(minWindow);
        end = source.read();
      }
      previous = Optional.of(end);
      return new Measurement(
          new ClusterUsage.Node(node, Optional.of(machine(start, end)), Optional.empty()),
          containers(start, end));
    }

    private static ClusterUsage.Machine machine(UsageCounters start, UsageCounters end) {
      long total = Math.max(1, end.totalTicks() - start.totalTicks());
      long busy = Math.clamp(end.busyTicks() - start.busyTicks(), 0, total);
      return new ClusterUsage.Machine(
          end.cpus(),
          busy * end.cpus() * 1000 / total,
          end.memoryUsedBytes(),
          end.memoryTotalBytes(),
          end.diskUsedBytes(),
          end.diskTotalBytes(),
          end.temperatureCelsius());
    }

    /** A container has no CPU usage in the first measurement that includes it. */
    private List<ClusterUsage.Service> containers(UsageCounters start, UsageCounters end) {
      Map<String, Long> startMicros = new HashMap<>();
      start
          .containers()
          .forEach(container -> startMicros.put(container.id(), container.cpuMicros()));
      long millis = Math.max(1, end.uptimeMillis() - start.uptimeMillis());
      return end.containers().stream()
          .map(container -> {
            long micros = container.cpuMicros();
            long used = Math.max(0, micros - startMicros.getOrDefault(container.id(), micros));
            return new ClusterUsage.Service(
                container.service(), 1, used / millis, container.memoryBytes(), List.of(node));
          })
          .toList();
    }
  }
}
