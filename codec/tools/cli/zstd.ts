// The one codec that the library does not bring.

import { Decompress } from "fzstd";
import { createZstdDecompressor } from "kafka-wire/records";

/** zstd for the command: each frame is checked before fzstd sees it. */
export const zstd = createZstdDecompressor((ondata) => new Decompress(ondata));
