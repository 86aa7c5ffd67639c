// Formats the results for the terminal and for the documentation.

import type { DistanceResult, DistanceRow } from "./distance.ts";
import type { Library, Result, Row, Sample } from "./measure.ts";
import { CLIENTS } from "./peers/clients.ts";

type Metric = keyof Sample;

const LIBRARIES = Object.keys(CLIENTS) as Library[];
const DISTANCE_SECTION = /^## Distant brokers\n.*?(?=^## )/ms;

const METRICS: Record<Metric, [name: string, format: (value: number) => string]> = {
  cpuMicros: ["CPU time", formatTime],
  wallMicros: ["throughput", (micros) => `${formatNumber(1e6 / micros)}/s`],
  peakBytes: ["peak memory", (bytes) => `${formatNumber(bytes / 1e6)} MB`],
  networkBytes: ["traffic", (bytes) => `${formatNumber(bytes)} B`],
  p50Micros: ["median latency", formatTime],
  p99Micros: ["p99 latency", formatTime],
};

/** Formats a row for the terminal, with every metric of every library. */
export function formatRow({ name, runtime, results }: Row): string {
  const lines = results.map((result) => {
    const values = Object.entries(METRICS).filter(([metric]) => metric in result)
      .map(([metric, [name, format]]) => `${name} ${format(result[metric as Metric]!).padEnd(10)}`);
    return `  ${result.library.padEnd(20)} ${formatRatio(result.cpuRatio).padEnd(7)} ${
      values.join(" ")
    }`;
  });
  return [`${name} (${runtime})`, ...lines].join("\n");
}

/** Fills the page's template with the results on loopback. {@linkcode updateDistance} does the rest. */
export function formatPage(template: string, rows: readonly Row[], environment: string): string {
  const sections = Object.groupBy(rows, (it) => it.section);
  const { clients = [], messages = [], batches = [], imports = [], captures = [] } = sections;
  const contests: [subject: string, rows: Row[], metric: Metric][] = [
    ...(Object.keys(METRICS) as Metric[]).map((
      metric,
    ): [string, Row[], Metric] => [
      "Clients",
      clients.filter(({ results }) => metric in results[0]!),
      metric,
    ]),
    ["Messages", messages, "cpuMicros"],
    ["Record batches", batches, "cpuMicros"],
    ["Import", imports, "cpuMicros"],
    ["Captures", captures, "cpuMicros"],
  ];
  const values: Record<string, string> = {
    summary: formatTable(
      ["Comparison", "Best in", "Weakest case", "Strongest case"],
      contests.map(([subject, rows, metric]) => summarize(subject, rows, metric)),
    ),
    clients: formatCases(clients),
    traffic: formatCases(clients.filter((it) => "networkBytes" in it.results[0]!), "networkBytes"),
    messages: formatCases(messages),
    batches: formatCases(batches),
    imports: formatCases(imports),
    captures: formatCases(captures),
    environment,
  };
  return fill(template, values);
}

/** Replaces the page's section on distant brokers with that of the template, and fills it. */
export function updateDistance(
  page: string,
  template: string,
  rows: readonly DistanceRow[],
  environment: string,
): string {
  if (!DISTANCE_SECTION.test(page)) throw new Error("The page has no section on distant brokers");
  const { wide = [], narrow = [], firstRecord = [] } = Object.groupBy(rows, (it) => it.table);
  const section = fill(DISTANCE_SECTION.exec(template)![0], {
    wide: formatDistance(wide),
    narrow: formatDistance(narrow),
    firstRecord: formatDistance(firstRecord),
    distanceEnvironment: environment,
  });
  return page.replace(DISTANCE_SECTION, () => section);
}

/** Formats a table with a column for each library, and lists the reasons of the failures. */
export function formatDistance(rows: readonly DistanceRow[]): string {
  const table = formatTable(
    ["Case", ...LIBRARIES, "Ratio"],
    rows.map((row) => [
      row.name,
      ...LIBRARIES.map((library) => formatDistanceResult(row, row.results.get(library))),
      formatDistanceRatio(row),
    ]),
  );
  const failures = rows.flatMap(({ name, results }) =>
    LIBRARIES.flatMap((library) => {
      const result = results.get(library);
      return result && "failure" in result
        ? `- ${library} in _${name}_: \`\` ${result.failure} \`\``
        : [];
    })
  );
  return failures.length > 0 ? `${table}\n\n${failures.join("\n")}` : table;
}

function formatDistanceResult({ table }: DistanceRow, result: DistanceResult | undefined): string {
  if (!result) return "–";
  if ("failure" in result) return "failed";
  return table === "firstRecord" ? result.value.toFixed(1) : formatNumber(result.value);
}

function formatDistanceRatio({ table, results }: DistanceRow): string {
  const costs = new Map<Library, number>();
  for (const [library, result] of results) {
    if ("value" in result) {
      costs.set(library, table === "firstRecord" ? result.value : 1 / result.value);
    }
  }
  const own = costs.get("kafka-wire");
  costs.delete("kafka-wire");
  if (own === undefined || costs.size === 0) return "–";
  const ratio = Math.min(...costs.values()) / own;
  return ratio < 1 ? `**${formatRatio(ratio)}**` : formatRatio(ratio);
}

function fill(template: string, values: Readonly<Record<string, string>>): string {
  return template.replace(/{{(\w+)}}/g, (placeholder, name) => values[name] ?? placeholder);
}

/** Returns the peer that does best, with its cost as a multiple of kafka-wire's. */
function findBestPeer({ results: [own, ...peers] }: Row, metric: Metric) {
  const getRatio = (it: Result) =>
    metric === "cpuMicros" ? it.cpuRatio : it[metric]! / own![metric]!;
  const [best] = peers.toSorted((a, b) => getRatio(a) - getRatio(b));
  return { library: best!.library, ratio: getRatio(best!) };
}

function summarize(subject: string, rows: readonly Row[], metric: Metric): string[] {
  const cases = rows.map((row) => ({ ...row, ...findBestPeer(row, metric) }))
    .sort((a, b) => a.ratio - b.ratio);
  const wins = cases.filter(({ ratio }) => ratio >= 1).length;
  const extremes = [cases[0]!, cases.at(-1)!]
    .map(({ ratio, name, runtime }) => `${formatRatio(ratio)} ${name} (${runtime})`);
  return [`${subject}, ${METRICS[metric][0]}`, `${wins} of ${cases.length}`, ...extremes];
}

function formatCases(rows: readonly Row[], metric: Metric = "cpuMicros"): string {
  const runtimes = [...new Set(rows.map(({ runtime }) => runtime))];
  const cases = [...Map.groupBy(rows, ({ name }) => name)].map(([name, rows]) => [
    name,
    ...rows.flatMap((row) => {
      const { library, ratio } = findBestPeer(row, metric);
      const text = `${formatRatio(ratio)} vs. ${library}`;
      return [METRICS[metric][1](row.results[0]![metric]!), ratio < 1 ? `**${text}**` : text];
    }),
  ]);
  return formatTable(["Case", ...runtimes.flatMap((name) => [name, "Ratio"])], cases);
}

function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [header, header.map(() => "---"), ...rows];
  return lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

/** Rounds down, so that a loss never appears as 1.00×. */
function formatRatio(ratio: number): string {
  const digits = ratio < 10 ? 2 : 1;
  return `${(Math.floor(ratio * 10 ** digits) / 10 ** digits).toFixed(digits)}×`;
}

function formatTime(micros: number): string {
  if (micros < 1) return `${formatNumber(micros * 1_000)} ns`;
  return micros < 1_000 ? `${formatNumber(micros)} µs` : `${formatNumber(micros / 1_000)} ms`;
}

function formatNumber(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 3 });
}
