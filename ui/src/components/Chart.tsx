import { useLayoutEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { theme } from "../theme";

export type ChartProps = {
  name: string;
  /** Pairs of seconds since the epoch and a value. A null value is a gap. */
  points: [number, number | null][];
  format: (value: number) => string;
  max?: number;
};

const HEIGHT = 150;
const MIN_SECONDS = 1800;
const MIN_SCALE = 10;
const clock = (seconds: number) =>
  new Date(seconds * 1000).toLocaleTimeString([], { timeStyle: "short", hourCycle: "h23" });

export default function Chart({ name, points, format, max }: ChartProps) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = host.current!;
    const { color, accentColor, borderColor, fontFamily } = getComputedStyle(element);
    const axis = { stroke: color, font: `11px ${fontFamily}`, ticks: { show: false } };
    const [first, last] = [points[0]![0], points.at(-1)![0]];
    const plot = new uPlot(
      {
        width: element.clientWidth,
        height: HEIGHT,
        cursor: { y: false, drag: { x: false } },
        scales: {
          x: { range: () => [Math.min(first, last - MIN_SECONDS), last] },
          y: { range: (_, __, highest) => [0, max ?? Math.max(highest * 1.25, MIN_SCALE)] },
        },
        axes: [
          { ...axis, size: 26, space: 70, grid: { show: false }, values: (_, ticks) => ticks.map(clock) },
          {
            ...axis,
            size: 62,
            grid: { stroke: borderColor, width: 1 },
            splits: (_, __, ___, highest) => [0, highest / 2, highest],
            values: (_, ticks) => ticks.map(format),
          },
        ],
        series: [
          { label: "Time", value: (_, seconds) => (seconds ? clock(seconds) : "–") },
          {
            label: name,
            stroke: accentColor,
            fill: accentColor.replace(")", ", 0.12)"),
            width: 2,
            value: (_, value) => (value == null ? "–" : format(value)),
          },
        ],
      },
      [points.map(([time]) => time), points.map(([, value]) => value)],
      element,
    );
    const resize = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height: HEIGHT }));
    resize.observe(element);
    return () => {
      resize.disconnect();
      plot.destroy();
    };
  }, [JSON.stringify(points), max, theme.value]);
  return <div ref={host} class="chart" role="img" aria-label={`Chart: ${name}`} />;
}
