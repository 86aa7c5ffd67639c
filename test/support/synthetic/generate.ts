// Writes the codecs of this folder:
// deno run --allow-read --allow-write=test/support/synthetic test/support/synthetic/generate.ts

import { generateSyntheticFiles } from "./files.ts";

for (const [file, text] of generateSyntheticFiles(Deno.readTextFileSync)) Deno.writeTextFileSync(file, text);
