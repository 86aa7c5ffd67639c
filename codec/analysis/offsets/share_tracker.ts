// Follows the records that share groups acquire and acknowledge (KIP-932).
//
// A share consumer does not ask for an offset: the broker chooses its records. So that its progress
// can be assessed like that of other groups, the highest offset that it has acquired counts as its
// position, and the highest that it has accepted or rejected counts as committed.

import type { MessageEvent } from "../../capture/event.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { AcknowledgeType } from "../../protocol/enums.ts";
import type {
  ShareFetchRequestFetchPartition,
  ShareFetchResponsePartitionData,
} from "../../protocol/messages/share-fetch.ts";
import type { Struct } from "../event_fields.ts";
import type { Response } from "../traffic/connections.ts";
import type { Connection, Request } from "../traffic/evidence.ts";
import type { Members } from "../traffic/members.ts";
import { type Consumer, type Log, type PartitionLogs, toOffset } from "./partition_logs.ts";

/**
 * The action for each acknowledge type. A gap has no record to process, so it counts as accepted. A
 * renewal is left out, because it only extends a lock.
 */
const ACTIONS: Readonly<Record<number, Acknowledgement["action"]>> = {
  [AcknowledgeType.GAP]: "accepted",
  [AcknowledgeType.ACCEPT]: "accepted",
  [AcknowledgeType.RELEASE]: "released",
  [AcknowledgeType.REJECT]: "rejected",
};

/** What a share consumer did with the records from offset `first` to `last`. */
interface Acknowledgement {
  readonly action: "accepted" | "released" | "rejected";
  readonly first: number;
  last: number;
}

/** What is kept of a ShareFetch or ShareAcknowledge request until its response arrives. */
interface Pending {
  readonly acknowledgements: Map<Log, readonly Acknowledgement[]>;
  readonly maxRecords: number;
}

export class ShareTracker {
  readonly #logs: PartitionLogs;
  readonly #members: Members;
  readonly #pending = new WeakMap<Request, Pending>();
  /** The `shareSession` of the partitions on each connection, which is updated for all at once. */
  readonly #sessions = new WeakMap<Connection, { id: number; time: number }>();

  constructor(logs: PartitionLogs, members: Members) {
    this.#logs = logs;
    this.#members = members;
  }

  addRequest(request: Request, event: MessageEvent): void {
    const { topics, maxRecords } = event.message as Struct;
    const acknowledgements = new Map(
      this.#logs.listEntries(event, topics).map(([log, one]) => [log, listAcknowledgements(one)]),
    );
    this.#pending.set(request, { acknowledgements, maxRecords: Number(maxRecords) });
  }

  addResponse({ id, time, connection, event, body, request }: Response): void {
    const [group, pending] = [event.request?.groups[0], request && this.#pending.get(request)];
    if (group === undefined || !pending || body!["errorCode"] !== ErrorCode.NONE) return;
    const client = this.#members.getClient(connection);
    const session = this.#sessions.get(connection) ?? { id, time };
    this.#sessions.set(connection, session);
    let acquired = 0;
    for (const [log, entry] of this.#logs.listEntries(event, body!["responses"])) {
      const { errorCode, acknowledgeErrorCode, acquiredRecords = [] } =
        entry as unknown as ShareFetchResponsePartitionData;
      const progress = this.#logs.link(log, client.key, group);
      if (progress === undefined) continue;
      for (const one of pending.acknowledgements.get(log) ?? []) {
        this.#acknowledge(progress, one, acknowledgeErrorCode ?? errorCode);
      }
      for (const range of acquiredRecords) acquired += this.#acquire(progress, range);
      progress.client = client;
      progress.shareSession = session;
    }
    // The response has no high watermark, but one that is not full has reached the end of the logs.
    if (event.apiKey === ApiKey.ShareFetch && acquired < pending.maxRecords) {
      Object.assign(session, { id, time });
    }
  }

  /** Forgets a connection's share session after an unreadable frame, which may have changed it. */
  interrupt(connection: Connection): void {
    this.#sessions.delete(connection);
  }

  #acknowledge(progress: Consumer, acknowledgement: Acknowledgement, errorCode: number): void {
    const { action, first, last } = acknowledgement;
    if (errorCode === ErrorCode.INVALID_RECORD_STATE) {
      this.#logs.addChange({ type: "share", progress, action: "expired", first, last });
    } else if (errorCode === ErrorCode.NONE) {
      this.#logs.addChange({ type: "share", progress, action, first, last });
      const isAdvance = action !== "released" && last >= (progress.committed ?? 0);
      if (isAdvance) this.#logs.commit(progress, last + 1);
    }
  }

  /** Returns the number of records in the range. */
  #acquire(
    progress: Consumer,
    range: ShareFetchResponsePartitionData["acquiredRecords"][number],
  ): number {
    const { firstOffset, lastOffset, deliveryCount } = range;
    const [first, last] = [toOffset(firstOffset), toOffset(lastOffset)];
    if (first === undefined || last === undefined || last < first) return 0;
    const { log } = progress;
    progress.firstOffset = Math.min(progress.firstOffset ?? first, first);
    progress.position = progress.recordsEnd = Math.max(progress.position ?? 0, last + 1);
    log.endOffset = Math.max(log.endOffset ?? 0, last + 1);
    const action = "acquired";
    this.#logs.addChange({ type: "share", progress, action, first, last, deliveryCount });
    this.#logs.addChange({ type: "fetch", progress, offset: first, hasRecords: true });
    return last - first + 1;
  }
}

/** Returns the acknowledgements for one partition in a ShareFetch or ShareAcknowledge request. */
function listAcknowledgements(partition: Struct): Acknowledgement[] {
  const { acknowledgementBatches } = partition as unknown as ShareFetchRequestFetchPartition;
  const list: Acknowledgement[] = [];
  for (const { firstOffset, lastOffset, acknowledgeTypes: types } of acknowledgementBatches) {
    const [start, end] = [toOffset(firstOffset), toOffset(lastOffset)];
    if (start === undefined || end === undefined || end < start) continue;
    // A batch has one type for all its offsets, or one for each.
    for (const [index, type] of types.entries()) {
      const [action, first, previous] = [ACTIONS[type], start + index, list.at(-1)];
      const last = types.length === 1 ? end : first;
      if (action === undefined) continue;
      if (previous?.action === action && previous.last + 1 === first) previous.last = last;
      else list.push({ action, first, last });
    }
  }
  return list;
}
