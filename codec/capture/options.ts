// The options for decoding a capture, with their defaults and validation.

import { findTlsCrypto, type TlsCrypto } from "../platform/tls_crypto.ts";
import {
  aBoolean,
  aFunction,
  anArrayOf,
  anInteger,
  anObject,
  aNumber,
  aString,
  type Checks,
  type Defined,
  either,
  oneOf,
  required,
  validateOptions,
} from "../protocol/options/validate.ts";
import { codecFunctions, type OpenBatchOptions } from "../protocol/records/options.ts";
import type { DecodeLimits } from "../protocol/wire/mod.ts";
import type { FrameHeader } from "./event.ts";
import { KeyLog } from "./tls/key_log.ts";

/**
 * The limits that valid traffic can reach. `elements` and `budget` apply to each message, as in
 * `DecodeLimits`. The fields before the error in a damaged message get a third of the budget.
 */
export interface CaptureLimits extends Pick<DecodeLimits, "elements" | "budget"> {
  /**
   * The maximum size of a Kafka frame without its size prefix, or of a batch in a log segment.
   * Defaults to 100 MiB, like `socket.request.max.bytes`.
   */
  readonly frameBytes?: number | undefined;
  /**
   * The maximum bytes buffered across all connections. It applies once to out-of-order segments,
   * and once more to incomplete frames and undetected connections, where the largest frame is
   * exempt. Defaults to 64 MiB.
   */
  readonly totalPendingBytes?: number | undefined;
  /**
   * The maximum number of connections tracked at once, at about 5 kB each. Beyond it, the one that
   * has been idle longest is closed, and continues as a new connection. Defaults to 20,000.
   */
  readonly connections?: number | undefined;
  /**
   * How often the same decode error is reported per connection. Further frames with that error are
   * suppressed, and counted in a `folded` warning. Defaults to 10.
   */
  readonly eventsPerError?: number | undefined;
  /**
   * The maximum number of records and record headers that are decoded in one message, or in one
   * batch of a log segment. It also limits the number of batches that are read in one message.
   * Defaults to 100,000.
   */
  readonly messageRecords?: number | undefined;
  /**
   * The maximum size of all the decompressed records in one message, or in one batch of a log
   * segment. Defaults to 64 MiB.
   */
  readonly decompressedBytes?: number | undefined;
}

/** Options for {@linkcode decodeCapture}, {@linkcode decodeStreams} and {@linkcode KafkaTracker}. */
export interface CaptureOptions {
  /** Broker ports, as a hint. Kafka traffic is detected by its content on any port. */
  readonly ports?: readonly number[] | undefined;
  /** Broker addresses such as `10.0.0.2` or `10.0.0.2:9092`, as a hint. */
  readonly servers?: readonly string[] | undefined;
  /** Which bodies to decode: all (the default), none, or those that a function selects. */
  readonly decode?: "all" | "headers" | ((header: FrameHeader) => boolean) | undefined;
  /** Whether to infer the API of a response without a request (the default), or only read its header. */
  readonly orphans?: "header" | "infer" | undefined;
  /**
   * How much of the record batches in messages to decode: `"records"` for everything (the default),
   * `"batches"` for the batch headers, or `"internal"` for the headers plus the records of the
   * metadata log and the coordinators' topics. Log segments are always decoded in full.
   */
  readonly records?: "batches" | "records" | "internal" | undefined;
  /**
   * The topic of a log segment, which selects the format of its records. By default, Kafka's
   * internal topics, such as `__consumer_offsets`, are recognised by their content.
   */
  readonly topic?: string | undefined;
  /** Adds to or replaces the default decompressors, as in `openBatch`. */
  readonly decompressors?: OpenBatchOptions["decompressors"];
  /** Whether to mask credentials and record data. Defaults to `true`. */
  readonly redact?: boolean | undefined;
  /**
   * Whether to show the keys, values and headers of records while credentials stay masked. This
   * includes the credentials in Kafka's metadata log. Defaults to `false`. `redact: false` shows
   * records regardless of this option.
   */
  readonly showRecords?: boolean | undefined;
  /**
   * The contents of a TLS key log (RFC 9850, also known as SSLKEYLOGFILE), never its path. The
   * key logs inside a pcapng file are used as well.
   */
  readonly keyLog?: string | Uint8Array | KeyLog | undefined;
  /** The cryptography for decrypting TLS. Defaults to `node:crypto`, so a browser must set it. */
  readonly tlsCrypto?: TlsCrypto | undefined;
  /**
   * Receives decrypted data, and returns the file offset under which `range.file` refers to it. The
   * inspector uses this to read decrypted frames again.
   *
   * @internal
   */
  readonly storePlaintext?: (bytes: Uint8Array) => number;
  /**
   * What warnings call the files of an array, instead of `File 1` and so on.
   *
   * @internal
   */
  readonly fileNames?: readonly string[];
  /** Overrides for the default limits. */
  readonly limits?: CaptureLimits | undefined;
  /** Which events have `rawBytes`. Defaults to `"on-error"`, meaning the undecodable frames. */
  readonly keepRaw?: "always" | "on-error" | "never" | undefined;
}

const DEFAULT_LIMITS: Defined<Omit<CaptureLimits, keyof DecodeLimits>> = {
  frameBytes: 104_857_600,
  totalPendingBytes: 67_108_864,
  connections: 20_000,
  eventsPerError: 10,
  messageRecords: 100_000,
  decompressedBytes: 67_108_864,
};

/** The names of the limits that a user can set. The last two get their defaults from the codecs. */
export const LIMIT_NAMES: readonly string[] = [
  ...Object.keys(DEFAULT_LIMITS),
  "elements",
  "budget",
];

/** The limits that are not options. Durations are in capture time, as packet timestamps give it. */
const FIXED_LIMITS = {
  /** The captured size of one packet. */
  packetBytes: 268_435_456,
  /** What one direction buffers while it waits for a TCP segment or searches for the next frame. */
  pendingBytes: 4_194_304,
  /** The out-of-order segments that one direction buffers. */
  pendingSegments: 1_024,
  /** How long to wait for a missing TCP segment. */
  pendingMs: 2_000,
  /** How long a connection may be idle. It is the default of `connections.max.idle.ms`. */
  idleMs: 600_000,
  /** How long a response waits for a request that was captured late. */
  unpairedMs: 2_000,
  /** Like `unpairedMs`, but counted in frames on the response's connection. */
  unpairedFrames: 1_000,
};

/** All limits of the decoder. Tests pass smaller fixed limits to its inner stages. */
export type DecoderLimits = CaptureLimits & Readonly<typeof DEFAULT_LIMITS & typeof FIXED_LIMITS>;

/** The limits that differ from their defaults. */
export type LimitOverrides = CaptureLimits & Partial<typeof FIXED_LIMITS>;

/** Returns the limits with the defaults filled in. */
export function captureLimits(overrides: LimitOverrides = {}): DecoderLimits {
  const defined = Object.entries(overrides).filter(([, limit]) => limit !== undefined);
  return { ...FIXED_LIMITS, ...DEFAULT_LIMITS, ...Object.fromEntries(defined) };
}

const CHECKS: Checks<CaptureOptions> = {
  ports: anArrayOf(anInteger(0, 65_535)),
  servers: anArrayOf(aString),
  decode: either(oneOf("all", "headers"), aFunction),
  orphans: oneOf("header", "infer"),
  records: oneOf("batches", "records", "internal"),
  topic: aString,
  decompressors: codecFunctions,
  redact: aBoolean,
  showRecords: aBoolean,
  keyLog: {
    expected: "a string, a Uint8Array or a KeyLog",
    test: (value) =>
      typeof value === "string" || value instanceof Uint8Array || value instanceof KeyLog,
  },
  tlsCrypto: {
    expected: "an object with the methods hmac and decrypt (required without node:crypto)",
    test: (value) => {
      const { hmac, decrypt } = Object(value);
      return typeof hmac === "function" && typeof decrypt === "function";
    },
    secret: true,
  },
  storePlaintext: aFunction,
  fileNames: anArrayOf(aString),
  limits: anObject(Object.fromEntries(LIMIT_NAMES.map((name) => [name, aNumber(0)]))),
  keepRaw: oneOf("always", "on-error", "never"),
};

/** Throws an `OptionsError` if an option is unknown or invalid. */
export function validateCaptureOptions(options: CaptureOptions): void {
  const needsCrypto = options?.keyLog !== undefined && findTlsCrypto() === undefined;
  const tlsCrypto = needsCrypto ? required(CHECKS.tlsCrypto) : CHECKS.tlsCrypto;
  validateOptions(options, { ...CHECKS, tlsCrypto });
}
