import { FrameReader } from "../../codec/protocol/frame/mod.ts";
import {
  decodeMetadataResponse,
  type MetadataResponse,
} from "../../codec/protocol/messages/metadata.ts";
import { DecodeError } from "../../codec/protocol/wire/mod.ts";
import { readBody } from "./bodies.ts";
import { findCase } from "./data.ts";
import { measureBatch } from "./measure.ts";

/** The results for invalid input. */
export interface HostileResult {
  /** The µs needed to reject 12 bytes that declare 300 million elements, on a cold start. */
  readonly bomb: number;
  /** How many truncated bodies throw a `DecodeError`, as "n of total". */
  readonly truncations: string;
  /** How many invalid frame sizes are rejected exactly on their fourth byte, as "n of total". */
  readonly sizes: string;
}

/** Measures how invalid bodies and frame sizes are rejected. */
export async function hostile(): Promise<HostileResult> {
  const bomb = measureBatch(rejectHugeCount, 1);
  const body = await readBody(findCase("Metadata S v12"));
  const errors = Array.from(
    body,
    (_, length) => catchError(() => decodeBody(body.slice(0, length))),
  );
  const sizes = [-1, -(2 ** 31), 2 ** 31 - 1, 104_857_601, 0x16030100, 0x48545450];
  return {
    bomb,
    truncations: countDecodeErrors(errors),
    sizes: countDecodeErrors(sizes.map(errorOnFourthByte)),
  };
}

function rejectHugeCount(): void {
  const threeHundredMillion = [0x81, 0xc6, 0x86, 0x8f, 0x01]; // A compact array length.
  const body = Uint8Array.of(0, 0, 0, 0, ...threeHundredMillion, 0, 0, 0);
  const error = catchError(() => decodeBody(body));
  if (!(error instanceof DecodeError)) throw new Error(`Expected a DecodeError, found ${error}`);
}

function decodeBody(body: Uint8Array): MetadataResponse {
  return decodeMetadataResponse(body, 12);
}

function errorOnFourthByte(size: number): unknown {
  const reader = new FrameReader();
  const prefix = new Uint8Array(4);
  new DataView(prefix.buffer).setInt32(0, size);
  reader.push(prefix.subarray(0, 3));
  if (reader.next()) return undefined;
  reader.push(prefix.subarray(3));
  return catchError(() => reader.next());
}

function countDecodeErrors(errors: readonly unknown[]): string {
  return `${errors.filter((error) => error instanceof DecodeError).length} of ${errors.length}`;
}

/** Returns the error that an operation throws, or `undefined`. */
export function catchError(operation: () => unknown): unknown {
  try {
    operation();
  } catch (error) {
    return error;
  }
}
