// Measures the heap that decoded messages retain. They are decoded in a Node worker, where garbage
// collection is fast and running out of memory does not end the test process.

import { build } from "esbuild";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { MessageVersion } from "../../support/plan.ts";
import {
  encodeFilling,
  type Filling,
  findMinBudget,
  formatFilling,
  isWithinLimits,
  MIB,
  scaleToHeapSize,
} from "./amplification.ts";

/** How much heap one measurement fills. Results are noisy below 8 MiB. */
const MEASURED_BYTES = 10 * MIB;

/** The memory cost of one message. */
export interface Cost {
  readonly name: string;
  /** Heap bytes per input byte, or 0 if the message was rejected. */
  readonly ratio: number;
  /** Heap bytes above the guaranteed maximum of 64 KiB plus 32 times the input. */
  readonly excess: number;
  /** Bytes charged to `limits.budget` per measured heap byte. */
  readonly charged: number;
}

const SCRIPT = `
  import { setFlagsFromString } from "node:v8";
  import { runInNewContext } from "node:vm";
  import { parentPort } from "node:worker_threads";
  import { findMessage } from "../../../codec/protocol/catalog/registry.ts";
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc");
  const usedBytes = () => {
    collect();
    collect();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  };
  const retainedBytes = (decode, copies) => {
    const messages = new Array(copies).fill(null);
    const before = usedBytes();
    for (let i = 0; i < copies; i++) messages[i] = decode();
    const after = usedBytes();
    if (messages.length !== copies) throw new Error(); // Keeps the messages alive until here.
    return after - before;
  };
  parentPort.on("message", ([name, version, body, copies]) => {
    const codec = findMessage(name);
    const decode = () => codec.decode(body, version);
    try {
      if (copies === 0) decode();
      parentPort.postMessage(copies === 0 ? "decoded" : retainedBytes(decode, copies));
    } catch (error) {
      parentPort.postMessage(error.reason ?? String(error));
    }
  });`;

/** Runs `use` with a worker whose old generation is limited to `megabytes`. */
export async function withDecodeWorker<T>(
  megabytes: number,
  use: (worker: DecodeWorker) => Promise<T>,
): Promise<T> {
  const { outputFiles } = await build({
    stdin: { contents: SCRIPT, resolveDir: import.meta.dirname, loader: "ts" },
    bundle: true,
    write: false,
    platform: "node",
    format: "cjs",
  });
  const resourceLimits = { maxOldGenerationSizeMb: megabytes };
  const worker = new Worker(outputFiles[0]!.text, { eval: true, resourceLimits });
  try {
    return await use(new DecodeWorker(worker));
  } finally {
    await worker.terminate();
  }
}

/** Decodes in a worker. Calls reject with `ERR_WORKER_OUT_OF_MEMORY` if its heap is exhausted. */
class DecodeWorker {
  readonly #worker: Worker;

  constructor(worker: Worker) {
    this.#worker = worker;
  }

  /** Returns "decoded", or the reason why the body was rejected. */
  async decode(target: MessageVersion, body: Uint8Array): Promise<string> {
    return String(await this.#request(target, body, 0));
  }

  /** Returns the cost of a filling, as the median of `runs` measurements. */
  measureFilling(filling: Filling, runs: number): Promise<Cost> {
    const { target } = filling.field;
    // Finding the charge takes many decodes, so it uses a smaller body of the same form.
    const charge = findChargePerByte(target, encodeFilling(scaleToHeapSize(filling, MIB / 4)));
    return this.#measure(formatFilling(filling), target, encodeFilling(filling), charge, runs);
  }

  /** Returns the cost of a body, as the median of three measurements. */
  measureBody(name: string, target: MessageVersion, body: Uint8Array): Promise<Cost> {
    return this.#measure(name, target, body, findChargePerByte(target, body), 3);
  }

  async #measure(
    name: string,
    target: MessageVersion,
    body: Uint8Array,
    charge: number,
    runs: number,
  ): Promise<Cost> {
    const copies = Math.ceil(MEASURED_BYTES / charge / body.length);
    const sizes: number[] = [];
    for (let i = 0; i < runs; i++) {
      const result = await this.#request(target, body, copies);
      if (typeof result === "string") {
        const isLimit = result === "limit" || result === "limit-memory";
        return { name: `${name}: ${result}`, ratio: 0, excess: isLimit ? 0 : Infinity, charged: 1 };
      }
      sizes.push(result);
    }
    const retained = sizes.sort((a, b) => a - b)[runs >> 1]! / copies;
    const ratio = retained / body.length;
    return { name, ratio, excess: retained - 32 * body.length - 65_536, charged: charge / ratio };
  }

  /** Returns the bytes that `copies` decoded messages retain, or the reason for a failure. */
  async #request(
    { codec, version }: MessageVersion,
    body: Uint8Array,
    copies: number,
  ): Promise<number | string> {
    this.#worker.postMessage([codec.name, version, body, copies]);
    const [result] = await once(this.#worker, "message");
    return result;
  }
}

function findChargePerByte(target: MessageVersion, body: Uint8Array): number {
  return isWithinLimits(target, body) ? findMinBudget(target, body) / body.length : 64;
}
