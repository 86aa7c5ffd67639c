import { buildSync } from "esbuild";
import type * as telemetry from "kafka-wire/telemetry";

/** Returns a copy of the entry point that shares no module with the original. */
export function loadCopy(): typeof telemetry {
  const { outputFiles } = buildSync({
    entryPoints: ["codec/telemetry/mod.ts"],
    bundle: true,
    globalName: "copy",
    write: false,
  });
  return new Function(`${outputFiles[0]!.text}; return copy;`)();
}
