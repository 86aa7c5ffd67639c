// Compares decoding the same traffic with and without TLS, alternately and in one process.

import { decodeCapture } from "../../codec/capture/mod.ts";
import { tlsCrypto } from "../../codec/node.ts";
import { registry } from "../../codec/protocol/catalog/registry.ts";
import { formatEventAsJson } from "../../codec/analysis/mod.ts";
import {
  createBatch,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  produceRecordsResponse,
} from "../capture/support/frames.ts";
import { encryptMessages, SYNTHETIC_KEY_LOG } from "../capture/tls/tls_writer.ts";
import { conversation, pcapFile } from "../support/capture_writer.ts";
import { cpuTime, median } from "./measure.ts";

const ROUNDS = 7;

/** Returns the median CPU time in µs for each capture. `output` is `objects` or `ndjson`. */
export async function tls(
  traffic: string,
  output: string,
): Promise<{ plain: number; tls: number }> {
  const isSmall = traffic === "small";
  const ids = Array.from({ length: isSmall ? 10_000 : 1_000 }, (_, i) => i);
  const batch = createBatch(...Array(100).fill("x".repeat(150)));
  const requests = ids.map((id) =>
    isSmall ? metadataRequest(id) : produceRecordsRequest(id, 9, batch)
  );
  const responses = ids.map((id) => isSmall ? metadataResponse(id) : produceRecordsResponse(id, 9));
  const plain = pcapFile(conversation({ requests, responses }));
  const encrypted = pcapFile(conversation({
    requests: encryptMessages("client", requests),
    responses: encryptMessages("server", responses),
  }));

  const decode = async (capture: Uint8Array) => {
    const start = cpuTime();
    let messages = 0;
    const options = { keyLog: SYNTHETIC_KEY_LOG, tlsCrypto };
    for await (const event of decodeCapture(capture, registry, options)) {
      if (event.kind === "message" && (output === "objects" || formatEventAsJson(event))) {
        messages++;
      }
    }
    if (messages !== 2 * ids.length) throw new Error(`Decoded only ${messages} messages`);
    return cpuTime() - start;
  };
  const times = { plain: [] as number[], tls: [] as number[] };
  for (let round = 0; round < ROUNDS; round++) {
    times.plain.push(await decode(plain));
    times.tls.push(await decode(encrypted));
  }
  return { plain: median(times.plain), tls: median(times.tls) };
}
