// Draws the chart of the README. Its data is the table on the performance page, so that the two
// cannot disagree.

import { init } from "./peers/echarts.ts";
import { readClientRatios } from "./ratios.ts";

const WIDTH = 560;
const ROW_HEIGHT = 25;
const MARGIN = { top: 116, right: 16, bottom: 32, left: 284 };
const COLORS = {
  background: { light: "#ffffff", dark: "#0d1117" },
  text: { light: "#1f2328", dark: "#f0f6fc" },
  note: { light: "#59636e", dark: "#9198a1" },
  better: { light: "#0969da", dark: "#4493f8" },
  unclear: { light: "#afb8c1", dark: "#656c76" },
  worse: { light: "#bc4c00", dark: "#f0883e" },
};

/** Returns an SVG with a bar for each case of the clients on Node, from the best to the worst. */
export function drawChart(page: string): string {
  const cases = readClientRatios(page).toSorted((a, b) => b.ratio - a.ratio);
  const { background, text, note, better, unclear, worse } = COLORS;
  // On a logarithmic axis, half as good is as long a bar as twice as good. A third of
  // each side is left for the labels.
  const extent = 1.5 * Math.max(1, ...cases.map(({ ratio }) => Math.abs(Math.log2(ratio))));
  const center = (MARGIN.left + WIDTH - MARGIN.right) / 2;
  const height = MARGIN.top + cases.length * ROW_HEIGHT + MARGIN.bottom;
  const chart = init(null, null, { renderer: "svg", ssr: true, width: WIDTH, height });
  chart.setOption({
    animation: false,
    backgroundColor: background.light,
    textStyle: { fontFamily: "Helvetica, Arial, sans-serif" },
    title: {
      text: "kafka-wire against the best of four tuned JavaScript clients",
      subtext: "That client's CPU time per record divided by kafka-wire's. Node, local broker.\n" +
        "A grey bar is a difference within the spread between rounds.",
      left: 8,
      top: 10,
      textStyle: { color: text.light, fontSize: 17 },
      subtextStyle: { color: note.light, fontSize: 14, lineHeight: 19 },
    },
    graphic: [
      { x: center - 10, align: "right", text: "← uses more CPU", fill: worse.light },
      { x: center + 10, align: "left", text: "uses less CPU →", fill: better.light },
    ].map(({ x, ...style }) => ({
      type: "text",
      x,
      y: MARGIN.top - 22,
      style: { ...style, font: "14px Helvetica, Arial, sans-serif" },
    })),
    grid: { ...MARGIN, outerBoundsMode: "none" },
    xAxis: {
      min: -extent,
      max: extent,
      axisLabel: {
        color: note.light,
        fontSize: 13,
        customValues: [-1, 0, 1],
        formatter: (it: number) => `${2 ** it}×`,
      },
      splitLine: { show: false },
    },
    yAxis: {
      data: cases.map(({ name }) => name),
      inverse: true,
      axisLabel: { color: text.light, fontSize: 14, interval: 0 },
      axisLine: { lineStyle: { color: note.light } },
      axisTick: { show: false },
    },
    series: {
      type: "bar",
      silent: true,
      barWidth: 15,
      label: { show: true, color: text.light, fontSize: 13 },
      data: cases.map(({ ratio, label }) => ({
        value: Math.log2(ratio),
        itemStyle: { color: (label.startsWith("≈") ? unclear : ratio < 1 ? worse : better).light },
        label: { position: ratio < 1 ? "left" : "right", formatter: label },
      })),
    },
  });
  const svg = chart.renderToSVGString();
  chart.dispose();
  return addDarkColors(svg);
}

/** The chart has a background of its own, so it is also legible where a page ignores this rule. */
function addDarkColors(svg: string): string {
  const rules = Object.values(COLORS).flatMap(({ light, dark }) =>
    ["fill", "stroke"].map((paint) => `[${paint}="${light}"] { ${paint}: ${dark} }`)
  );
  const style = `<style>@media (prefers-color-scheme: dark) {\n${rules.join("\n")}\n}</style>`;
  return svg.replace("</svg>", `${style}\n</svg>\n`);
}
