// Alternates contenders, and turns their samples into rows of results.

/** The clients that kafka-wire is compared with in every section. */
export const PEERS = ["@platformatic/kafka", "kafkajs", "kafka-ts"] as const;
export type Peer = typeof PEERS[number];

/** The libraries whose producers and consumers are compared. */
export const LIBRARIES = ["kafka-wire", ...PEERS, "@kafkats/client"] as const;
export type Library = typeof LIBRARIES[number];

/** A JavaScript runtime, and the command that runs a script with it. */
export interface Runtime {
  readonly name: string;
  readonly version: string;
  readonly command: readonly string[];
}

/** What to measure, and for how long. */
export interface Settings {
  readonly runtimes: readonly Runtime[];
  readonly isQuick: boolean;
  /** Cases run only if their section's title and their name together contain this text. */
  readonly only: string;
}

/** A part of the report. */
export interface Section {
  readonly title: string;
  /** What is compared, in Markdown. */
  readonly description: string;
  /** The details of the cases, as items of a list. */
  readonly notes?: readonly string[];
}

/** The cost of one unit of work, such as a message or a record. */
export interface Sample {
  readonly cpuMicros: number;
  /** The elapsed time, if the case reports throughput. */
  readonly wallMicros?: number;
  /** The size of the output, if the case reports it. */
  readonly bytes?: number;
  /** The peak resident memory of the process. */
  readonly peakBytes?: number;
  /** Percentiles of the time from sending a record to receiving it. */
  readonly p50Micros?: number;
  readonly p99Micros?: number;
  /** The CPU time divided by the elapsed time. */
  readonly coreShare?: number;
}

/** A quantity in a sample. Lower is better for all of them. */
export type Metric = keyof Sample;

/** A peer's median sample, and its CPU time as a multiple of kafka-wire's. */
export interface Comparison extends Sample {
  readonly ratio: number;
}

/** The result of one case on one runtime. */
export interface Row {
  readonly section: Section;
  readonly name: string;
  readonly runtime: string;
  readonly own: Sample;
  /** A string is the reason why the peer was not measured. */
  readonly peers: Readonly<Record<string, Comparison | string>>;
  /** kafka-wire's result for easier work, if the case is compared with that instead of the peers. */
  readonly baseline?: { readonly metric: Metric; readonly sample: Sample };
}

/** Returns whether `--only` selects a case. */
export function isSelected({ only }: Settings, { title }: Section, name: string): boolean {
  return `${title} ${name}`.toLowerCase().includes(only.toLowerCase());
}

/** Samples the contenders in turns, so that a temporary slowdown affects all of them. */
export async function alternate(
  rounds: number,
  contenders: ReadonlyMap<string, () => Promise<Sample>>,
): Promise<Map<string, Sample[]>> {
  const order = [...contenders];
  const samples = new Map(order.map(([name]) => [name, [] as Sample[]]));
  for (let round = 0; round < rounds; round++) {
    for (const [name, sample] of order) samples.get(name)!.push(await sample());
    order.push(order.shift()!);
  }
  return samples;
}

/** Compares the samples of each round, and returns the median. */
export function compare(peer: readonly Sample[], own: readonly Sample[]): Comparison {
  const ratios = peer.map(({ cpuMicros }, round) => cpuMicros / own[round]!.cpuMicros);
  return { ...summarize(peer), ratio: median(ratios) };
}

/** Returns the median of each metric. */
export function summarize(samples: readonly Sample[]): Sample {
  const metrics = Object.keys(samples[0]!) as Metric[];
  const medians = metrics.map((metric) => [metric, median(samples.map((it) => it[metric]!))]);
  return Object.fromEntries(medians);
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2;
}
