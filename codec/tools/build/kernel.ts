// Compiles the WebAssembly kernel of the checksum. `npm run wasm` runs this script.

import { readFileSync, writeFileSync } from "node:fs";
import loadWabt from "wabt";

const SOURCE = "codec/platform/crc32c_kernel.wat";
const TARGET = "codec/platform/crc32c_kernel.ts";

const module = (await loadWabt()).parseWat(SOURCE, readFileSync(SOURCE, "utf8"));
module.validate();
const bytes = module.toBinary({}).buffer.join(", ");
writeFileSync(
  TARGET,
  `// Generated from crc32c_kernel.wat by \`npm run generate\`. Do not edit.

/** The binary WebAssembly module. */
// deno-fmt-ignore
export const KERNEL: readonly number[] = [
${bytes.replace(/(.{1,96}(?:,|$)) ?/g, "  $1\n")}];
`,
);
