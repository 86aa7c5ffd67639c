// Records the ShareFetch and ShareAcknowledge requests of a client, as they cross its connections.

import {
  decodeRequestFrame,
  decodeResponseFrame,
  type Dial,
  FrameReader,
  peekRequestFrame,
  peekResponseFrame,
} from "../../../mod.ts";
import {
  ShareAcknowledge,
  ShareAcknowledgeServer,
} from "../../../codec/protocol/messages/share-acknowledge.ts";
import { ShareFetch, ShareFetchServer } from "../../../codec/protocol/messages/share-fetch.ts";
import { readBatches } from "../../../codec/protocol/records/read_batches.ts";
import type { QueueObservation } from "./queue_history.ts";

const LARGE_BATCH_BYTES = 64 << 10;
const TYPES = ["gap", "accept", "release", "reject", "renew"] as const;

/** Returns the number that a partition has in the history. */
type Numbering = (topicId: string, partitionIndex: number) => number;

/** Wraps a dialer without TLS. A request is recorded before it is written, and a response before it is read. */
export function tapShareRequests(
  dial: Dial,
  client: string,
  record: (observation: QueueObservation) => void,
  toNumber: Numbering = (_, partitionIndex) => partitionIndex,
): Dial {
  let connectionCount = 0;
  return async (target, signal) => {
    const duplex = await dial(target, signal);
    const connection = connectionCount++;
    const pending = new Map<number, { apiKey: number; apiVersion: number }>();
    const tapRequests = splitFrames((frame) => {
      const { correlationId, ...api } = peekRequestFrame(frame);
      if (api.apiKey !== ShareFetch.key && api.apiKey !== ShareAcknowledge.key) return;
      pending.set(correlationId, api);
      const request = `${connection}/${correlationId}`;
      record({ type: "requested", client, request, ...readRequest(frame, api.apiKey, toNumber) });
    });
    const tapResponses = splitFrames((frame) => {
      const { correlationId } = peekResponseFrame(frame);
      const api = pending.get(correlationId);
      if (!api) return;
      pending.delete(correlationId);
      const request = `${connection}/${correlationId}`;
      const response = readResponse(frame, api.apiKey, api.apiVersion, toNumber);
      record({ type: "responded", client, request, ...response });
    });
    const [reader, writer] = [duplex.readable.getReader(), duplex.writable.getWriter()];
    return {
      readable: new ReadableStream(
        {
          async pull(controller) {
            const { done, value } = await reader.read();
            if (done) return controller.close();
            tapResponses(value);
            controller.enqueue(value);
          },
          cancel: (reason) => reader.cancel(reason),
        },
        { highWaterMark: 0 },
      ),
      writable: new WritableStream({
        write: (bytes) => (tapRequests(bytes), writer.write(bytes)),
        close: () => writer.close(),
        abort: (reason) => writer.abort(reason),
      }),
      close: () => duplex.close?.(),
    };
  };
}

function splitFrames(handle: (frame: Uint8Array) => void): (bytes: Uint8Array) => void {
  const reader = new FrameReader();
  return (bytes) => {
    reader.push(bytes);
    for (let frame; (frame = reader.next());) handle(frame);
  };
}

function readRequest(frame: Uint8Array, apiKey: number, toNumber: Numbering) {
  const body = apiKey === ShareFetch.key
    ? decodeRequestFrame(ShareFetchServer, frame).body
    : { ...decodeRequestFrame(ShareAcknowledgeServer, frame).body, maxRecords: 0 };
  const acknowledgements = body.topics.flatMap(({ topicId, partitions }) =>
    partitions.flatMap(({ partitionIndex, acknowledgementBatches }) =>
      acknowledgementBatches.flatMap((batch) => {
        const range = toRange(toNumber(topicId, partitionIndex), batch);
        const types = batch.acknowledgeTypes.map((type) => TYPES[type]!);
        if (types.length === 1) return { ...range, type: types[0]! };
        return types.map((type, i) => (
          { ...range, firstOffset: range.firstOffset + i, lastOffset: range.firstOffset + i, type }
        ));
      })
    )
  );
  return { maxRecords: body.maxRecords, acknowledgements };
}

function readResponse(frame: Uint8Array, apiKey: number, version: number, toNumber: Numbering) {
  const listPartitions = <Entry extends { readonly partitionIndex: number }>(
    responses: readonly { readonly topicId: string; readonly partitions: readonly Entry[] }[],
  ) =>
    responses.flatMap(({ topicId, partitions }) =>
      partitions.map((it) => ({ ...it, partitionIndex: toNumber(topicId, it.partitionIndex) }))
    );
  if (apiKey === ShareAcknowledge.key) {
    const { body } = decodeResponseFrame(ShareAcknowledge, frame, version);
    const confirmed = listPartitions(body.responses)
      .filter(({ errorCode }) => !errorCode).map((it) => it.partitionIndex);
    return { confirmed, acquired: [], lockMs: getLockMs(body) };
  }
  const { body } = decodeResponseFrame(ShareFetch, frame, version);
  const partitions = listPartitions(body.responses);
  return {
    confirmed: partitions.filter((it) => !it.acknowledgeErrorCode).map((it) => it.partitionIndex),
    withLargeBatch: partitions.filter(({ records }) =>
      records && [...readBatches(records)].some(({ bytes }) => bytes.length > LARGE_BATCH_BYTES)
    ).map((it) => it.partitionIndex),
    acquired: partitions.flatMap(({ partitionIndex, acquiredRecords }) =>
      acquiredRecords.map((it) => (
        { ...toRange(partitionIndex, it), deliveryCount: it.deliveryCount }
      ))
    ),
    lockMs: getLockMs(body),
    isEmptied: body.throttleTimeMs > 0,
  };
}

function toRange(partition: number, range: { firstOffset: bigint; lastOffset: bigint }) {
  const { firstOffset, lastOffset } = range;
  return { partition, firstOffset: Number(firstOffset), lastOffset: Number(lastOffset) };
}

function getLockMs(response: { errorCode: number; acquisitionLockTimeoutMs: number }): number {
  return response.errorCode ? 0 : response.acquisitionLockTimeoutMs;
}
