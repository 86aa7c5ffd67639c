import { closeSync, writeFileSync } from "node:fs";
import { ConnectionWriter, encodeFileHeader } from "../../../analysis/export/pcapng.ts";
import type { CaptureEvent } from "../../../capture/event.ts";
import { redactCredentials } from "../../../capture/kafka/redaction.ts";
import type { CaptureTime, TcpConnection } from "../../../capture/packet.ts";
import { findDenyingRuntime } from "../../../platform/permissions.ts";
import { ApiKey, registry } from "../../../protocol/catalog/mod.ts";
import { CliError } from "../errors.ts";
import { createOutputFile } from "../output_file.ts";

/** The mode of the file, which contains records. It does not restrict readers on Windows. */
const OWNER_ONLY = 0o600;
const LINE_FEED = 0x0a;
const SEGMENT_BYTES = 65_000;
/** Enough for a TLS alert, or to recognise HTTP and SSH. */
const GREETING_BYTES = 64;

/**
 * A pcapng file that is written from decoded events, because only a whole frame can be masked. Every
 * packet is written at once, so the file is complete even if the process is killed.
 */
export class CaptureFile {
  readonly #path: string;
  readonly #masksCredentials: boolean;
  readonly #descriptor: number;
  readonly #connections = new Map<number, { writer: ConnectionWriter; greeting?: Uint8Array }>();

  /** @throws {CliError} From this and every method, if the file cannot be written. */
  constructor(path: string, masksCredentials: boolean) {
    this.#path = path;
    this.#masksCredentials = masksCredentials;
    this.#descriptor = this.#access(() => createOutputFile(path, OWNER_ONLY));
    this.#write(encodeFileHeader("Recorded by a proxy, without TLS."));
  }

  open(connection: TcpConnection, start: CaptureTime, end: CaptureTime): void {
    const writer = this.#connect(connection, start);
    writer.accept(end);
    this.#connections.set(connection.number, { writer });
  }

  /** Writes an attempt that failed. A second SYN shows how long it went unanswered. */
  fail(connection: TcpConnection, start: CaptureTime, end: CaptureTime, isRefused: boolean): void {
    const writer = this.#connect(connection, start);
    if (isRefused) writer.end({ state: "refused" }, end);
    else writer.connect(end);
  }

  /** Keeps the server's first line, which is written if it turns out not to be Kafka. */
  noteGreeting(connection: number, bytes: Uint8Array): void {
    const recorded = this.#connections.get(connection);
    if (!recorded || recorded.greeting) return;
    const start = bytes.slice(0, GREETING_BYTES);
    recorded.greeting = start.subarray(0, start.indexOf(LINE_FEED) + 1 || start.length);
  }

  add(event: CaptureEvent): void {
    if (!("connection" in event) || !event.time) return;
    const recorded = this.#connections.get(event.connection!);
    const { writer, greeting } = recorded ?? {};
    if (!writer) return;
    const { time } = event;
    if (event.kind === "message" || event.kind === "undecodable") {
      const frame = this.#masksCredentials ? redactCredentials(event, registry) : event.rawBytes!;
      writer.send(event.direction, time, frame, event.range.missing);
      // From now on, a server that does not speak Kafka could quote the password.
      if (event.apiKey === ApiKey.SaslAuthenticate) recorded!.greeting = new Uint8Array();
    } else if (event.kind === "sasl") {
      writer.sendToken(event, time);
    } else if (event.kind === "gap") {
      if (event.cause === "other-protocol" && greeting?.length) {
        writer.send("response", time, greeting);
      }
    } else if (event.kind === "connection" && event.state !== "open") {
      this.#connections.delete(event.connection);
      writer.end(event, time);
    }
  }

  close(): void {
    closeSync(this.#descriptor);
  }

  #connect(connection: TcpConnection, time: CaptureTime): ConnectionWriter {
    const writer = new ConnectionWriter(connection, SEGMENT_BYTES, (it) => this.#write(it));
    writer.connect(time);
    return writer;
  }

  #write(bytes: Uint8Array): void {
    this.#access(() => writeFileSync(this.#descriptor, bytes));
  }

  #access<Result>(action: () => Result): Result {
    try {
      return action();
    } catch (error) {
      const isDenied = findDenyingRuntime(error) === "Node";
      const problem = isDenied ? "run Node with --allow-fs-write" : Object(error).message;
      throw new CliError(`Cannot write ${this.#path}: ${problem}`);
    }
  }
}
