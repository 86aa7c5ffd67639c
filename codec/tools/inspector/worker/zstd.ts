// The one codec that the library does not bring.

import { Decompress } from "fzstd";
import { createZstdDecompressor } from "kafka-wire/records";

/** zstd for the page: each frame is checked before fzstd sees it. */
export const zstd: ReturnType<typeof createZstdDecompressor> = createZstdDecompressor((ondata) =>
  new Decompress(ondata)
);
