// For browsers, whose `TextDecoder` rejects a view of a shared or resizable buffer.

import { decodeResponseFrame, encodeResponseFrame, Metadata, MetadataServer } from "kafka-wire";
import { encodePlainBatch, readBatches, readRecords } from "kafka-wire/records";

const BUFFERS = {
  fixed: new ArrayBuffer(4_096),
  resizable: new ArrayBuffer(4_096, { maxByteLength: 8_192 }),
  shared: new SharedArrayBuffer(4_096),
  growable: new SharedArrayBuffer(4_096, { maxByteLength: 8_192 }),
};

function decodeIn(buffer, texts) {
  const copy = (bytes) => {
    const view = new Uint8Array(buffer, 9, bytes.length);
    view.set(bytes);
    return view;
  };
  const brokers = texts.map((host, nodeId) => ({ nodeId, host, port: 9092 }));
  const header = { correlationId: 7 };
  const frame = encodeResponseFrame(MetadataServer, header, { brokers, topics: [] }, 12);
  const hosts = decodeResponseFrame(Metadata, copy(frame), 12).body.brokers.map((it) => it.host);

  const headers = texts.map((key) => ({ key, value: null }));
  const [batch] = readBatches(copy(encodePlainBatch({ records: [{ timestamp: 1n, headers }] })));
  return { hosts, headerKeys: readRecords(batch)[0].headers.map((it) => it.key) };
}

// Each buffer has its own texts, so that none comes from the decoder's cache.
const texts = await (await fetch("/texts.json")).json();
const results = Object.entries(BUFFERS)
  .map(([kind, buffer]) => [kind, decodeIn(buffer, texts[kind])]);
await fetch("/result", { method: "POST", body: JSON.stringify(Object.fromEntries(results)) });
