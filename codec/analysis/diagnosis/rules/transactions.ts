// Transactions that cannot finish. A producer is fenced when another one initializes its
// transactional ID, or when its transaction times out. A transaction that stays open holds the last
// stable offset of its partitions, and with it every `read_committed` consumer (KIP-98).

import { formatNumber } from "../../../capture/format.ts";
import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import type { ProduceResponse } from "../../../protocol/messages/produce.ts";
import { type FrameEvent, getFrameBody, getTopic } from "../../event_fields.ts";
import type { OffsetChange, PartitionLog } from "../../offsets/types.ts";
import { formatName } from "../../text/strings.ts";
import { Evidence, mergeEvidence, type Moment, Names, Table } from "../evidence.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import type { Connection, Request, Response } from "../traffic.ts";
import {
  formatConsumer,
  formatDuration,
  formatPartition,
  formatTimes,
  joinSentences,
  listExamples,
} from "../wording.ts";

/** A transaction that is still open after this long, and has not been used, is reported. */
const MIN_OPEN_SECONDS = 10;
/** One that is in use, or has ended, is reported after the default `transaction.timeout.ms`. */
const MIN_LONG_SECONDS = 60;
const MAX_OPEN_PARTITIONS = 50_000;
const FENCING_ERRORS: ReadonlySet<number> = new Set([
  ErrorCode.PRODUCER_FENCED,
  ErrorCode.INVALID_PRODUCER_EPOCH,
  ErrorCode.INVALID_TXN_STATE,
]);

/** Returns whether this rule reports an error code. */
export function isFencingError({ event }: Response, code: number): boolean {
  // Brokers repeat the error among themselves when they verify a partition (KIP-890).
  return FENCING_ERRORS.has(code) &&
    (event.request?.transactionalId !== undefined || event.apiKey === ApiKey.AddPartitionsToTxn);
}

/** What has happened under one transactional ID. */
class Producer {
  readonly id: string;
  /** The InitProducerId requests of new producers, one for each connection. */
  readonly starts = new Evidence();
  readonly clients = new Names();
  readonly hosts = new Names();
  readonly fencing = new Evidence();
  readonly errors = new Names();
  /** The client that started last, unless it has sent anything else. A tool never does. */
  tool: string | undefined;
  cause: "shared" | "timeout" | undefined;
  producerId: bigint | undefined;
  timeoutMs: number | undefined;
  lastActive = 0;
  /** When the open transaction began, and its first offset in each partition. */
  openedAt: number | undefined;
  readonly firstOffsets = new Map<string, number>();

  constructor(id: string) {
    this.id = id;
  }
}

/** A period in which the last stable offset of a partition stood still below its end. */
interface Hold {
  readonly log: PartitionLog;
  readonly offset: number;
  readonly firstEnd: number;
  lastEnd: number;
  readonly evidence: Evidence;
  /** The transaction, which is looked up when the hold begins. */
  readonly producer: Producer | undefined;
  /** The longest of the holds directly before it, in seconds. */
  readonly usual: number;
}

export class Transactions implements Rule {
  readonly #observations: Observations;
  readonly #producers: Table<string, Producer>;
  /** The producers with open transactions, by partition and first offset. */
  readonly #owners = new Map<string, Producer>();
  readonly #initialized = new WeakSet<Connection>();
  readonly #holds = new Map<PartitionLog, Hold>();
  readonly #longHolds = new Map<PartitionLog, Hold>();

  constructor(observations: Observations) {
    this.#observations = observations;
    this.#producers = new Table(observations.budget, 10_000);
  }

  onRequest(connection: Connection, request: Request, event: FrameEvent): void {
    const { transactionalId, producerId, transactionTimeoutMs } = getFrameBody(event) ?? {};
    if (typeof transactionalId !== "string" || transactionalId === "") return;
    const id = formatName(transactionalId);
    const producer = this.#producers.getOrAdd(id, () => new Producer(id));
    producer.clients.add(connection.client);
    if (connection.host) producer.hosts.add(connection.host);
    producer.lastActive = request.time;
    if (request.apiKey !== ApiKey.InitProducerId) {
      if (producer.tool === connection.client) producer.tool = undefined;
      return;
    }
    producer.timeoutMs = transactionTimeoutMs as number;
    // A producer that passes its ID is only bumping its own epoch (KIP-360).
    if (Number(producerId) >= 0 || this.#initialized.has(connection)) return;
    this.#initialized.add(connection);
    producer.starts.add(request);
    producer.tool = connection.client;
    this.#close(producer);
  }

  onResponse({ isMidstream }: Connection, response: Response): void {
    const { event, errors, time, body } = response;
    const id = event.request?.transactionalId;
    const producer = id === undefined ? undefined : this.#producers.get(formatName(id));
    if (producer === undefined || body === undefined) return;
    const error = errors.find(({ code }) => FENCING_ERRORS.has(code));
    if (error) {
      const { starts, openedAt = time, timeoutMs = Infinity } = producer;
      producer.fencing.add(response);
      producer.errors.add(error.name);
      if (time - openedAt >= timeoutMs / 1_000) producer.cause ??= "timeout";
      else if (starts.count > (isMidstream ? 0 : 1)) producer.cause ??= "shared";
    } else if (event.apiKey === ApiKey.Produce) this.#addAppends(producer, response);
    else if (event.apiKey === ApiKey.EndTxn && errors.length === 0) this.#close(producer);
  }

  onOffsets(change: OffsetChange, moment: Moment): void {
    if (change.type !== "stable") return;
    const { log } = change;
    const { lastStableOffset: offset, endOffset: end = 0 } = log;
    let hold = this.#holds.get(log);
    let usual = 0;
    if (hold && hold.offset !== offset) {
      usual = Math.max(hold.usual, hold.evidence.duration);
      this.#holds.delete(log);
      if (hold.evidence.duration >= MIN_LONG_SECONDS) this.#longHolds.set(log, hold);
      hold = undefined;
    }
    if (offset === undefined) return;
    const producer = this.#owners.get(`${formatPartition(log)} ${offset}`);
    hold ??= {
      log,
      offset,
      firstEnd: end,
      lastEnd: end,
      evidence: new Evidence(),
      producer,
      usual,
    };
    hold.lastEnd = end;
    hold.evidence.add(moment);
    this.#holds.set(log, hold);
  }

  read(): Report[] {
    const open = [...this.#holds.values()].filter((hold) =>
      hold.evidence.duration >= MIN_LONG_SECONDS ||
      findIdleSeconds(hold) >= Math.max(MIN_OPEN_SECONDS, 2 * hold.usual)
    );
    const describe = (holds: Iterable<Hold>, isOpen: boolean) =>
      [...groupBy(holds, ({ producer, log }) => producer ?? log.topic).values()]
        .map((holds) => describeHolds(holds, isOpen));
    return [
      ...[...this.#producers.values()].filter(({ fencing }) => fencing.count > 0)
        .map(describeFencing),
      ...describe(open, true),
      ...describe(this.#longHolds.values(), false),
    ];
  }

  #addAppends(producer: Producer, { event, body, request, time }: Response): void {
    producer.producerId = request?.batches[0]?.producerId;
    for (const entry of (body as unknown as ProduceResponse).responses) {
      const topic = formatName(getTopic(event, { ...entry }, "responses") ?? "");
      for (const { index, errorCode, baseOffset } of entry.partitionResponses) {
        const partition = `${topic}-${index}`;
        if (errorCode !== ErrorCode.NONE || producer.firstOffsets.has(partition)) continue;
        if (this.#owners.size >= MAX_OPEN_PARTITIONS) return;
        producer.openedAt ??= request?.time ?? time;
        producer.firstOffsets.set(partition, Number(baseOffset));
        this.#owners.set(`${partition} ${baseOffset}`, producer);
      }
    }
  }

  #close(producer: Producer): void {
    for (const [name, offset] of producer.firstOffsets) this.#owners.delete(`${name} ${offset}`);
    producer.firstOffsets.clear();
    producer.openedAt = undefined;
  }
}

function describeFencing(producer: Producer): Report {
  const { id, cause, clients, hosts, starts, fencing, errors, timeoutMs } = producer;
  const tool = cause === "shared" && starts.count <= 2 ? producer.tool : undefined;
  const timeout = `transaction.timeout.ms of ${formatNumber(timeoutMs ?? 0)}`;
  return {
    kind: "fenced-producer",
    severity: tool ? "info" : "error",
    title: tool
      ? `Client ${tool} fenced transactional.id ${id} without using it, as a tool does`
      : cause === "shared"
      ? `Several producers share transactional.id ${id}, and fence each other`
      : `The producer with transactional.id ${id} was fenced` +
        (cause ? " because its transaction timed out" : ""),
    detail: joinSentences(
      `${clients.after("client")}${hosts.isEmpty ? "" : ` on ${hosts}`} received ${errors} ` +
        `${formatTimes(fencing.count)}.`,
      cause === "shared"
        ? `New producers called InitProducerId for this ID ${formatTimes(starts.count)}. Each ` +
          "call aborts the transaction of the one before."
        : cause
        ? `The transaction had been open for longer than its ${timeout}, and was aborted.`
        : "The capture shows neither a second producer nor a timeout.",
    ),
    advice: joinSentences(
      cause !== "timeout" && "Give each running instance its own transactional.id.",
      cause !== "shared" && "Keep transactions shorter than transaction.timeout.ms, or raise it.",
    ),
    ...new Evidence().merge(fencing).merge(cause === "shared" ? starts : fencing).read(),
    explains: tool ? [] : clients.toSubjects("client"),
  };
}

function describeHolds(holds: readonly Hold[], isOpen: boolean): Report {
  const { producer } = holds[0]!;
  const evidence = mergeEvidence(holds);
  const readers = holds.flatMap(({ log }) => [...log.consumers.values()])
    .filter(({ readsCommitted }) => readsCommitted);
  const consumers = new Names(readers.map(formatConsumer));
  const clients = new Names(readers.map(({ clientId }) => formatName(clientId!)));
  const partitions = new Names(holds.map(({ log }) => formatPartition(log)));
  const idle = findIdleSeconds(holds[0]!);
  // A producer that is not captured may be working, as Flink is between two checkpoints.
  const isAbandoned = isOpen && idle >= (producer ? MIN_OPEN_SECONDS : MIN_LONG_SECONDS);
  return {
    kind: "open-transaction",
    severity: isAbandoned && readers.length > 0 ? "error" : "warning",
    title: `${producer ? `Open transaction ${producer.id}` : "An open transaction"} ` +
      `${isOpen ? "blocks" : "blocked"} ${
        consumers.isEmpty ? "" : `${consumers} on `
      }${partitions}`,
    detail: joinSentences(
      listExamples(holds.map(describeHold), "partition"),
      producer
        ? `The transaction belongs to ${producer.clients.after("client")} (producer ` +
          `${producer.producerId}).`
        : "The capture does not show who began the transaction.",
      producer && isOpen && `It has not been used for ${formatDuration(idle)}.`,
      producer?.timeoutMs !== undefined &&
        `Its transaction.timeout.ms is ${formatNumber(producer.timeoutMs)}.`,
      clients.isEmpty
        ? "Any consumer with isolation.level=read_committed has to wait for it."
        : `${clients.after("client")} cannot read further with isolation.level=read_committed.`,
    ),
    advice:
      "A new producer with the same transactional.id aborts the transaction, and so does its " +
      "timeout. For one that outlives its timeout, use kafka-transactions.sh find-hanging and abort.",
    ...evidence.read(),
    explains: clients.toSubjects("client"),
  };
}

/** Returns for how long an open transaction has not been used, as far as the capture shows. */
function findIdleSeconds({ log, offset, producer, evidence }: Hold): number {
  // A transaction hangs if its producer has moved on to the next one (KIP-664).
  const isCurrent = producer?.firstOffsets.get(formatPartition(log)) === offset;
  return isCurrent ? evidence.end - producer.lastActive : evidence.duration;
}

function describeHold({ log, offset, firstEnd, lastEnd, evidence }: Hold): string {
  return `The last stable offset of ${formatPartition(log)} stayed at ${
    formatNumber(offset)
  } for ` +
    `${formatDuration(evidence.duration)}, while the high watermark ` +
    (lastEnd > firstEnd ? `went from ${formatNumber(firstEnd)} to ` : "was ") +
    `${formatNumber(lastEnd)}.`;
}
