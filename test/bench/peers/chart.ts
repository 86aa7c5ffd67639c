// Draws the chart of the report. It is in this folder because ECharts is installed here.

import * as echarts from "echarts";

/** The speed of kafka-wire relative to another library. */
export interface Bar {
  readonly group: string;
  readonly name: string;
  readonly runtime: string;
  readonly ratio: number;
  readonly label: string;
}

// The background is transparent, so these colours must have contrast with both white and black.
const TEXT = "#737d88";
const GRID = "#737d8833";
const BARS = ["#2f81f7", "#d1770f"];

const ROW_HEIGHT = 28;
const MARGIN = { top: 96, bottom: 32, left: 310, right: 24 };

/** Returns an SVG with bars that extend from 1× on a logarithmic axis. */
export function drawChart(bars: readonly Bar[]): string {
  const categories = [...new Set(bars.flatMap(({ group, name }) => [`{group|${group}}`, name]))];
  const exponents = bars.map(({ ratio }) => Math.log2(ratio));
  const xAxis = {
    // The extra half step leaves space for the labels.
    min: Math.floor(Math.min(0, ...exponents) - 0.5),
    max: Math.ceil(Math.max(0, ...exponents) + 0.5),
    interval: 1,
    axisLabel: { color: TEXT, formatter: (n: number) => n < 0 ? `1/${2 ** -n}×` : `${2 ** n}×` },
    splitLine: { lineStyle: { color: GRID } },
  };
  const height = MARGIN.top + categories.length * ROW_HEIGHT + MARGIN.bottom;
  const chart = echarts.init(null, null, { renderer: "svg", ssr: true, width: 860, height });
  chart.setOption({
    animation: false,
    color: BARS,
    textStyle: { fontFamily: "sans-serif" },
    title: {
      text: "Speed of kafka-wire relative to the fastest other library",
      subtext: "By CPU time. Bars to the right of 1× are wins, and bars to the left are losses.",
      left: 0,
      top: 0,
      textStyle: { color: TEXT },
      subtextStyle: { color: TEXT, fontSize: 13 },
    },
    legend: { top: 6, right: MARGIN.right, textStyle: { color: TEXT } },
    grid: { ...MARGIN, outerBoundsMode: "none" },
    xAxis: [xAxis, { ...xAxis, splitLine: { show: false } }],
    yAxis: {
      data: categories,
      inverse: true,
      axisLine: { lineStyle: { color: TEXT } },
      axisTick: { show: false },
      axisLabel: {
        color: TEXT,
        fontSize: 13,
        interval: 0,
        rich: { group: { fontSize: 15, fontWeight: "bold" } },
      },
    },
    series: [...Map.groupBy(bars, ({ runtime }) => runtime)].map(([runtime, bars]) => ({
      type: "bar",
      name: runtime,
      barGap: "10%",
      barCategoryGap: "20%",
      data: bars.map(({ name, ratio, label }) => ({
        value: [Math.log2(ratio), name],
        label: {
          show: true,
          formatter: label,
          position: ratio < 1 ? "left" : "right",
          color: TEXT,
          fontSize: 11,
        },
      })),
    })),
  });
  const svg = chart.renderToSVGString();
  chart.dispose();
  return `${svg}\n`;
}
