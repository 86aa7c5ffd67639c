// The timeline of the Overview tab: three charts with a common time axis, and their legend.

/// <reference lib="dom" />

import uPlot from "uplot";
import type { Finding } from "../../../analysis/diagnosis/types.ts";
import { formatThreeDigits } from "../../../analysis/text/strings.ts";
import { formatNumber } from "../../../capture/format.ts";
import type { Activity, BrokerActivity } from "../protocol.ts";
import { byId, createButton, createElement, setText } from "./dom.ts";

const CHART_HEIGHT = 110;
const TIME_AXIS_HEIGHT = 30;
/** Shorter drags, in pixels, are accidental. */
const MIN_DRAG_WIDTH = 3;
/** The steps of an axis that counts things: 1, 2, 5, 10 and so on. */
const WHOLE_STEPS = [0, 1, 2, 3, 4, 5, 6].flatMap((n) => [1, 2, 5].map((step) => step * 10 ** n));
const TIME_FILTER = /^time>=([\d.]+) && time<=([\d.]+)$/;

interface Metric {
  readonly label: string;
  readonly isDiscrete: boolean;
  read(broker: BrokerActivity, boundaries: readonly number[]): readonly (number | null)[];
}

const METRICS: readonly Metric[] = [
  {
    label: "Requests per second",
    isDiscrete: false,
    read: ({ requests }, times) => requests.map((count, i) => count / (times[i + 1]! - times[i]!)),
  },
  {
    label: "Highest latency in ms, without long polls",
    isDiscrete: true,
    read: ({ maxLatencyMs }) => maxLatencyMs,
  },
  {
    label: "Error responses and failed connections",
    isDiscrete: true,
    read: ({ errors }) => errors.map((count) => count || null),
  },
];

/** Returns a filter for the events in a period, widened to whole milliseconds. */
export function createTimeFilter(startSeconds: number, endSeconds: number): string {
  const from = Math.max(0, Math.ceil(startSeconds * 1_000) - 1) / 1_000;
  return `time>=${from} && time<=${(Math.floor(endSeconds * 1_000) + 1) / 1_000}`;
}

/** Draws the activity of each broker. Dragging across a chart selects a period. */
export class ActivityCharts {
  readonly #container = byId("charts");
  readonly #onFilter: (filter: string) => unknown;
  #charts: uPlot[] = [];
  #activity: Activity | undefined;
  #findings: readonly Finding[] = [];
  #filter = "";
  #width = 0;

  constructor(onFilter: (filter: string) => unknown) {
    this.#onFilter = onFilter;
    new ResizeObserver(() => {
      // Drawing changes the container's height, which is not allowed inside this callback.
      const { clientWidth } = this.#container;
      if (clientWidth > 0 && clientWidth !== this.#width) requestAnimationFrame(() => this.#draw());
    }).observe(this.#container);
    // A canvas does not follow the style sheet's colours by itself.
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#draw());
  }

  /** Shows new data. The periods of the `findings` are shaded. */
  show(activity: Activity | undefined, findings: readonly Finding[]): void {
    this.#activity = activity;
    this.#findings = findings.filter(({ severity }) => severity !== "info");
    byId("activity").hidden = activity === undefined;
    this.#draw();
    this.#renderLegend(null);
  }

  /** Marks the period that the event list is filtered by, if it is. */
  showFilter(filter: string): void {
    this.#filter = filter;
    const [, from = 0, to = 0] = TIME_FILTER.exec(filter) ?? [];
    for (const chart of this.#charts) {
      const [left, right] = [chart.valToPos(+from, "x"), chart.valToPos(+to, "x")];
      const width = Math.min(right, chart.over.clientWidth) - left;
      chart.setSelect({ left, width, top: 0, height: chart.over.clientHeight }, false);
    }
  }

  #draw(): void {
    for (const chart of this.#charts.splice(0)) chart.destroy();
    this.#container.replaceChildren();
    this.#width = this.#container.clientWidth;
    const activity = this.#activity;
    if (activity === undefined || this.#width === 0) return;
    this.#charts = METRICS.map((metric) => this.#createChart(activity, metric));
    requestAnimationFrame(() => this.showFilter(this.#filter)); // uPlot lays out asynchronously.
  }

  #createChart({ boundaries, brokers }: Activity, metric: Metric): uPlot {
    const style = getComputedStyle(this.#container);
    const getColor = (name: string) => style.getPropertyValue(`--${name}`);
    const lines = { stroke: getColor("border"), width: 1 };
    const axis = { stroke: getColor("muted"), grid: lines, ticks: { ...lines, size: 4 } };
    const hasTimeAxis = metric === METRICS.at(-1);
    const times = boundaries.slice(1).map((end, i) => (boundaries[i]! + end) / 2);
    const element = createElement("div", { role: "img", "aria-label": `Chart: ${metric.label}` });
    this.#container.append(createElement("h3", {}, metric.label), element);

    const options: uPlot.Options = {
      width: this.#width,
      height: CHART_HEIGHT + (hasTimeAxis ? TIME_AXIS_HEIGHT : 0),
      padding: [8, 16, hasTimeAxis ? 0 : 8, 0],
      legend: { show: false },
      cursor: { y: false, sync: { key: "activity" }, drag: { setScale: false } },
      scales: {
        x: { time: false, range: [0, boundaries.at(-1)!] },
        y: { range: (_chart, _min, max) => [0, Math.max(max ?? 0, 1) * 1.1] },
      },
      axes: [
        {
          ...axis,
          size: hasTimeAxis ? TIME_AXIS_HEIGHT : 0,
          space: 70,
          values: (_, ticks) => ticks.map((tick) => hasTimeAxis ? `${uPlot.fmtNum(tick)} s` : ""),
        },
        { ...axis, size: 60, space: 24, ...(hasTimeAxis && { incrs: WHOLE_STEPS }) },
      ],
      series: [
        {},
        ...brokers.map((_, i): uPlot.Series => {
          const color = getColor(`series-${i % 8}`);
          return {
            stroke: color,
            width: 1.5,
            points: { show: metric.isDiscrete, size: 5, fill: color },
            ...(metric.isDiscrete && { paths: () => null }),
          };
        }),
      ],
      hooks: {
        drawClear: [(chart) => this.#shadeFindings(chart, getColor)],
        setCursor: [({ cursor }) => this.#renderLegend(cursor.idx ?? null)],
        setSelect: [(chart) => {
          const { left, width } = chart.select;
          // The synchronised charts report the selection too, but have no event of their own.
          if (width < MIN_DRAG_WIDTH || !chart.cursor.event) return;
          const [from, to] = [chart.posToVal(left, "x"), chart.posToVal(left + width, "x")];
          this.#onFilter(createTimeFilter(from, to));
        }],
      },
    };
    const values = brokers.map((broker) => [...metric.read(broker, boundaries)]);
    return new uPlot(options, [times, ...values], element);
  }

  #shadeFindings(chart: uPlot, getColor: (name: string) => string): void {
    const { ctx: context, bbox } = chart;
    context.save();
    // The most severe finding is drawn last, on top of the others.
    for (const { severity, start, end } of [...this.#findings].reverse()) {
      const left = chart.valToPos(start, "x", true);
      const width = Math.max(chart.valToPos(end, "x", true) - left, 2);
      context.fillStyle = getColor(`${severity}-background`);
      context.fillRect(left, bbox.top, width, bbox.height);
    }
    context.restore();
  }

  /** Shows the numbers of the interval under the pointer, or else of the whole capture. */
  #renderLegend(interval: number | null): void {
    if (this.#activity === undefined) return;
    const { boundaries, brokers } = this.#activity;
    const select = <T>(values: readonly T[]) =>
      interval === null ? values : values.slice(interval, interval + 1);
    const sum = (values: readonly number[]) =>
      formatNumber(select(values).reduce((a, b) => a + b, 0));
    const [from, to] = interval === null
      ? [0, boundaries.at(-1)!]
      : [boundaries[interval]!, boundaries[interval + 1]!];
    setText(byId("legend-period"), `${uPlot.fmtNum(from)} s to ${uPlot.fmtNum(to)} s`);
    byId("legend").replaceChildren(...brokers.map((broker, i) => {
      const { name, filter, requests, maxLatencyMs, errors } = broker;
      const latency = Math.max(-1, ...select(maxLatencyMs).map((ms) => ms ?? -1));
      const swatch = createElement("span", { class: "swatch" });
      swatch.style.background = `var(--series-${i % 8})`;
      const label = filter === undefined
        ? name
        : createButton(name, () => this.#onFilter(filter), { title: "Show these events" });
      const cells = [sum(requests), latency < 0 ? "" : formatThreeDigits(latency), sum(errors)];
      return createElement(
        "tr",
        {},
        createElement("th", { scope: "row" }, swatch, label),
        ...cells.map((text) => createElement("td", {}, text)),
      );
    }));
  }
}
