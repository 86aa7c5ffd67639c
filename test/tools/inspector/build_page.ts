// Vitest's global setup for the inspector tests.

import { rmSync } from "node:fs";
import { buildInspector } from "../../../codec/tools/build/inspector.ts";

/** The folder of the large generated capture. */
export const LARGE_CAPTURE_FOLDER = "build/large_capture";

/** Builds the inspector and returns the teardown function. */
export default async function setup(): Promise<() => void> {
  await buildInspector("build/inspector/index.html");
  return () => rmSync(LARGE_CAPTURE_FOLDER, { recursive: true, force: true });
}
