// Formats the results for the terminal and for the documentation.

import { HEADLINES, HIGHLIGHTS } from "./highlights.ts";
import {
  compare,
  type Comparison,
  divide,
  findBest,
  getMedian,
  type Group,
  hasMetric,
  JAVASCRIPT_CLIENTS,
  type Metric,
  MIN_PAIRED_LEAD,
  OPTIONAL_CLIENTS,
  type Result,
  type Row,
} from "./measure.ts";

const METRICS: Record<Metric, [name: string, format: (value: number) => string]> = {
  cpuMicros: ["CPU time", formatTime],
  wallMicros: ["throughput", (micros) => `${formatNumber(1e6 / micros)}/s`],
  peakBytes: ["peak memory", formatSize],
  networkBytes: ["traffic", (bytes) => `${formatNumber(bytes)} B`],
  p50Micros: ["median latency", formatTime],
  p99Micros: ["p99 latency", formatTime],
  startMicros: ["time", formatTime],
  roundTrips: ["round trips", (count) => count.toFixed(1)],
};
const ALL_METRICS = Object.keys(METRICS) as Metric[];
const ALL_CLIENTS = [...JAVASCRIPT_CLIENTS, ...OPTIONAL_CLIENTS];
/** Leads from kafka-wire's defaults to its best usage. */
const ARROW = " → ";
/** A usage that gains less than this factor would only repeat the numbers of the defaults. */
const MIN_GAIN = 1.02;

/** Formats a row for the terminal: the medians of every usage, and the rounds of the first metric. */
export function formatRow({ name, runtime, results, control }: Row): string {
  const lines = [...results, ...control ? [control] : []].map((result) => {
    const { library, usage = "", samples, failure } = result;
    const title = `  ${library} ${usage.replaceAll("`", "")}`.trimEnd();
    if (failure !== undefined) return `${title}\n    failed: ${failure}`;
    const metrics = ALL_METRICS.filter((it) => hasMetric(result, it));
    const first = metrics[0]!;
    const ratio = formatRatio(divide(result, results[0]!, first).ratio);
    const medians = metrics.map((it) => `${METRICS[it][0]} ${formatMedian(result, it)}`);
    medians[0] += ` (${samples.map((it) => METRICS[first][1](it[first]!)).join(", ")})`;
    return `${title}\n    ${ratio}× ${medians.join(", ")}`;
  });
  return [`${name} (${runtime})`, ...lines].join("\n");
}

/** Fills the placeholders of a page's template. */
export function formatPage(template: string, rows: readonly Row[], environment: string): string {
  const select = (section: Row["section"]) => rows.filter((it) => it.section === section);
  const clients = select("clients");
  // Distant cases run at the same time, and finish in any order.
  const sort = (section: Row["section"]) =>
    select(section).sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  const notes = new UsageNotes();
  // The functions run in the order of the page, which is the order of the notes' numbers.
  const parts: Record<string, () => string> = {
    highlights: () => formatHighlights(rows),
    headlines: () => formatHeadlines(rows),
    summary: () =>
      formatTable(
        ["Comparison", "Ahead", "Within the spread", "Behind", "Weakest case"],
        [
          ...summarize("Messages", select("messages"), "cpuMicros"),
          ...summarize("Record batches", select("batches"), "cpuMicros"),
          ...summarize("JSON and tracing", select("inspection"), "cpuMicros"),
          ...summarize("Captures", select("captures"), "cpuMicros"),
          ...summarize("Other commands", select("tools"), "cpuMicros"),
          ...ALL_METRICS.flatMap((metric) => summarize("JavaScript clients", clients, metric)),
          ...summarize("JavaScript clients, cold start", select("coldStart"), "startMicros"),
          ...summarize("JavaScript clients at a distance", select("wide"), "wallMicros"),
          ...OPTIONAL_CLIENTS.flatMap((name) => [
            ...summarize(name, clients, "cpuMicros", name),
            ...summarize(name, clients, "wallMicros", name),
            ...summarize(`${name} at a distance`, select("wide"), "wallMicros", name),
          ]),
        ],
      ),
    clients: () => formatByRuntime(clients, "cpuMicros", notes),
    consumers: () => formatOwnUsages(findRow(rows, "consume, 100 B"), notes),
    optionalCpu: () => formatByGroup(clients, "cpuMicros", notes),
    coldStart: () => formatByRuntime(select("coldStart"), "startMicros", notes),
    wide: () => formatByGroup(sort("wide"), "wallMicros", notes, ["peers", ...OPTIONAL_CLIENTS]),
    narrow: () => formatByClient(sort("narrow"), "wallMicros"),
    firstRecord: () => formatByClient(select("firstRecord"), "roundTrips", notes),
    messages: () => formatByRuntime(select("messages"), "cpuMicros", notes),
    batches: () => formatByRuntime(select("batches"), "cpuMicros", notes),
    passOn: () => formatByRuntime(select("passOn"), "cpuMicros", notes),
    inspection: () => formatByRuntime(select("inspection"), "cpuMicros", notes),
    captures: () => formatByRuntime(select("captures"), "cpuMicros", notes),
    realSize: () => formatSize(findRow(rows, "real traffic, JSON").inputBytes!),
    smallSize: () => formatSize(findRow(rows, "small capture, decode").inputBytes!),
    tlsSize: () => formatSize(findRow(rows, "TLS capture, large").inputBytes!),
    tools: () => formatByRuntime(sort("tools"), "cpuMicros", notes),
    usages: () => notes.format(),
    failures: () => formatFailures(rows),
    control: () => formatControls(rows),
    environment: () => environment,
  };
  return template.replace(/{{(\w+)}}/g, (_, name) => parts[name]!());
}

/** Numbers the usages that the tables refer to. */
class UsageNotes {
  readonly #notes: string[] = [];

  /** Returns a reference to append to a cell, or "" if the library has its defaults. */
  cite({ library, usage }: Result): string {
    if (!usage) return "";
    const note = `${library}: ${usage}`;
    if (!this.#notes.includes(note)) this.#notes.push(note);
    return ` [${this.#notes.indexOf(note) + 1}]`;
  }

  format(): string {
    return this.#notes.map((note, index) => `${index + 1}. ${note}`).join("\n");
  }
}

function findRow(rows: readonly Row[], name: string): Row {
  const row = rows.find((it) => it.name === name && it.runtime === "Node");
  if (!row) throw new Error(`The page needs the case "${name}", which the results do not have`);
  return row;
}

function formatHighlights(rows: readonly Row[]): string {
  const cases = HIGHLIGHTS.map(({ title, name, metric = "cpuMicros", group }) => {
    const { results } = findRow(rows, name);
    const comparisons = compareOwn(results, metric, group);
    const rival = comparisons[0]?.rival;
    const [defaults = "–", tuned = "–"] = comparisons.map(formatVerdict);
    return [
      title,
      formatMedian(results[0]!, metric),
      rival ? `${formatMedian(rival, metric)} ${rival.library}` : "–",
      defaults,
      tuned,
    ];
  });
  return formatTable(["Case", "kafka-wire", "Best rival", "Ratio", "Ratio when tuned"], cases);
}

function formatHeadlines(rows: readonly Row[]): string {
  const cases = HEADLINES.map(({ title, name, metric = "cpuMicros" }) => [
    title,
    ...(["kafkajs", "Confluent", "peers", "Java"] as const).map((group) => {
      const comparison = compare(findRow(rows, name).results, metric, group);
      return comparison ? formatVerdict(comparison) : "–";
    }),
  ]);
  const header = ["Case", "kafkajs", "Confluent's client", "Best JavaScript rival", "Java"];
  return formatTable(header, cases);
}

/** Formats a table with the CPU time and the memory of each usage of kafka-wire. */
function formatOwnUsages({ results }: Row, notes: UsageNotes): string {
  const usages = results.filter((it) => it.library === "kafka-wire").map((own) => [
    own.usage || "`forEach`",
    ...(["cpuMicros", "peakBytes"] as const).flatMap((metric) => {
      const comparison = compare(results, metric, "peers", own);
      return [formatMedian(own, metric), formatComparisons(comparison ? [comparison] : [], notes)];
    }),
  ]);
  return formatTable(["Usage", "CPU time", "Ratio", "Peak memory", "Ratio"], usages);
}

/** Formats a table with the ratios of kafka-wire to itself. */
function formatControls(rows: readonly Row[]): string {
  const controlled = rows.filter(({ control }) => control);
  if (controlled.length === 0) throw new Error("The page needs a control, which the results lack");
  const byKind = Map.groupBy(
    controlled,
    ({ section }) => section === "captures" || section === "tools" ? "Commands" : "Codecs",
  );
  const lines = [...byKind].map(([kind, ofKind]) => {
    const ratios = ofKind.map((it) => divide(it.control!, it.results[0]!, "cpuMicros").ratio);
    const range = [Math.min(...ratios), Math.max(...ratios)].map((it) => `${formatRatio(it)}×`);
    const close = ratios.filter((it) => Math.max(it, 1 / it) <= MIN_PAIRED_LEAD);
    return [kind, `${ratios.length}`, `${close.length}`, ...range];
  });
  return formatTable(["Control", "Cases", "Within 5 %", "Lowest ratio", "Highest ratio"], lines);
}

/** Returns a line of the summary, or none if the group has no such results. */
function summarize(
  subject: string,
  rows: readonly Row[],
  metric: Metric,
  group?: Group,
): string[][] {
  const cases = rows.flatMap(({ name, runtime, results }) => {
    const comparison = compare(results, metric, group, results[0]!);
    return comparison ? { name, runtime, ...comparison } : [];
  }).sort((a, b) => a.ratio - b.ratio);
  if (cases.length === 0) return [];
  const counts = ["ahead", "unclear", "behind"]
    .map((verdict) => `${cases.filter((it) => it.verdict === verdict).length}`);
  const { ratio, name, runtime } = cases[0]!;
  const weakest = `${formatRatio(ratio)}× ${name} (${runtime})`;
  return [[`${subject}: ${METRICS[metric][0]}`, ...counts, weakest]];
}

/** Formats a table with kafka-wire's result and the best peer's ratio on each runtime. */
function formatByRuntime(allRows: readonly Row[], metric: Metric, notes: UsageNotes): string {
  const rows = allRows.filter(({ results }) => hasMetric(results[0]!, metric));
  const runtimes = [...new Set(rows.map(({ runtime }) => runtime))];
  const cases = [...new Set(rows.map(({ name }) => name))].map((name) => [
    name,
    ...rows.filter((it) => it.name === name).flatMap(({ results }) => [
      formatOwn(results, metric, notes),
      formatComparisons(compareOwn(results, metric), notes),
    ]),
  ]);
  return formatTable(["Case", ...runtimes.flatMap((name) => [name, "Ratio"])], cases);
}

/** Formats a table with kafka-wire's result and the ratio of each group. */
function formatByGroup(
  rows: readonly Row[],
  metric: Metric,
  notes: UsageNotes,
  groups: readonly Group[] = OPTIONAL_CLIENTS,
): string {
  const cases = rows.flatMap(({ name, results }) => {
    const comparisons = groups.map((group) => compareOwn(results, metric, group));
    if (comparisons.flat().length === 0) return [];
    const own = formatOwn(results, metric, notes);
    return [[name, own, ...comparisons.map((it) => formatComparisons(it, notes))]];
  });
  if (cases.length === 0) return "These clients were not installed.";
  const titles = groups.map((it) => it === "peers" ? "Best JavaScript client" : it);
  return formatTable(["Case", "kafka-wire", ...titles], cases);
}

/** Formats a table with the result of each client's best usage. */
function formatByClient(rows: readonly Row[], metric: Metric, notes?: UsageNotes): string {
  const cases = rows.map(({ name, results }) => [
    name,
    ...ALL_CLIENTS.map((library) => {
      if (library === "kafka-wire") return formatOwn(results, metric, notes);
      const best = findBest(results, metric, library);
      if (best) return formatMedian(best, metric) + (notes?.cite(best) ?? "");
      return results.some((it) => it.library === library) ? "failed" : "–";
    }),
  ]);
  return formatTable(["Case", ...ALL_CLIENTS], cases);
}

/** Returns kafka-wire's result with its defaults, and then its best if that is worth showing. */
function listOwn(results: readonly Result[], metric: Metric): Result[] {
  const [defaults, best] = [results[0]!, findBest(results, metric)];
  const isBetter = best && MIN_GAIN * getMedian(best, metric) < getMedian(defaults, metric);
  return isBetter ? [defaults, best] : [defaults];
}

function compareOwn(results: readonly Result[], metric: Metric, group?: Group): Comparison[] {
  return listOwn(results, metric).flatMap((own) => compare(results, metric, group, own) ?? []);
}

function formatOwn(results: readonly Result[], metric: Metric, notes?: UsageNotes): string {
  const own = listOwn(results, metric);
  const note = notes && own[1] ? notes.cite(own[1]) : "";
  return own.map((it) => formatMedian(it, metric)).join(ARROW) + note;
}

/** Formats comparisons with the same rival, and the spread of the last. */
function formatComparisons(comparisons: readonly Comparison[], notes: UsageNotes): string {
  if (comparisons.length === 0) return "–";
  const { rival, lowest, highest } = comparisons.at(-1)!;
  const ratios = comparisons.map(formatVerdict).join(ARROW);
  const name = OPTIONAL_CLIENTS.some((it) => it === rival.library) ? "" : ` ${rival.library}`;
  return `${ratios} (${formatRatio(lowest)}–${formatRatio(highest)})${name}${notes.cite(rival)}`;
}

function formatVerdict({ ratio, verdict }: Comparison): string {
  return `${verdict === "unclear" ? "≈" : ""}${formatRatio(ratio)}×`;
}

function formatFailures(rows: readonly Row[]): string {
  const lines = rows.flatMap(({ name, runtime, results }) =>
    results.filter((it) => it.failure !== undefined).map(({ library, usage, failure }) =>
      `- ${library}${usage ? ` with ${usage}` : ""} failed in _${name}_ on ${runtime}: ` +
      `\`\` ${failure} \`\``
    )
  );
  return lines.join("\n") || "No client failed in this run.";
}

function formatMedian(result: Result, metric: Metric): string {
  return METRICS[metric][1](getMedian(result, metric));
}

function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [header, header.map(() => "---"), ...rows];
  return lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

/** Rounds down, so that a loss never appears as 1.00×. */
function formatRatio(ratio: number): string {
  const digits = ratio < 10 ? 2 : 1;
  return (Math.floor(ratio * 10 ** digits) / 10 ** digits).toFixed(digits);
}

function formatSize(bytes: number): string {
  return `${formatNumber(bytes / 1e6)} MB`;
}

function formatTime(micros: number): string {
  if (micros < 1) return `${formatNumber(micros * 1_000)} ns`;
  return micros < 1_000 ? `${formatNumber(micros)} µs` : `${formatNumber(micros / 1_000)} ms`;
}

function formatNumber(value: number): string {
  return value.toLocaleString("en", { maximumSignificantDigits: 3 });
}
