// `npm run build`: writes the library, its type declarations, the CLI and the inspector to dist/.

import * as esbuild from "esbuild";
import { rmSync } from "node:fs";
import { buildDeclarations } from "./declarations.ts";
import { buildInspector } from "./inspector.ts";
import { buildCommand, buildCommonJs } from "./modules.ts";

rmSync("dist", { recursive: true, force: true });
await buildCommand("dist/kafka-wire.js");
await buildCommonJs("dist/cjs");
buildDeclarations("dist");
await buildInspector("dist/inspector/index.html");
await esbuild.stop();
