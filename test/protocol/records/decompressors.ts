// Adds zstd, from the fzstd package, to the built-in decompressors.

import { Decompress } from "fzstd";
import { createZstdDecompressor } from "../../../codec/protocol/records/mod.ts";

export const decompressors = { zstd: createZstdDecompressor((ondata) => new Decompress(ondata)) };
