// Measures `kafka-wire proxy` against a direct connection, on Node and Deno. The broker only returns
// prepared responses, so that the proxy's own cost shows.

import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import process from "node:process";
import {
  Fetch,
  FetchServer,
  Heartbeat,
  HeartbeatServer,
  Produce,
  ProduceServer,
} from "../../codec/protocol/catalog/mod.ts";
import {
  encodeRequestFrame,
  encodeResponseFrame,
  FrameReader,
} from "../../codec/protocol/frame/mod.ts";
import { encodeBatch } from "../../codec/protocol/records/mod.ts";
import { buildCommand } from "../../codec/tools/build/cli.ts";
import { DENO, Program } from "../support/program.ts";

const BUNDLE = "build/bench/kafka-wire.mjs";
const WARM_UP_MS = 1_000;
const MEASURE_MS = 3_000;
const header = { correlationId: 0 };

interface Case {
  readonly name: string;
  readonly request: Uint8Array;
  readonly response: Uint8Array;
  readonly inFlight: number;
}

async function createRecordCases(count: number): Promise<Case[]> {
  const value = new Uint8Array(1_000);
  const records = await encodeBatch({
    records: Array.from({ length: count }, () => ({ value, timestamp: 0n })),
  });
  const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
  const partitions = [{ partitionIndex: 0, errorCode: 0, highWatermark: 0n, records }];
  return [{
    name: `Produce, ${count} records of 1 kB`,
    request: encodeRequestFrame(Produce, header, { acks: 1, timeoutMs: 1, topicData }, 12),
    response: encodeResponseFrame(ProduceServer, header, { responses: [] }, 12),
    inFlight: 5,
  }, {
    name: `Fetch, ${count} records of 1 kB`,
    request: encodeRequestFrame(Fetch, header, { maxWaitMs: 0, minBytes: 0, topics: [] }, 12),
    response: encodeResponseFrame(
      FetchServer,
      header,
      { responses: [{ topic: "t", partitions }] },
      12,
    ),
    inFlight: 1,
  }];
}

const CASES: readonly Case[] = [...await createRecordCases(1_000), ...await createRecordCases(16), {
  name: "Heartbeat",
  request: encodeRequestFrame(
    Heartbeat,
    header,
    { groupId: "g", generationId: 1, memberId: "m" },
    4,
  ),
  response: encodeResponseFrame(HeartbeatServer, header, { errorCode: 0 }, 4),
  inFlight: 1,
}];

/** Returns a listener for `data` events that calls `onFrame` for each frame. */
function splitFrames(onFrame: (frame: Uint8Array) => void): (chunk: Uint8Array) => void {
  const reader = new FrameReader();
  return (chunk) => {
    reader.push(chunk);
    for (let frame; (frame = reader.next());) onFrame(frame);
  };
}

/** Returns the milliseconds per request. */
async function measure(port: number, { request, inFlight }: Case): Promise<number> {
  const socket = connect({ host: "127.0.0.1", port, noDelay: true });
  let count = 0;
  socket.on("data", splitFrames(() => (count++, socket.write(request))));
  for (let i = 0; i < inFlight; i++) socket.write(request);
  await new Promise((resolve) => setTimeout(resolve, WARM_UP_MS));
  const [startMs, startCount] = [performance.now(), count];
  await new Promise((resolve) => setTimeout(resolve, MEASURE_MS));
  socket.destroy();
  return (performance.now() - startMs) / (count - startCount);
}

await buildCommand(BUNDLE);
let current = CASES[0]!;
const broker = createServer({ noDelay: true }, (socket) => {
  const { response } = current;
  socket.on("error", () => {}).on("data", splitFrames(() => socket.write(response)));
});
await once(broker.listen(0, "127.0.0.1"), "listening");
const { port } = broker.address() as AddressInfo;

for (const [runtime, ...args] of [["node"], [DENO, "run", "-A"]] as const) {
  const options = [
    "--bootstrap-server",
    `127.0.0.1:${port}`,
    "--port",
    "0",
    ...process.argv.slice(2),
  ];
  const proxy = new Program(runtime, [...args, BUNDLE, "proxy", ...options]);
  const address = await new Promise<string>((resolve) => proxy.onLine = resolve);
  console.log(runtime === DENO ? "Deno" : "Node");
  for (current of CASES) {
    const directMs = await measure(port, current);
    const proxiedMs = await measure(Number(address.split(":")[1]), current);
    const kB = (current.request.length + current.response.length) / 1_000;
    const format = (ms: number) => kB > 1 ? `${(kB / ms).toFixed(0)} MB/s` : `${ms.toFixed(3)} ms`;
    console.log(
      `  ${current.name}: ${format(proxiedMs)}, and ${format(directMs)} without the proxy`,
    );
  }
  await proxy.interrupt();
}
broker.close();
