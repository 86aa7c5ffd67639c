// The entry point of one benchmark process. Runs the series that its arguments name, and prints the
// result as JSON. It is bundled, so that every runtime measures the same code.

import process from "node:process";
import { prepare } from "./bodies.ts";
import { capture, type CaptureMode, tsharkSpeed, writeCapture } from "./capture.ts";
import { heap } from "./heap.ts";
import { hostile } from "./hostile.ts";
import { machine, type Subject, tickHeap } from "./machine.ts";
import { pretenuring } from "./pretenuring.ts";
import { segment } from "./segment.ts";
import { decode, encode } from "./speed.ts";
import { tls } from "./tls.ts";

const benchmarks: Record<string, (...args: string[]) => unknown> = {
  prepare,
  decode,
  encode,
  pretenuring,
  hostile,
  heap,
  machine: (subject, effort) => machine(subject as Subject, effort!),
  tickHeap,
  tls,
  capture: (kind, mode) => capture(kind as "A" | "B", mode as CaptureMode),
  tshark: (kind, form) => tsharkSpeed(kind as "A" | "B", form as "filter" | "json"),
  writeCapture: (kind, megabytes) => writeCapture(kind as "A" | "B", megabytes!),
  segment: (mode, megabytes) => segment(mode as "read" | "crc", megabytes!),
};

const [series = "", ...args] = process.argv.slice(2);
console.log(JSON.stringify(await benchmarks[series]!(...args)));
