import { decodeMetadataResponse } from "../../codec/protocol/messages/metadata.ts";
import { readBody } from "./bodies.ts";
import { findCase } from "./data.ts";
import { measureBatch, median } from "./measure.ts";

/** Decode times in µs late in a process. `caught` is true if pretenuring slowed down v9. */
export interface PretenuringResult {
  readonly v12: number;
  readonly v9: number;
  readonly caught: boolean;
}

/**
 * Detects whether V8 has started to allocate decoded objects directly in the old generation, which
 * makes them expensive to collect. This can happen once a hot decoder's results are large or long-
 * lived.
 */
export async function pretenuring(before: string): Promise<PretenuringResult> {
  if (before === "mixed") await decodeOthers();
  await measureDecode("Metadata S v12", 20_000);
  const v12 = await measureDecode("Metadata M v12", 200);
  const v9 = await measureDecode("Metadata M v9", 200);
  return { v12, v9, caught: v9 > 3 * v12 };
}

async function decodeOthers(): Promise<void> {
  await decodeTimes("DescribeConfigs x1 v4", 1000);
  await decodeTimes("DescribeConfigs x100 v4", 50);
  await decodeTimes("ApiVersions v3", 5000);
  await decodeTimes("Metadata L v12", 3);
}

/** Decodes a body `n` times and retains all results until the end. */
async function decodeTimes(name: string, n: number): Promise<object[]> {
  const { codec: { decode }, version } = findCase(name);
  const body = await readBody(findCase(name));
  return Array.from({ length: n }, () => decode(body, version));
}

/** Runs ten batches and returns the median time of the last five. */
async function measureDecode(name: string, n: number): Promise<number> {
  const { version } = findCase(name);
  const body = await readBody(findCase(name));
  const operation = () => decodeMetadataResponse(body, version);
  return median(Array.from({ length: 10 }, () => measureBatch(operation, n)).slice(5));
}
