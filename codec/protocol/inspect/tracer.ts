import { DecodeError } from "../wire/errors.ts";
import type { DecodeOptions } from "../wire/reader.ts";
import { PartialMessage } from "./partial.ts";
import type { Span } from "./span.ts";
import { SpanList } from "./span_list.ts";
import { TracingReader } from "./tracing_reader.ts";

/**
 * Options for the trace functions.
 *
 * @experimental
 */
export interface TraceOptions extends Omit<DecodeOptions, "reader" | "headerReader"> {
  /**
   * The maximum number of spans for the header and for the body. Decoding continues beyond it without
   * recording spans. The default is 1,000,000, which takes about 250 MB.
   */
  readonly maxSpans?: number | undefined;
  /**
   * For `traceMessage`, the number of bytes known to be missing from the end, as in a capture with a
   * small snapshot length. Counts and lengths may then extend into them, so the available part of an
   * array is still decoded. The default is 0. Frames derive it from their size prefix.
   */
  readonly missing?: number | undefined;
  /**
   * Receives the spans instead of the result. They take 20 times the memory of the message, so code
   * that reads hostile input must not keep them. A span with children has no end or value yet.
   *
   * @internal
   */
  readonly onSpan?: (span: Span) => void;
}

/**
 * The result of tracing a message or frame.
 *
 * @experimental
 */
export interface Trace<Message, Header = never> {
  /** The byte ranges of all fields, parents before children and in byte order. */
  readonly spans: readonly Span[];
  /** The number of spans dropped because of `maxSpans`. */
  readonly omitted: number;
  /**
   * The version of the body. It is 0 if an ApiVersions response fell back to that version, and `null`
   * if a request frame ends before its version.
   */
  readonly version: number | null;
  /** The header of a frame, if it could be decoded. */
  readonly header?: Header;
  /** The message, if it could be decoded. */
  readonly message?: Message;
  /** If there is no `message`, the fields that were decoded before the error and have spans. */
  readonly partial?: object;
  /**
   * The error that the decoder would throw. If bytes are known to be missing, it points to the first
   * value that needs them.
   */
  readonly error?: DecodeError;
}

const DEFAULT_MAX_SPANS = 1_000_000;

/** Runs the decoder of one header or body with tracing readers, and collects the result. */
export class Tracer {
  readonly #part: Span["part"];
  readonly #name: string;
  readonly #input: Uint8Array;
  readonly #options: TraceOptions;
  readonly #missing: number;
  /** One reader for each attempt. An ApiVersions response may be decoded twice. */
  readonly #readers: TracingReader[] = [];

  /** Creates a tracer for the message `name`, whose spans will be relative to `input`. */
  constructor(part: Span["part"], name: string, input: Uint8Array, options: TraceOptions) {
    const { missing = 0 } = options;
    this.#part = part;
    this.#name = name;
    this.#input = input;
    this.#options = options;
    this.#missing = missing > 0 ? missing : 0;
  }

  /** Whether the decoder got far enough to create a reader. */
  get hasStarted(): boolean {
    return this.#readers.length > 0;
  }

  /** The options that make a body's decoder use this tracer. */
  get decodeOptions(): DecodeOptions {
    // Missing bytes may lie beyond the end of the message, where they are not an error.
    const trailing = this.#missing > 0 && { allowTrailingBytes: true };
    return { ...this.#options, ...trailing, reader: this.createReader };
  }

  /** Creates a tracing reader for `bytes`, which must be a view of the input. */
  readonly createReader = (bytes: Uint8Array, options: DecodeOptions): TracingReader => {
    const { maxSpans = DEFAULT_MAX_SPANS, onSpan } = this.#options;
    const list = new SpanList(this.#part, maxSpans, onSpan);
    const base = bytes.byteOffset - this.#input.byteOffset;
    const reader = new TracingReader(bytes, options, this.#name, list, base, this.#missing);
    this.#readers.push(reader);
    return reader;
  };

  /** Returns the spans, together with the message or with the error and the partial message. */
  finish<T>({ value, error }: DecodeResult<T>): Omit<Trace<T>, "version" | "header"> {
    // If every attempt failed, the error is that of the first.
    const reader = this.#readers.at(error ? 0 : -1);
    if (error) reader?.closeOpenSpans();
    const { spans = [], omitted = 0 } = reader?.list ?? {};
    if (!error) return { spans, omitted, message: value };
    const builder = new PartialMessage(this.#input);
    for (const span of spans) builder.add(span);
    const partial = builder.finish();
    // The decoder's second pass does not know about missing bytes, so prefer the reader's error.
    const failure = this.#missing > 0 ? reader?.failure : undefined;
    return { spans, omitted, error: failure ?? error, ...partial && { partial } };
  }
}

/** The value that a decoder returned, or the error that it threw. */
export type DecodeResult<T> =
  | { readonly value: T; readonly error?: undefined }
  | { readonly value?: undefined; readonly error: DecodeError };

/** Runs a decoder and catches a `DecodeError`. */
export function tryDecode<T>(decode: () => T): DecodeResult<T> {
  try {
    return { value: decode() };
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return { error };
  }
}
