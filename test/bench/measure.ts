// Alternates the libraries, finds the best usage of each, and compares their samples.

export const JAVASCRIPT_CLIENTS = [
  "kafka-wire",
  "@platformatic/kafka",
  "kafkajs",
  "kafka-ts",
  "@kafkats/client",
] as const;

/** These are measured only if they are installed, and each is compared separately. */
export const OPTIONAL_CLIENTS = ["Confluent", "Java"] as const;

export type Library = typeof JAVASCRIPT_CLIENTS[number] | typeof OPTIONAL_CLIENTS[number];

/** The folder of an application that has installed kafka-wire and can import the peers. */
export const APPLICATION = "test/bench/peers/build";

/** A JavaScript runtime, and the command that runs a script with it. */
export interface Runtime {
  readonly name: string;
  readonly version: string;
  readonly command: readonly string[];
}

/** What to measure, for how long, and where the results go. */
export interface Settings {
  readonly runtimes: readonly Runtime[];
  readonly clients: readonly Library[];
  readonly effort: "full" | "quick";
  readonly isSelected: (name: string) => boolean;
  /** Receives the rows of a case as soon as it has run on every runtime. */
  readonly report: (name: string, rows: readonly Row[]) => void;
}

/** The cost of one message or record. Lower is better for every field. */
export interface Sample {
  /** The CPU time of all threads of the process. */
  readonly cpuMicros?: number;
  /** The inverse of the throughput. */
  readonly wallMicros?: number;
  /** The peak resident memory of the process. */
  readonly peakBytes?: number;
  /** What the sockets have sent and received. */
  readonly networkBytes?: number;
  /** Percentiles of the time from sending a record to receiving it. */
  readonly p50Micros?: number;
  readonly p99Micros?: number;
  /** The time from before the import until the first acknowledgement. */
  readonly startMicros?: number;
  /** The time until the first record, divided by the link's round-trip time. */
  readonly roundTrips?: number;
}

export type Metric = keyof Sample;

/** What one usage of a library cost in each round that it ran. */
export interface Result {
  readonly library: string;
  /** The API, size of call and options, unless the library is used in the obvious way. */
  readonly usage?: string;
  /** Empty after a failure. */
  readonly samples: readonly Sample[];
  /** Whether each sample has met the same noise as the others of its round. See pairing.ts. */
  readonly isPaired?: boolean;
  readonly failure?: string;
}

/** The results of one case on one runtime, starting with kafka-wire's defaults. */
export interface Row {
  readonly section:
    | "clients"
    | "coldStart"
    | "wide"
    | "narrow"
    | "firstRecord"
    | "messages"
    | "batches"
    | "passOn"
    | "inspection"
    | "captures"
    | "tools";
  readonly name: string;
  readonly runtime: string;
  /** The size of a capture. */
  readonly inputBytes?: number;
  readonly results: readonly Result[];
  /** A second kafka-wire, which was measured like a rival. */
  readonly control?: Result | undefined;
}

/** Samples the libraries in turns, so that a temporary slowdown affects all of them. */
export async function takeTurns<T>(
  rounds: number,
  samplers: ReadonlyMap<string, () => Promise<T>>,
): Promise<{ library: string; samples: T[] }[]> {
  const results = [...samplers.keys()].map((library) => ({ library, samples: [] as T[] }));
  for (let round = 0; round < rounds; round++) {
    for (const it of rotate(results, round)) it.samples.push(await samplers.get(it.library)!());
  }
  return results;
}

/** One usage of a library. */
export interface Contender {
  readonly library: Library;
  readonly usage: string;
  /** Returns a sample for each phase of the case, such as a cold and a warm one. */
  run(): Promise<readonly Sample[]>;
}

/** A client has thrown an error, failed a check or not finished. */
export class ClientFailure extends Error {}

/** The metrics that decide who runs again. Memory and traffic change little between rounds. */
const TIMES = [
  "cpuMicros",
  "wallMicros",
  "p50Micros",
  "p99Micros",
  "startMicros",
  "roundTrips",
] as const;
/** In the second round, this many run again, in case the best had a bad first round. */
const SECOND_ROUND_PLACES = 3;
/** A contender that needs this many times as long as the best has no second chance. */
const FAR_BEHIND = 1.5;

/**
 * Runs contenders in turns, and returns their results for each phase. All run in the first round.
 * Repeating all of them would take hours, so the later rounds are for kafka-wire's defaults, which
 * come first, and for the usages of each of `groups` that have the best medians so far.
 *
 * @throws {ClientFailure} If kafka-wire fails. The failure of a rival is part of its result.
 */
export async function runContest(
  rounds: number,
  contenders: readonly Contender[],
  groups: readonly Group[] = MAIN_GROUPS,
): Promise<Result[][]> {
  const runs = new Map(contenders.map((it) => [it, [] as (readonly Sample[])[]]));
  const failures = new Map<Contender, string>();
  const listResults = (phase: number) =>
    contenders.map((it): Result => {
      const { library, usage } = it;
      return failures.has(it)
        ? { library, usage, samples: [], failure: failures.get(it)! }
        : { library, usage, samples: runs.get(it)!.map((samples) => samples[phase]!) };
    });

  let phases: Result[][] = [];
  for (let round = 0; round < rounds; round++) {
    const places = round === 1 ? SECOND_ROUND_PLACES : 1;
    const running = contenders.filter(({ library }, index) =>
      round === 0 || (index === 0 && library === "kafka-wire") ||
      phases.some((results) =>
        groups.some((it) => isAmongBest(results[index]!, selectGroup(results, it), places))
      )
    );
    for (const contender of rotate(running, round)) {
      try {
        runs.get(contender)!.push(await contender.run());
      } catch (error) {
        if (!(error instanceof ClientFailure) || contender.library === "kafka-wire") throw error;
        failures.set(contender, error.message);
      }
    }
    const phaseCount = [...runs.values()].flat()[0]?.length ?? 1;
    phases = Array.from({ length: phaseCount }, (_, phase) => listResults(phase));
  }
  return phases;
}

function isAmongBest(result: Result, group: readonly Result[], places: number): boolean {
  return TIMES.some((metric) => {
    const best = rank(group, metric).slice(0, places);
    return best.includes(result) &&
      getMedian(result, metric) <= FAR_BEHIND * getMedian(best[0]!, metric);
  });
}

/** One library, or all rivals except the optional clients. */
export type Group = Library | "peers";

/** Every result is in one of these. */
export const MAIN_GROUPS: readonly Group[] = ["kafka-wire", "peers", ...OPTIONAL_CLIENTS];

function selectGroup(results: readonly Result[], group: Group): Result[] {
  return results.filter(({ library }) =>
    group === "peers" ? !MAIN_GROUPS.some((it) => it === library) : library === group
  );
}

/** Two processes of one build can differ by this factor in every round. */
export const MIN_PAIRED_LEAD = 1.05;

export interface Comparison {
  /** The result with the lowest ratio. */
  readonly rival: Result;
  /** The rival's cost divided by kafka-wire's. */
  readonly ratio: number;
  /** The lowest ratio between a round of any rival and one of kafka-wire. */
  readonly lowest: number;
  /** The highest ratio between a round of the rival and one of kafka-wire. */
  readonly highest: number;
  /** It is unclear unless the difference is larger than the spread between rounds. */
  readonly verdict: "ahead" | "unclear" | "behind";
}

/** Compares a usage of kafka-wire with the best of a group, if any of it has a result. */
export function compare(
  results: readonly Result[],
  metric: Metric,
  group: Group = "peers",
  own: Result = results[0]!,
): Comparison | undefined {
  const rivals = selectGroup(results, group).filter((it) => hasMetric(it, metric))
    .map((rival) => ({ rival, ...divide(rival, own, metric) }))
    .sort((a, b) => a.ratio - b.ratio);
  if (!rivals[0]) return undefined;
  const { rival, ratio, highest } = rivals[0];
  const lowest = Math.min(...rivals.map((it) => it.lowest));
  const hasSpread = own.samples.length > 1 && rival.samples.length > 1;
  const margin = own.isPaired ? MIN_PAIRED_LEAD : 1;
  const isAhead = lowest > margin && hasSpread;
  const verdict = isAhead ? "ahead" : highest < 1 / margin ? "behind" : "unclear";
  return { rival, ratio, lowest, highest, verdict };
}

/**
 * Divides one cost by another. Paired samples are divided round by round, and the ratio is the
 * median of those ratios. Otherwise any round may meet any other, and it is that of the medians.
 */
export function divide(
  result: Result,
  own: Result,
  metric: Metric,
): Pick<Comparison, "ratio" | "lowest" | "highest"> {
  const [values, ownValues] = [listValues(result, metric), listValues(own, metric)];
  const ratios = values.flatMap((value, round) =>
    own.isPaired ? value / ownValues[round]! : ownValues.map((it) => value / it)
  );
  const ratio = own.isPaired ? findMedian(ratios) : findMedian(values) / findMedian(ownValues);
  return { ratio, lowest: Math.min(...ratios), highest: Math.max(...ratios) };
}

/** Returns the usage of a library that has the best median. */
export function findBest(
  results: readonly Result[],
  metric: Metric,
  library = "kafka-wire",
): Result | undefined {
  return rank(results.filter((it) => it.library === library), metric)[0];
}

/** Returns the results that have a metric, from the best median to the worst. */
function rank(results: readonly Result[], metric: Metric): Result[] {
  return results.filter((it) => hasMetric(it, metric))
    .sort((a, b) => getMedian(a, metric) - getMedian(b, metric));
}

export function hasMetric(result: Result, metric: Metric): boolean {
  return listValues(result, metric).length > 0;
}

export function getMedian(result: Pick<Result, "samples">, metric: Metric): number {
  return findMedian(listValues(result, metric));
}

function findMedian(unsorted: readonly number[]): number {
  const values = unsorted.toSorted((a, b) => a - b);
  return (values[(values.length - 1) >> 1]! + values[values.length >> 1]!) / 2;
}

function listValues({ samples }: Pick<Result, "samples">, metric: Metric): number[] {
  return samples.flatMap((it) => it[metric] ?? []);
}

function rotate<T>(items: readonly T[], steps: number): T[] {
  return items.map((_, index) => items[(index + steps) % items.length]!);
}
