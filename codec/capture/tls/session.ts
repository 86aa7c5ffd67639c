// Follows one TLS connection: reads its handshake, decrypts its records and reports the outcome.
// Encrypted records are never kept for keys that may come later.

import type { TlsAlert, TlsFailure, TlsInfo } from "../event.ts";
import type { BufferBudget, Buffering } from "../kafka/buffer_budget.ts";
import type { StreamSlice } from "../kafka/byte_queue.ts";
import type { Chunk } from "../kafka/chunk.ts";
import type { Warning } from "../kafka/event_queue.ts";
import { createOtherProtocolWarning, identifyOtherProtocol } from "../kafka/other_protocols.ts";
import type { CaptureTime, Mutable } from "../packet.ts";
import { findCipherSuite, formatCipherSuite } from "./cipher_suites.ts";
import { Decryptor } from "./decryptor.ts";
import { createAlertWarning, formatVersion } from "./description.ts";
import {
  HandshakeReader,
  HandshakeType,
  type Hello,
  MESSAGE_HEADER_BYTES,
  readHello,
  readTicketId,
} from "./handshake.ts";
import type { KeyStore } from "./key_store.ts";
import {
  ContentType,
  readAlert,
  RECORD_HEADER_BYTES,
  type RecordContent,
  TLS_1_2,
  TLS_1_3,
} from "./record.ts";
import { RecordSplitter } from "./record_splitter.ts";

type Sender = TlsAlert["sender"];

/** Receives the output of a session. `seq` numbers the input that produced it. */
interface TlsListener {
  /** Called once the outcome is known, and again if keys that arrive late change it. */
  onOutcome(info: TlsInfo, seq: number): void;
  onWarning(warning: Warning, t: CaptureTime | undefined, seq: number): void;
  /** Called with application data, or with a hole for the records that were not decrypted. */
  onPlaintext(sender: Sender, chunk: Chunk, seq: number): void;
}

/** The size of an encrypted TLS 1.3 alert, without padding and with the 16 bytes that Java adds. */
const ENCRYPTED_ALERT_BYTES = [24, 40];
/** The client's handshake has at most this many encrypted records, unless it is very large. */
const MAX_CLIENT_HANDSHAKE_RECORDS = 4;

/** The state of one direction. */
class Stream {
  readonly sender: Sender;
  readonly records = new RecordSplitter();
  handshake = new HandshakeReader();
  hello: Hello | undefined;
  /** Absent until the direction is encrypted, and if its keys cannot be identified. */
  decryptor: Decryptor | undefined;
  isEncrypted = false;
  encryptedRecords = 0;
  /** The number of consecutive whole records that could not be decrypted. */
  failures = 0;
  /** The bytes since the last decrypted record, which may have contained application data. */
  skipped: Mutable<Chunk> | undefined;
  /** The cause of the last hole, until a record is decrypted. */
  holeCause: Chunk["cause"];

  constructor(sender: Sender) {
    this.sender = sender;
  }

  get isSilent(): boolean {
    return this.records.position + this.records.length === 0;
  }
}

export class TlsSession implements Buffering {
  readonly #keys: KeyStore;
  readonly #budget: BufferBudget;
  readonly #listener: TlsListener;
  readonly #client = new Stream("client");
  readonly #server = new Stream("server");
  /** The outcome that was last reported. */
  #outcome: TlsFailure | "decrypted" | undefined;
  #encryptedBytes = 0;
  /** For a TLS 1.2 session that is being resumed, the client random of its full handshake. */
  #originalRandom: Uint8Array | undefined;
  #isCipherUnavailable = false;
  /** An alert that the client sent before the server had sent anything. */
  #earlyAlert: readonly [alert: TlsAlert, t: CaptureTime | undefined] | undefined;

  constructor(keys: KeyStore, budget: BufferBudget, listener: TlsListener) {
    this.#keys = keys;
    this.#budget = budget;
    this.#listener = listener;
  }

  /** The bytes that may have contained application data and were not decrypted. */
  get encryptedBytes(): number {
    return this.#encryptedBytes;
  }

  /** Adds the next chunk of one direction. */
  push(sender: Sender, chunk: Chunk, seq: number): void {
    const stream = sender === "client" ? this.#client : this.#server;
    const { records } = stream;
    const isFirstResponse = sender === "server" && stream.isSilent;
    const protocol = isFirstResponse && chunk.bytes && identifyOtherProtocol(chunk.bytes);
    if (protocol) {
      this.#report("other-protocol", seq);
      this.#listener.onWarning(createOtherProtocolWarning(protocol), chunk.t, seq);
    }
    if (chunk.bytes) this.#budget.beginInput(chunk.bytes);
    else stream.holeCause = chunk.cause;
    records.push(chunk);
    const { position } = records;
    for (let part; (part = records.next()) !== undefined;) {
      if (part.isRecord) this.#handleRecord(stream, part.slice, seq);
      else this.#skipBytes(stream, part.slice);
    }
    this.#recordUsage(records.position > position);
    if (chunk.bytes && records.length > 0) this.#budget.attach(this, chunk.bytes);
  }

  /** Ends the connection. `closer` is the side that closed it, if one did. */
  end(seq: number, closer: Sender | undefined): void {
    const isRejected = closer === "server" && !this.#client.isEncrypted && this.#server.isSilent;
    // OpenSSL sends an alert when the server disconnects. It is a symptom then, and is not reported.
    if (this.#earlyAlert && !isRejected) this.#reportAlert(...this.#earlyAlert, seq);
    for (const stream of [this.#client, this.#server]) stream.holeCause ??= "stream-end";
    this.evict();
    if (!this.#outcome) this.#report(isRejected ? "no-server-hello" : this.#findFailure(), seq);
    for (const stream of [this.#client, this.#server]) {
      if (this.#outcome === "decrypted") this.#emitSkipped(stream, seq);
      else this.#encryptedBytes += stream.skipped?.length ?? 0;
    }
  }

  detach(): void {
    this.#client.records.detach();
    this.#server.records.detach();
  }

  /** Discards the incomplete records. */
  evict(): void {
    for (const stream of [this.#client, this.#server]) {
      const { records } = stream;
      if (records.length > 0) this.#skipBytes(stream, records.take(records.length));
      if (stream.handshake.memory > 0) stream.handshake = new HandshakeReader();
    }
    this.#recordUsage(true);
  }

  #recordUsage(madeProgress: boolean): void {
    const client = this.#client;
    const server = this.#server;
    const bytes = client.records.captured + client.handshake.memory + server.records.captured +
      server.handshake.memory;
    const overhead = client.records.overhead + server.records.overhead;
    this.#budget.record(this, { bytes, overhead }, madeProgress);
  }

  #handleRecord(stream: Stream, slice: StreamSlice, seq: number): void {
    const { bytes, missing } = slice;
    const type = bytes[0]!;
    const isTls13 = this.#server.hello?.version === TLS_1_3;
    // TLS 1.3 disguises every encrypted record as application data.
    if (type === ContentType.APPLICATION_DATA || stream.isEncrypted && !isTls13) {
      return this.#handleEncrypted(stream, slice, seq);
    }
    const content = bytes.subarray(RECORD_HEADER_BYTES);
    if (missing === 0) return this.#handleContent(stream, { type, bytes: content }, slice, seq);
    // The start of a truncated hello is often enough to identify the keys.
    if (type === ContentType.HANDSHAKE && !stream.hello) {
      this.#handleMessage(stream, content[0] ?? 0, content.subarray(MESSAGE_HEADER_BYTES));
    }
    stream.handshake = new HandshakeReader();
  }

  #handleEncrypted(stream: Stream, slice: StreamSlice, seq: number): void {
    if (!stream.decryptor) this.#startEncryption(stream);
    stream.encryptedRecords++;
    const content = this.#decrypt(stream, slice);
    if (content) {
      if (content.followsLoss) {
        this.#reportDecrypted(seq);
        this.#emitSkipped(stream, seq);
      }
      stream.skipped = stream.holeCause = undefined;
      stream.failures = 0;
      return this.#handleContent(stream, content, slice, seq);
    }
    if (slice.bytes[0] === ContentType.APPLICATION_DATA) this.#addSkipped(stream, slice);
    if (slice.missing === 0) stream.failures++;
    if (this.#outcome) return;

    const isTls13 = this.#server.hello?.version === TLS_1_3;
    const isClient = stream === this.#client;
    const isFirst = stream.encryptedRecords === 1 && !stream.holeCause;
    if (isTls13 && isClient && isFirst && ENCRYPTED_ALERT_BYTES.includes(slice.length)) {
      return this.#handleAlert({ sender: "client", name: "encrypted", fatal: true }, slice, seq);
    }
    // Wait for the end of the handshake, which may still fail or may use keys that were not logged.
    const maxFailures = stream.decryptor?.hasApplicationKey ? MAX_CLIENT_HANDSHAKE_RECORDS : 1;
    const isStuck = this.#client.hello
      ? isClient && this.#server.hello && stream.failures > maxFailures
      : true;
    if (isStuck) this.#report(this.#findFailure(), seq);
  }

  #decrypt({ decryptor }: Stream, slice: StreamSlice): ReturnType<Decryptor["decrypt"]> {
    if (slice.missing > 0 || this.#isCipherUnavailable) {
      decryptor?.skipRecord();
      return undefined;
    }
    try {
      return decryptor?.decrypt(slice.bytes);
    } catch {
      // The runtime may lack the cipher. The error is dropped, because it might contain a key.
      this.#isCipherUnavailable = true;
      return undefined;
    }
  }

  /** Selects the keys of the most recent handshake for one direction. */
  #startEncryption(stream: Stream): void {
    stream.isEncrypted = true;
    stream.decryptor = undefined;
    const client = this.#client.hello;
    const server = this.#server.hello;
    const suite = server && findCipherSuite(server.cipherSuite!);
    if (!client || !suite) return;
    const keys = this.#keys;
    if (server.version === TLS_1_3) {
      stream.decryptor = new Decryptor(
        keys.getTls13Keys(suite, client.random, stream.sender),
        true,
      );
    } else if (server.version === TLS_1_2) {
      const original = this.#originalRandom;
      keys.addSession(server.sessionId, original ?? client.random);
      stream.decryptor = new Decryptor(
        keys.getTls12Keys(suite, { client, server, original }, stream.sender),
        false,
      );
    }
    if (stream.skipped) stream.decryptor?.skipBytes(stream.skipped.length);
  }

  #handleContent(
    stream: Stream,
    { type, bytes }: RecordContent,
    slice: StreamSlice,
    seq: number,
  ): void {
    if (type === ContentType.APPLICATION_DATA) {
      this.#reportDecrypted(seq);
      const { t, packets, retransmitted } = slice;
      const chunk = { bytes, length: bytes.length, t, packets, retransmitted };
      if (bytes.length > 0) this.#listener.onPlaintext(stream.sender, chunk, seq);
    } else if (type === ContentType.ALERT) {
      const alert = readAlert(bytes, stream.sender);
      if (alert) this.#handleAlert(alert, slice, seq);
    } else if (this.#server.hello?.version === TLS_1_3 && this.#server.isEncrypted) {
      // The rest of a TLS 1.3 handshake does not matter, because the decryptor finds key changes.
    } else if (type === ContentType.HANDSHAKE) {
      for (const { type, body } of stream.handshake.push(bytes)) {
        this.#handleMessage(stream, type, body);
      }
    } else if (type === ContentType.CHANGE_CIPHER_SPEC) {
      // TLS 1.3 sends this record only for compatibility. In TLS 1.2 it also ends a renegotiation.
      const { hello } = this.#server;
      if (hello ? hello.version < TLS_1_3 : !this.#client.hello) this.#startEncryption(stream);
    }
  }

  #handleMessage(stream: Stream, type: number, body: Uint8Array): void {
    const keys = this.#keys;
    const client = this.#client.hello;
    if (stream === this.#client) {
      if (type === HandshakeType.CLIENT_HELLO) stream.hello = readHello({ type, body }) ?? client;
    } else if (type === HandshakeType.SERVER_HELLO) {
      stream.hello = readHello({ type, body }) ?? stream.hello;
      this.#originalRandom = keys.findSession(client?.ticketId) ??
        keys.findSession(client?.sessionId);
    } else if (type === HandshakeType.CERTIFICATE) {
      this.#originalRandom = undefined; // The server declined to resume the session.
    } else if (type === HandshakeType.NEW_SESSION_TICKET && client) {
      keys.addSession(readTicketId(body), this.#originalRandom ?? client.random);
    }
  }

  #handleAlert(alert: TlsAlert, { t }: StreamSlice, seq: number): void {
    // Java sends user_canceled before close_notify whenever it closes a TLS 1.3 connection.
    if (alert.name === "close_notify" || alert.name === "user_canceled") return;
    if (this.#server.isSilent) this.#earlyAlert ??= [alert, t];
    else this.#reportAlert(alert, t, seq);
  }

  #reportAlert(alert: TlsAlert, t: CaptureTime | undefined, seq: number): void {
    if (alert.fatal && !this.#outcome) this.#report("handshake-failed", seq);
    this.#listener.onWarning(createAlertWarning(alert), t, seq);
  }

  /** Skips bytes that are not a record. */
  #skipBytes(stream: Stream, slice: StreamSlice): void {
    stream.decryptor?.skipBytes(slice.length);
    if (stream.handshake.memory > 0 || !stream.isEncrypted) {
      stream.handshake = new HandshakeReader();
    }
    this.#addSkipped(stream, slice);
  }

  #addSkipped(stream: Stream, { length, t }: StreamSlice): void {
    const cause = stream.holeCause ?? "encrypted";
    const skipped = stream.skipped ??= { length: 0, cause, isEstimate: true };
    skipped.length += length;
    if (t) skipped.t = t;
  }

  #emitSkipped(stream: Stream, seq: number): void {
    const { skipped } = stream;
    if (!skipped) return;
    this.#encryptedBytes += skipped.length;
    this.#listener.onPlaintext(stream.sender, skipped, seq);
  }

  /** Returns why no application data has been decrypted so far. */
  #findFailure(): TlsFailure {
    const keys = this.#keys;
    const client = this.#client;
    const { hello } = this.#server;
    if (!client.hello) return "no-handshake";
    if (!hello) return client.skipped || this.#server.skipped ? "no-handshake" : "no-data";
    const isSupported = (hello.version === TLS_1_2 || hello.version === TLS_1_3) &&
      findCipherSuite(hello.cipherSuite!);
    if (!isSupported) return "unsupported";
    if (this.#isCipherUnavailable) return "no-crypto";
    const failed = [client, this.#server].filter(({ failures }) => failures > 0);
    if (failed.length === 0) return client.holeCause === "snaplen" ? "no-handshake" : "no-data";
    if (!keys.hasKeyLog) return "no-key-log";
    if (!keys.crypto) return "no-crypto";
    if (failed.some(({ decryptor }) => decryptor?.hasApplicationKey)) return "wrong-key";
    return keys.isFull ? "key-log-full" : "no-key";
  }

  #reportDecrypted(seq: number): void {
    if (this.#outcome !== "decrypted") this.#report("decrypted", seq);
  }

  #report(outcome: TlsFailure | "decrypted", seq: number): void {
    this.#outcome = outcome;
    const client = this.#client.hello;
    const server = this.#server.hello;
    if (client && (outcome === "no-key" || outcome === "no-key-log")) {
      this.#keys.addMissing(this.#originalRandom ?? client.random);
    }
    const version = formatVersion((server ?? client)?.version ?? 0);
    this.#listener.onOutcome({
      ...(version && { version }),
      ...(server && { cipherSuite: formatCipherSuite(server.cipherSuite!) }),
      ...(client?.serverName && { serverName: client.serverName }),
      decrypted: outcome === "decrypted",
      ...(outcome !== "decrypted" && { reason: outcome }),
    }, seq);
  }
}
