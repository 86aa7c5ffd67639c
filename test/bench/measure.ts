// Alternates the libraries, and turns their samples into results.

export type Library =
  | "kafka-wire"
  | "@platformatic/kafka"
  | "kafkajs"
  | "kafka-ts"
  | "@kafkats/client";

/** The folder of an application that has installed kafka-wire and can import the peers. */
export const APPLICATION = "test/bench/peers/build";

/** A JavaScript runtime, and the command that runs a script with it. */
export interface Runtime {
  readonly name: string;
  readonly version: string;
  readonly command: readonly string[];
}

/** What to measure, and for how long. */
export interface Settings {
  readonly runtimes: readonly Runtime[];
  readonly effort: "full" | "quick";
  /** Cases run only if their name contains this text. */
  readonly only: string;
}

/** The cost of one message or record. Lower is better for every field. */
export interface Sample {
  readonly cpuMicros: number;
  readonly wallMicros?: number;
  /** The peak resident memory of the process. */
  readonly peakBytes?: number;
  /** What the sockets have sent and received. */
  readonly networkBytes?: number;
  /** Percentiles of the time from sending a record to receiving it. */
  readonly p50Micros?: number;
  readonly p99Micros?: number;
}

/** A library's median sample, and its CPU time as a multiple of kafka-wire's. */
export interface Result extends Sample {
  readonly library: string;
  readonly cpuRatio: number;
}

/** The results of one case on one runtime, with kafka-wire's first. */
export interface Row {
  readonly section: "clients" | "messages" | "batches" | "imports" | "captures";
  readonly name: string;
  readonly runtime: string;
  readonly results: readonly Result[];
}

/** Samples the libraries in turns, so that a temporary slowdown affects all of them. */
export async function takeTurns<T>(
  rounds: number,
  samplers: ReadonlyMap<string, () => Promise<T>>,
): Promise<Map<string, T[]>> {
  const order = [...samplers];
  const samples = new Map(order.map(([library]) => [library, [] as T[]]));
  for (let round = 0; round < rounds; round++) {
    for (const [library, sample] of order) samples.get(library)!.push(await sample());
    order.push(order.shift()!);
  }
  return samples;
}

/** Returns the result of each library, from its sample of each round. */
export function compare(samples: ReadonlyMap<string, readonly Sample[]>): Result[] {
  const own = samples.get("kafka-wire")!;
  return [...samples].map(([library, rounds]) => {
    const metrics = Object.keys(rounds[0]!) as (keyof Sample)[];
    const medians = metrics.map((metric) => [metric, median(rounds.map((it) => it[metric]!))]);
    const cpuRatio = median(rounds.map((it, round) => it.cpuMicros / own[round]!.cpuMicros));
    return { ...Object.fromEntries(medians), library, cpuRatio };
  });
}

/** Returns the median of an odd number of values. */
function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1]!;
}
