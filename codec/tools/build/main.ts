// `npm run build`: writes the library, its type declarations, the CLI and the inspector to dist/.

import * as esbuild from "esbuild";
import { rmSync } from "node:fs";
import { buildCommand } from "./cli.ts";
import { buildInspector } from "./inspector.ts";
import { buildLibrary } from "./library.ts";

rmSync("dist", { recursive: true, force: true });
await buildLibrary("dist");
await buildCommand("dist/kafka-wire.js");
await buildInspector("dist/inspector/index.html");
await esbuild.stop();
