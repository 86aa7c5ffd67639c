// A consumer and a share group that read batches of 1 kB to 1 MB, with or without a quota. Nothing
// else goes wrong, so each must get every record.

import { ConfigResourceType } from "../../../codec/protocol/enums.ts";
import { ShareFetchServer } from "../../../codec/protocol/messages/share-fetch.ts";
import {
  connectConsumer,
  connectShareConsumer,
  type ConsumerRecord,
  type ShareConsumer,
} from "../../../mod.ts";
import { DISTANT_LINK } from "./large_writes.ts";
import { checkQuotaIsBlamed, QUOTA_WINDOW_SECONDS } from "./quotas.ts";
import { GROUP, INPUT, parseValue, Process, toJson, type World } from "./world.ts";

const BATCH_BYTES = [1_000, 16_000, 100_000, 300_000, 950_000, 950_000];
/** These keep a run as cheap as any other. */
const MAX_BACKLOG_BYTES = 2_000_000;
const MAX_BACKLOG_RECORDS = 500;
/** About what a record's ID, key and encoding take. */
const RECORD_OVERHEAD = 20;

/** How many batches fit into the window of each kind of quota. */
const QUOTAS = { none: Infinity, ample: 10, tight: 1.5, tooSmall: 0.5 };
type Quota = keyof typeof QUOTAS;

/** With less, the headers of empty responses would use up much of a quota. */
const MIN_LIMITED_BATCH_BYTES = 16_000;
/**
 * When a quota that is too small is removed. A consumer has stalled by then, and a job has used up
 * at most three of its five deliveries, because each lasts as long as its lock.
 */
const TOO_SMALL_MS = 40_000;
/** When any other quota is removed. A job can have used up all its deliveries by then. */
const QUOTA_MS = 180_000;
/** How long the readers may take, besides the quota and their handlers. */
const MAX_DELAY_MS = 120_000;

/** Above this size, a share consumer requests a large part of a batch at once. */
const LARGE_BATCH_BYTES = 65_536;
/** A steady share group downloads a large batch about five times, or more under a quota. */
const MAX_DOWNLOAD_MULTIPLE = 15;
/** In a group that is being restarted, a worker closes this long after its first job began. */
const WORKER_LIFE_MS = 3_000;
const MAX_RESTARTS = 8;

const WORKER_OPTIONS = { clientId: GROUP, groupId: GROUP, topics: [INPUT] };

interface Backlog {
  readonly ids: readonly string[];
  readonly batchBytes: number;
  readonly totalBytes: number;
  readonly partitionCount: number;
}

export async function readLargeBatches(world: World): Promise<void> {
  const { random, cluster } = world;
  const batchBytes = world.choose("batchBytes", BATCH_BYTES);
  const batchLength = Math.min(random.one([20, 100, 250]), batchBytes / 100);
  const batchCount = Math.min(
    random.one([1, 2, 2, 8]),
    Math.floor(MAX_BACKLOG_BYTES / batchBytes),
    Math.floor(MAX_BACKLOG_RECORDS / batchLength),
  );
  const partitionCount = Math.min(
    random.one([1, 1, 3]),
    cluster.topic(INPUT)!.partitions.length,
    batchCount,
  );
  const padding = ".".repeat(batchBytes / batchLength - RECORD_OVERHEAD);
  const ids = Array.from({ length: batchCount })
    .flatMap((_, i) => world.append(i % partitionCount, batchLength, { padding }));
  const backlog = { ids, batchBytes, totalBytes: batchCount * batchBytes, partitionCount };
  world.trace(() => toJson({ batchLength, batchCount, partitionCount }));
  await Promise.all([consumeBacklog(world, backlog), new JobQueue(world, backlog).run()]);
}

function chooseQuota(world: World, name: string, { batchBytes }: Backlog): Quota {
  if (batchBytes < MIN_LIMITED_BATCH_BYTES) return "none";
  return world.choose(name, ["none", "ample", "ample", "tight", "tooSmall"]);
}

function createProcess(world: World): Process {
  const process = new Process(world, "consumer");
  if (world.random.chance(25)) process.network.setLink(DISTANT_LINK);
  return process;
}

/** Limits a client ID until `isDone`, or until the quota has had its time. */
async function applyQuota(
  world: World,
  clientId: string,
  quota: Quota,
  { batchBytes }: Backlog,
  isDone: () => boolean,
): Promise<void> {
  if (quota === "none") return;
  const consumerByteRate = QUOTAS[quota] * batchBytes / QUOTA_WINDOW_SECONDS;
  world.cluster.setQuota(clientId, { consumerByteRate });
  await waitUntil(world, isDone, quota === "tooSmall" ? TOO_SMALL_MS : QUOTA_MS);
  world.cluster.setQuota(clientId, {});
}

async function waitUntil(world: World, isDone: () => boolean, timeoutMs: number): Promise<void> {
  const deadlineMs = world.clock.nowMs() + timeoutMs;
  while (!isDone() && world.clock.nowMs() < deadlineMs) await world.sleep(1_000);
}

/** Runs a consumer, which must make progress under its quota, or else say that it cannot. */
async function consumeBacklog(world: World, backlog: Backlog): Promise<void> {
  const quota = chooseQuota(world, "consumerQuota", backlog);
  const process = createProcess(world);
  const { name } = process;
  const consumer = await process.connect((common) =>
    connectConsumer({ ...common, topics: [INPUT] })
  );
  const positions = new Map<number, bigint>();
  let count = 0;
  const isDone = () => count >= backlog.ids.length;
  const limiting = applyQuota(world, name, quota, backlog, isDone);
  const loop = consumer.forEach(({ partition, offset }) => {
    if (offset !== (positions.get(partition) ?? 0n)) {
      world.reportProblem(`offset ${offset} of ${INPUT}-${partition} is out of order`);
    }
    positions.set(partition, offset + 1n);
    count++;
  }).catch((error) => process.checkError(error));
  await limiting;
  if (quota === "tooSmall") {
    const isNamed = process.listStalls().some(({ message }) => /quota/.test(message));
    if (!isNamed) world.reportProblem(`${name} is starved by a quota, and does not say so`);
  } else if (quota !== "none" && count === 0) {
    world.reportProblem(
      `There is no progress: ${name} gets nothing although a batch fits its quota`,
    );
  }
  await waitUntil(world, isDone, MAX_DELAY_MS);
  if (!isDone()) world.reportProblem(`There is no progress: ${name} has only ${count} records`);
  checkQuotaIsBlamed(world, process);
  await process.exit();
  await loop;
}

/** A share group whose workers have one client ID, and so one quota. */
class JobQueue {
  readonly #world: World;
  readonly #backlog: Backlog;
  readonly #quota: Quota;
  readonly #workerCount: number;
  readonly #isRestarted: boolean;
  readonly #renewsLocks: boolean;
  readonly #handlerMs: number;
  /** The IDs of the jobs that have reached a handler. */
  readonly #started = new Set<string>();
  #downloadedBytes = 0;

  constructor(world: World, backlog: Backlog) {
    const { random, cluster } = this.#world = world;
    this.#backlog = backlog;
    this.#quota = chooseQuota(world, "shareQuota", backlog);
    // A tight quota empties every second response. That is harmless only if the first request after
    // the pause gets the same jobs, so such a run has one steady worker and one partition.
    if (this.#quota === "tight" && backlog.partitionCount > 1) this.#quota = "ample";
    const isTight = this.#quota === "tight";
    this.#workerCount = isTight ? 1 : world.choose("jobWorkerCount", [1, 1, 2, 4]);
    this.#isRestarted = !isTight &&
      world.choose("jobWorkers", ["steady", "steady", "restarted"]) === "restarted";
    this.#renewsLocks = random.chance(85);
    this.#handlerMs = random.one([20, 200, 200, backlog.ids.length > 100 ? 200 : 2_000]);
    const configs = {
      "share.auto.offset.reset": "earliest",
      "share.record.lock.duration.ms": `${random.one([15_000, 15_000, 30_000])}`,
      "share.renew.acknowledge.enable": `${this.#renewsLocks}`,
      "share.heartbeat.interval.ms": "5000",
    };
    world.trace(() =>
      toJson({ ...configs, workers: this.#workerCount, handlerMs: this.#handlerMs })
    );
    cluster.configs.set(ConfigResourceType.GROUP, GROUP, configs);
    for (const broker of cluster.brokers) {
      broker.on(ShareFetchServer, (request, context) => {
        const response = context.next(request);
        for (const { records } of response?.responses.flatMap((it) => it.partitions) ?? []) {
          this.#downloadedBytes += records?.length ?? 0;
        }
        return response;
      });
    }
  }

  async run(): Promise<void> {
    const world = this.#world;
    const { ids } = this.#backlog;
    const isDone = () => this.#count("accepted") + this.#count("exhausted") === ids.length;
    const limiting = applyQuota(world, GROUP, this.#quota, this.#backlog, isDone);
    const processes = Array.from({ length: this.#workerCount }, () => createProcess(world));
    const workers = processes.map((it) =>
      this.#runWorkers(it).catch((error) => it.checkError(error))
    );
    await limiting;
    const countWarnings = () =>
      processes.flatMap(({ warnings }) => warnings)
        .filter((it) => /quota/.test(it) && /deliver/.test(it)).length;
    if (this.#quota === "tooSmall" && countWarnings() === 0) {
      world.reportProblem("A quota uses up deliveries, and no share consumer says so");
    }
    await waitUntil(world, isDone, ids.length * this.#handlerMs + MAX_DELAY_MS);
    if (isDone()) this.#checkResult(countWarnings());
    else world.reportProblem(`There is no progress: ${this.#count("accepted")} jobs are accepted`);
    await Promise.all([...processes.map((it) => it.close()), ...workers]);
    for (const process of processes) await process.exit();
  }

  /** @param warningCount How often a worker has said that a quota has used up deliveries. */
  #checkResult(warningCount: number): void {
    const world = this.#world;
    const { ids, batchBytes, totalBytes, partitionCount } = this.#backlog;
    const droppedCount = ids.length - this.#started.size;
    // Restarts can bring jobs to their last delivery. Each such job comes alone and costs a
    // download of its whole batch, which can exceed any quota. An emptied response then drops it.
    const excusedCount = this.#isRestarted ? warningCount * partitionCount : 0;
    if (droppedCount > excusedCount) {
      world.reportProblem(`${droppedCount} of ${ids.length} jobs were dropped without a handler`);
    }
    // A restart, a lock that cannot be renewed and an emptied response each cost further downloads.
    const isSteady = !this.#isRestarted && this.#renewsLocks && /none|ample/.test(this.#quota);
    if (!isSteady || batchBytes <= LARGE_BATCH_BYTES) return;
    world.note("downloadChecked");
    const multiple = Math.round(this.#downloadedBytes / totalBytes);
    if (multiple > MAX_DOWNLOAD_MULTIPLE) {
      world.reportProblem(`The share group downloads too much: ${multiple} times the data`);
    }
  }

  /** Runs a worker, and its successors if the group is being restarted. */
  async #runWorkers(process: Process): Promise<void> {
    const world = this.#world;
    for (let life = 0; process.isRunning; life++) {
      const isLast = !this.#isRestarted || life === MAX_RESTARTS;
      // Only the last worker may iterate, so only that worker needs a mode.
      const acknowledgementMode = isLast ? "implicit" : undefined;
      const consumer = await process.connect(({ enableDynamicConfig: _, ...common }) =>
        connectShareConsumer({ ...common, ...WORKER_OPTIONS, acknowledgementMode })
      );
      if (!process.isRunning) return await consumer.close();
      let closing: Promise<void> | undefined;
      await this.#runLoop(consumer, isLast, (records) => {
        if (!isLast) {
          closing ??= world.sleep(WORKER_LIFE_MS).then(() => consumer.close({ timeoutMs: 60_000 }));
        }
        for (const record of records) this.#start(process, record);
        return process.sleep(this.#handlerMs);
      });
      await closing;
    }
  }

  /** @param isLast Leaving a `for await` loop can drop jobs, so only the last worker has one. */
  async #runLoop(
    consumer: ShareConsumer,
    isLast: boolean,
    handle: (records: readonly ConsumerRecord[]) => Promise<void>,
  ): Promise<void> {
    const world = this.#world;
    const loops = ["forEach", "forEach", "forEachBatch", isLast ? "records" : "forEach"];
    const loop = world.choose("jobLoop", loops);
    const concurrency = world.random.one([1, 10]);
    if (loop === "forEach") return await consumer.forEach((it) => handle([it]), { concurrency });
    if (loop === "forEachBatch") {
      return await consumer.forEachBatch(handle, { concurrency, maxRecords: 5 });
    }
    for await (const record of consumer) await handle([record]);
  }

  #start({ name }: Process, { value, partition, offset, deliveryCount }: ConsumerRecord): void {
    const world = this.#world;
    const { id } = parseValue(value);
    world.trace(() => `${name} starts delivery ${deliveryCount} of ${partition}@${offset}`);
    // A throttle holds up acknowledgements too, so a lock can expire after its job has started.
    if (this.#started.has(id) && this.#quota === "none") {
      world.reportProblem(`${name} repeats the job ${partition}@${offset}`);
    }
    this.#started.add(id);
  }

  #count(state: string): number {
    return this.#world.cluster.listDeliveries(GROUP, INPUT).filter((it) => it.state === state)
      .length;
  }
}
