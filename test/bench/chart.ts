// Draws the chart of the README. Its data is the table on the performance page, so that the two
// cannot disagree.

import { init } from "./peers/echarts.ts";
import { readHighlights } from "./ratios.ts";

const WIDTH = 680;
const ROW_HEIGHT = 25;
const MARGIN = { top: 116, right: 136, bottom: 32, left: 280 };
const COLORS = {
  background: { light: "#ffffff", dark: "#0d1117" },
  text: { light: "#1f2328", dark: "#f0f6fc" },
  note: { light: "#59636e", dark: "#9198a1" },
  better: { light: "#0969da", dark: "#4493f8" },
  unclear: { light: "#afb8c1", dark: "#656c76" },
  worse: { light: "#bc4c00", dark: "#f0883e" },
};

/** Returns an SVG with a bar for each case of the page's first table. */
export function drawChart(page: string): string {
  const cases = readHighlights(page);
  const { background, text, note, better, unclear, worse } = COLORS;
  // On a logarithmic axis, half as good is as long a bar as twice as good.
  const lengths = cases.flatMap(({ ratios }) => ratios.map(({ value }) => Math.log2(value)));
  const extent = Math.max(2, ...lengths.map(Math.abs));
  const center = (MARGIN.left + WIDTH - MARGIN.right) / 2;
  const height = MARGIN.top + cases.length * ROW_HEIGHT + MARGIN.bottom;
  const chart = init(null, null, { renderer: "svg", ssr: true, width: WIDTH, height });
  chart.setOption({
    animation: false,
    backgroundColor: background.light,
    textStyle: { fontFamily: "Helvetica, Arial, sans-serif" },
    title: {
      text: "kafka-wire against the best tuned JavaScript library, or tshark",
      subtext: "The rival's cost divided by kafka-wire's, on Node. CPU time, unless stated.\n" +
        "Upper half of a bar: defaults. Lower half: tuned. Grey: within the spread.",
      left: 8,
      top: 10,
      textStyle: { color: text.light, fontSize: 17 },
      subtextStyle: { color: note.light, fontSize: 14, lineHeight: 19 },
    },
    graphic: [
      { x: center - 10, align: "right", text: "← worse", fill: worse.light },
      { x: center + 10, align: "left", text: "better →", fill: better.light },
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
        customValues: [-2, -1, 0, 1, 2],
        formatter: (it: number) => `${2 ** it}×`,
      },
      splitLine: { show: false },
    },
    yAxis: (["name", "label"] as const).map((column) => ({
      data: cases.map((it) => it[column]),
      inverse: true,
      axisLabel: { color: text.light, fontSize: 14, interval: 0 },
      axisLine: { show: column === "name", lineStyle: { color: note.light } },
      axisTick: { show: false },
    })),
    // If a case has only one ratio, its two bars merge.
    series: [0, -1].map((index) => ({
      type: "bar",
      silent: true,
      barWidth: 8,
      barGap: "-10%",
      data: cases.map(({ ratios }) => {
        const { value, isUnclear } = ratios.at(index)!;
        const color = isUnclear ? unclear : value < 1 ? worse : better;
        return { value: Math.log2(value), itemStyle: { color: color.light } };
      }),
    })),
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
