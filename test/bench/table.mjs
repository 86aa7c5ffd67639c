// Formats benchmark results.

const COLUMNS = {
  measurement: "measurement",
  runtime: "runtime",
  result: "median",
  min: "min",
  ratio: "comparison",
  target: "target",
  status: "",
  each: "per process",
};

/** Formats rows as a Markdown table. */
export function formatTable(rows) {
  const keys = Object.keys(COLUMNS);
  const all = [COLUMNS, ...rows];
  const widths = keys.map((key) => Math.max(3, ...all.map((row) => (row[key] ?? "").length)));
  const line = (row) => `| ${keys.map((k, i) => (row[k] ?? "").padEnd(widths[i])).join(" | ")} |`;
  const rule = `| ${widths.map((width) => "-".repeat(width)).join(" | ")} |`;
  return [line(COLUMNS), rule, ...rows.map(line)].join("\n");
}

/** Formats microseconds with three significant digits and a unit. */
export function formatDuration(us, unit = us < 10_000 ? "µs" : "ms") {
  return `${toThreeDigits(unit === "ms" ? us / 1000 : us)} ${unit}`;
}

function toThreeDigits(x) {
  return fixed(x, x < 10 ? 2 : x < 100 ? 1 : 0);
}

/** Formats a number with `places` decimal places. */
export function fixed(x, places) {
  return x.toFixed(places);
}

/** Returns the median. */
export function median(values) {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2;
}
