// How the consumer and the share consumer decode a record batch, and the errors if they cannot.

import type { OpenBatchOptions } from "../../../protocol/records/options.ts";
import { DecodeError } from "../../../protocol/wire/mod.ts";
import { ADVICE } from "../../errors/advice.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { ConsumerSettings } from "../options.ts";
import { getMaxBatchBytes } from "./memory_budget.ts";

type DecodeSettings = Pick<ConsumerSettings, "fetchMaxBytes" | "checkCrcs" | "decompressors">;

export function getBatchOptions(settings: DecodeSettings): OpenBatchOptions {
  const size = getMaxBatchBytes(settings.fetchMaxBytes);
  return {
    crc: settings.checkCrcs ? "throw" : "skip",
    decompressors: settings.decompressors,
    limits: { decompressedBytes: size, budget: size, elements: Infinity },
    replaceInvalidUtf8: true,
  };
}

/**
 * Converts an error from decoding a batch. The reason is `CORRUPT_BATCH` if the batch is damaged,
 * and `UNSUPPORTED_BATCH` if this consumer cannot read it, as when it is too large or its
 * compression has no decompressor.
 */
export function toBatchError(cause: Error, settings: DecodeSettings): ClientError {
  const details = { reason: "UNSUPPORTED_BATCH", cause } as const;
  if (!(cause instanceof DecodeError) || cause.reason === "missing-decompressor") {
    return new ClientError(cause.message, details);
  }
  if (cause.reason !== "limit" && cause.reason !== "limit-memory") {
    const advice = ADVICE.skipRecords;
    return new ClientError(cause.message, { reason: "CORRUPT_BATCH", advice, cause });
  }
  // The decoder leaves `expected` empty if no option can raise the limit that was exceeded. The
  // advice below to raise `fetchMaxBytes` would not help then.
  if (cause.expected === "") return new ClientError(cause.message, details);
  const maxBytes = getMaxBatchBytes(settings.fetchMaxBytes);
  const problem = `decoding its next batch takes more than ${maxBytes} bytes`;
  return new ClientError(problem, { ...details, advice: ADVICE.batchSize });
}
