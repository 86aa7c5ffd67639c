import process from "node:process";
import { readBody } from "./bodies.ts";
import { findCase } from "./data.ts";
import { median } from "./measure.ts";

const INPUT_BYTES = 4_000_000; // Large enough to make other allocations negligible.

/** Returns the heap bytes that a decoded message retains per wire byte. */
export async function heap(name: string): Promise<number> {
  const { codec: { decode }, version } = findCase(name);
  const body = await readBody(findCase(name));
  const kept = new Array<object>(Math.ceil(INPUT_BYTES / body.length));
  const fill = () => {
    for (let i = 0; i < kept.length; i++) kept[i] = decode(body, version);
  };
  fill();
  const used = Array.from({ length: 5 }, () => {
    kept.fill({});
    const before = heapUsed();
    fill();
    return heapUsed() - before;
  });
  return median(used) / kept.length / body.length;
}

function heapUsed(): number {
  const { gc } = globalThis as unknown as { gc: () => void };
  gc();
  gc();
  return process.memoryUsage().heapUsed;
}
