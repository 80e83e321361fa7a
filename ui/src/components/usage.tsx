import { ChartLine } from "lucide-preact";
import { lazy } from "preact-iso";
import type { Schemas } from "../api/client";
import { bytes, percent } from "../format";
import { Card, Empty } from "./basics";

const Chart = lazy(() => import("./Chart"));

type Machine = Schemas["ClusterUsage.Machine"];
type Point = Omit<Schemas["ClusterUsage.Point"], "time">;
type Metric = {
  name: string;
  read: (point: Point) => number | undefined;
  format: (value: number) => string;
  max?: number;
};

export const serviceMetrics: Metric[] = [
  { name: "CPU", read: (point) => point.cpuMillicores, format: (value) => `${(value / 10).toFixed(1)}%` },
  { name: "Memory", read: (point) => point.memoryUsedBytes, format: bytes },
];

/** The scale of a metric is the machine's capacity, if that is known. */
export function nodeMetrics(machine?: Machine): Metric[] {
  const millicores = machine && machine.cpus * 1000;
  const cpu = (value: number) =>
    millicores ? `${percent(value, millicores)}%` : `${(value / 1000).toFixed(1)} CPUs`;
  return [
    { name: "CPU", read: (point) => point.cpuMillicores, format: cpu, max: millicores },
    { name: "Memory", read: (point) => point.memoryUsedBytes, format: bytes, max: machine?.memoryTotalBytes },
    { name: "Disk", read: (point) => point.diskUsedBytes, format: bytes, max: machine?.diskTotalBytes },
    {
      name: "Temperature",
      read: (point) => point.temperatureCelsius,
      format: (value) => `${Math.round(value)} °C`,
      max: 100,
    },
  ];
}

export function Sparkline({ values, max }: { values: number[]; max: number }) {
  const points = (values.length === 1 ? [...values, ...values] : values)
    .map((value, index, all) => `${(100 * index) / (all.length - 1)},${23 - 22 * Math.min(value / max, 1)}`)
    .join(" ");
  return (
    <svg class="sparkline" viewBox="0 0 100 24" preserveAspectRatio="none" aria-hidden="true">
      <polygon points={`0,24 ${points} 100,24`} />
      <polyline points={points} />
    </svg>
  );
}

type ChartsProps = { history: Schemas["ClusterUsage.History"]; metrics: Metric[]; current?: Point };

export function UsageCharts({ history: { points, stepSeconds }, metrics, current }: ChartsProps) {
  if (!points.length) {
    return (
      <Card>
        <Empty icon={ChartLine} title="No usage history yet">
          <p>The manager records the usage once a minute, and keeps it for 24 hours or until it restarts.</p>
        </Empty>
      </Card>
    );
  }
  const byTime = new Map(points.map((point) => [Date.parse(point.time) / 1000, point]));
  const [first, last] = [Math.min(...byTime.keys()), Math.max(...byTime.keys())];
  const times = Array.from(
    { length: (last - first) / stepSeconds + 1 },
    (_, step) => first + step * stepSeconds,
  );
  return (
    <div class="grid charts">
      {metrics
        .filter(({ read }) => points.some((point) => read(point) !== undefined))
        .map(({ name, read, format, max }) => (
          <Card
            title={name}
            actions={current && <strong class="current-value">{format(read(current) ?? 0)}</strong>}
          >
            <Chart
              {...{ name, format, max }}
              points={times.map((time) => [
                time,
                (byTime.has(time) ? read(byTime.get(time)!) : null) ?? null,
              ])}
            />
          </Card>
        ))}
    </div>
  );
}
