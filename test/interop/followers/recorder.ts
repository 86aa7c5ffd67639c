// Records a client's sockets as a pcap file, which needs no privileges. Unlike a proxy, it does not
// change how a broker's failure looks to the client.

import { socketDialer } from "../../../codec/client/mod.ts";
import type { Dial } from "../../../codec/client/dialers/dialer.ts";
import { decodeCapture } from "../../../codec/capture/mod.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import type { FetchRequest, FetchResponse } from "../../../codec/protocol/messages/fetch.ts";
import {
  type Captured,
  ethernet,
  FLAG,
  ip,
  pcapFile,
  tcp,
  timeAt,
} from "../../support/capture_writer.ts";

const HOST = "127.0.0.1";
const MAX_SEGMENT_BYTES = 60_000;

export interface CapturedFetch {
  /** The broker's port. */
  readonly port: number;
  readonly atMs: number;
  readonly request: FetchRequest;
  readonly requestBytes: number;
  response?: FetchResponse;
  recordCount: number;
}

export class Recorder {
  readonly #packets: Captured[] = [];
  #nextPort = 40_000;

  readonly dial: Dial = async (target, signal) => {
    const duplex = await socketDialer().open(target, signal);
    const client = { port: this.#nextPort++, seq: 0 };
    const broker = { port: target.port, seq: 0 };
    const add = (from: typeof client, flags: number, payload: Uint8Array = new Uint8Array()) => {
      const to = from === client ? broker : client;
      const segment = tcp(from.port, to.port, { seq: from.seq, ack: to.seq, flags, payload });
      const t = timeAt(Date.now() * 1_000, 0);
      this.#packets.push({ t, data: ethernet(ip(HOST, HOST, segment)) });
      from.seq += flags & FLAG.syn ? 1 : payload.length;
    };
    const record = (from: typeof client, bytes: Uint8Array) => {
      for (let i = 0; i < bytes.length; i += MAX_SEGMENT_BYTES) {
        add(from, FLAG.ack, bytes.subarray(i, i + MAX_SEGMENT_BYTES));
      }
      return bytes;
    };
    add(client, FLAG.syn);
    add(broker, FLAG.syn | FLAG.ack);
    const writer = duplex.writable.getWriter();
    return {
      readable: duplex.readable.pipeThrough(
        new TransformStream({ transform: (bytes, out) => out.enqueue(record(broker, bytes)) }),
      ),
      writable: new WritableStream({ write: (bytes) => writer.write(record(client, bytes)) }),
      close: () => duplex.close?.(),
    };
  };

  /** Decodes the packets so far, and returns the Fetch requests from `sinceMs` (epoch time) on. */
  async readFetches(sinceMs = 0): Promise<CapturedFetch[]> {
    const ports = new Map<number, number>();
    const fetches = new Map<number, CapturedFetch>();
    for await (const event of decodeCapture(pcapFile(this.#packets), registry)) {
      if (event.kind === "connection" && event.server) {
        ports.set(event.connection, event.server.port);
      }
      if (event.kind !== "message" || event.apiName !== "Fetch") continue;
      if (event.direction === "request") {
        fetches.set(event.id, {
          port: ports.get(event.connection)!,
          atMs: event.time!.seconds * 1_000 + event.time!.nanoseconds / 1e6,
          request: event.message as FetchRequest,
          requestBytes: event.range.length,
          recordCount: 0,
        });
      } else {
        const fetch = fetches.get(event.pairedWith!)!;
        const batches = event.records?.flatMap(({ batches }) => batches) ?? [];
        fetch.response = event.message as FetchResponse;
        fetch.recordCount = batches.flatMap(({ records }) => records!).length;
      }
    }
    return [...fetches.values()].filter(({ atMs }) => atMs >= sinceMs);
  }
}
