// A server that stores each topic's batches in a file. docs/guide/gateways.md says how to run it.
import * as fs from "node:fs";
import * as kafka from "kafka-wire";
import * as messages from "kafka-wire/messages";
import { readBatches, rewriteBatch } from "kafka-wire/records";

const { UNKNOWN_TOPIC_OR_PARTITION, OFFSET_OUT_OF_RANGE, UNSUPPORTED_VERSION } = kafka.ErrorCode;
const [folder = ".", port = "9092"] = Deno.args;
const listener = Deno.listen({ hostname: "127.0.0.1", port: Number(port) });
const apiKeys: messages.ApiVersionsResponseApiVersionInit[] = [];
const handlers = new Map<number, (frame: Uint8Array) => Promise<Uint8Array | null>>();

/** Reads a topic's only partition, and creates the topic if it is new. */
function open(topic: string, partition: number) {
  const isValid = partition === 0 && /^[\w.-]{1,249}$/.test(topic); // The name becomes a path.
  const path = `${folder}/${topic}.log`;
  const log = [...readBatches(isValid ? fs.readFileSync(path, { flag: "a+" }) : null)];
  const end = (log.at(-1)?.lastOffset ?? -1n) + 1n;
  return { path, log, end, errorCode: isValid ? 0 : UNKNOWN_TOPIC_OR_PARTITION };
}

function serve<Req, Res>(
  api: kafka.ServerApi<Req, Res>,
  [minVersion, maxVersion]: [number, number],
  handle: (request: Req) => NoInfer<Res> | null | Promise<NoInfer<Res>>,
): void {
  apiKeys.push({ apiKey: api.key, minVersion, maxVersion });
  handlers.set(api.key, async (frame) => {
    const { apiVersion, correlationId } = kafka.peekRequestFrame(frame);
    if (api.name === "ApiVersions" && apiVersion > maxVersion) {
      const body = { errorCode: UNSUPPORTED_VERSION, apiKeys }; // In version 0 (KIP-511)
      return kafka.encodeResponseFrame(messages.ApiVersionsServer, { correlationId }, body, 0);
    }
    const body = await handle(kafka.decodeRequestFrame(api, frame).body);
    return body ? kafka.encodeResponseFrame(api, { correlationId }, body, apiVersion) : null;
  });
}

serve(messages.ApiVersionsServer, [0, 3], () => ({ apiKeys }));
serve(messages.InitProducerIdServer, [0, 4], () => ({ producerId: 1n, producerEpoch: 0 }));
serve(messages.MetadataServer, [1, 9], (request) => {
  const partitions = [{ partitionIndex: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1] }];
  const names = request.topics?.map(({ name }) => name!) ?? [];
  const topics = names.map((name) => ({ name, errorCode: open(name, 0).errorCode, partitions }));
  return { brokers: [{ nodeId: 1, host: "127.0.0.1", port: listener.addr.port }], topics };
});
serve(messages.ProduceServer, [3, 11], ({ acks, topicData }) => {
  const responses = topicData.map(({ name, partitionData }) => ({
    name,
    partitionResponses: partitionData.map(({ index, records }) => {
      const { path, end: baseOffset, errorCode } = open(name, index);
      const [batch, second] = readBatches(records);
      if (!batch || second) throw new Error("Produce needs exactly one batch for each partition.");
      if (!errorCode) fs.writeFileSync(path, rewriteBatch(batch, { baseOffset }), { flag: "a" });
      return { index, errorCode, baseOffset };
    }),
  }));
  return acks === 0 ? null : { responses };
});
serve(messages.ListOffsetsServer, [1, 6], ({ topics }) => ({
  topics: topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, timestamp: time }) => {
      const { log, end, errorCode } = open(name, partitionIndex);
      const hit = log.find((it) => time !== messages.OffsetSpec.LATEST && it.maxTimestamp >= time);
      return { partitionIndex, errorCode, offset: hit?.baseOffset ?? end };
    }),
  })),
}));
serve(messages.FetchServer, [4, 12], async ({ topics, maxWaitMs }) => {
  const responses = topics.map(({ topic, partitions }) => ({
    topic,
    partitions: partitions.map(({ partition: partitionIndex, fetchOffset }) => {
      const { log, end, errorCode: openError } = open(topic, partitionIndex);
      const errorCode = openError || (fetchOffset > end ? OFFSET_OUT_OF_RANGE : 0);
      const records = log.find((it) => it.lastOffset >= fetchOffset)?.bytes ?? new Uint8Array();
      return { partitionIndex, errorCode, highWatermark: end, lastStableOffset: end, records };
    }),
  }));
  const isEmpty = responses.every((it) => it.partitions.every(({ records }) => !records.length));
  if (isEmpty) await new Promise((resolve) => setTimeout(resolve, Math.min(maxWaitMs, 100)));
  return { responses };
});

console.log(`Listening on 127.0.0.1:${listener.addr.port}`);
for (;;) {
  const socket = await listener.accept().catch(console.warn); // The client may have gone already.
  if (!socket) continue;
  const reader = new kafka.FrameReader();
  const responses = new TransformStream<Uint8Array, Uint8Array>({
    async transform(chunk, output) {
      reader.push(chunk);
      for (let frame; (frame = reader.next());) {
        const response = await handlers.get(kafka.peekRequestFrame(frame).apiKey)!(frame);
        if (response) output.enqueue(response);
      }
    },
  });
  socket.readable.pipeThrough(responses).pipeTo(socket.writable).catch(console.warn);
}
