// Everything that a command needs to read captures: its options, its help text and the decoder.

import { decodeCapture, decodeStreams } from "../../capture/decode_capture.ts";
import type { CaptureReading } from "../../capture/decode_capture.ts";
import type { CaptureEvent } from "../../capture/event.ts";
import { detectCaptureFormat, MAGIC_BYTES } from "../../capture/files/capture_format.ts";
import type { CaptureOptions } from "../../capture/options.ts";
import { peekBytes } from "../../capture/source.ts";
import { tlsCrypto } from "../../node.ts";
import { registry } from "../../protocol/catalog/registry.ts";
import type { Arguments, Option } from "./arguments.ts";
import { BROKER_HINT_OPTIONS, parseBrokerHints } from "./command.ts";
import { decompressors, Input, readError } from "./input.ts";
import type { CliIo } from "./io.ts";
import { KeyLogFile } from "./key_log_file.ts";
import type { Output } from "./output.ts";

/** The options of every command that reads captures. {@linkcode CaptureInput.open} applies them. */
export const CAPTURE_OPTIONS: readonly Option[] = [
  {
    name: "keylog",
    value: "FILE",
    description: "Decrypt TLS with this key log (SSLKEYLOGFILE). Keys inside a pcapng file are " +
      "always used.",
  },
  ...BROKER_HINT_OPTIONS,
];

/** The `maxFiles` of a command that reads captures. */
export const MAX_CAPTURE_FILES = 2;

/** Returns the decoder's options for {@linkcode CAPTURE_OPTIONS}. */
export function parseCaptureOptions(args: Arguments): CaptureOptions {
  return { ...parseBrokerHints(args), decompressors, tlsCrypto };
}

/** The files of a command, decoded as one capture. */
export class CaptureInput {
  /** The name of the input, for messages. */
  readonly name: string;
  /** Pass this to `Summary` or another observer before calling `print`. Do not iterate it. */
  readonly reading: CaptureReading;
  readonly #input: Input;

  private constructor(input: Input, reading: CaptureReading) {
    this.name = input.name;
    this.reading = reading;
    this.#input = input;
  }

  /**
   * Opens the command's files.
   *
   * @param overrides Options that the command sets in addition to {@linkcode CAPTURE_OPTIONS}.
   * @throws {CliError} If an option is invalid, or a file is empty or cannot be opened.
   */
  static async open(
    args: Arguments,
    io: CliIo,
    output: Output,
    overrides: CaptureOptions = {},
  ): Promise<CaptureInput> {
    const keyLogPath = args.get("keylog");
    const keys = keyLogPath === undefined ? undefined : await KeyLogFile.open(keyLogPath, io);
    const options = {
      ...parseCaptureOptions(args),
      ...(keys && { keyLog: keys.keyLog }),
      ...overrides,
    };
    const input = await Input.open(args.files, io, output);
    const files = [];
    for (const [index, name] of input.names.entries()) {
      const chunks = input.readChunks(index);
      const source = keys && input.isLive ? keys.follow(chunks) : chunks;
      files.push({ name, ...await peekBytes(source, MAGIC_BYTES) });
    }
    if (files.every(({ first }) => first.length === 0)) {
      const problem = files.length === 1 ? "it is empty" : "both are empty";
      throw readError(input.names.join(" and "), problem);
    }
    const [requests, responses] = files.map(({ all }) => all);
    if (!responses) return new CaptureInput(input, decodeCapture(requests!, registry, options));
    for (const { name, first } of files) {
      const { format } = detectCaptureFormat(first);
      if (format === undefined) continue;
      const problem = `it is a ${format} file. Pass one capture at a time; two files must be the ` +
        "raw requests and responses of one connection.";
      throw readError(name, problem);
    }
    const streams = { requests: requests!, responses };
    return new CaptureInput(input, decodeStreams(streams, registry, options));
  }

  /**
   * Decodes the capture, and prints the lines that `format` returns for each event.
   *
   * @throws {CliError} If a file cannot be read or has an unknown format.
   */
  print(format: (event: CaptureEvent) => readonly string[]): Promise<void> {
    return this.#input.print(this.reading, format);
  }

  /** Prints a warning to standard error, unless there have been many with its code. */
  warn(warning: Extract<CaptureEvent, { kind: "warning" }>): void {
    this.#input.warn(warning);
  }
}
