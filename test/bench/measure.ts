// Alternates contenders, and turns their samples into rows of results.

/** The clients that kafka-wire is compared with. */
export const PEERS = ["@platformatic/kafka", "kafkajs", "kafka-ts"] as const;
export type Peer = typeof PEERS[number];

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
}

/** The cost of one unit of work, such as a message or a record. */
export interface Sample {
  readonly cpuMicros: number;
  /** The elapsed time, if the case reports throughput. */
  readonly wallMicros?: number;
  /** The size of the output, if the case reports it. */
  readonly bytes?: number;
}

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

/** Returns the median of each time. */
export function summarize(samples: readonly Sample[]): Sample {
  const [first] = samples;
  return {
    ...first,
    cpuMicros: median(samples.map(({ cpuMicros }) => cpuMicros)),
    ...first!.wallMicros && { wallMicros: median(samples.map(({ wallMicros }) => wallMicros!)) },
  };
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2;
}
