// Decodes a single event again from its bytes in the file. Frames go through a new `KafkaTracker`,
// so they are redacted by the same code as the output of the CLI.

import type { FrameEvent } from "../../../analysis/event_fields.ts";
import type { CaptureEvent, LogBatchEvent, LogRecordEvent } from "../../../capture/event.ts";
import { KafkaTracker } from "../../../capture/kafka/kafka_tracker.ts";
import { isShown, openBatches } from "../../../capture/kafka/record_sets.ts";
import { ASTERISK, redactEvent } from "../../../capture/kafka/redaction.ts";
import { METADATA_TOPIC } from "../../../capture/kafka/topic_names.ts";
import type { CaptureOptions } from "../../../capture/options.ts";
import { readText } from "../../../capture/text/read_text.ts";
import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import { registry } from "../../../protocol/catalog/registry.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../../protocol/frame/frames.ts";
import { Metadata, MetadataServer } from "../../../protocol/messages/metadata.ts";
import { encodeRequestHeader } from "../../../protocol/messages/request-header.ts";
import { LOG_OVERHEAD } from "../../../protocol/records/layout.ts";
import { toDataView } from "../../../protocol/wire/bytes.ts";
import { getBatchHeaderSize } from "./batch_tree.ts";
import { ABSENT } from "./columns.ts";
import type { EventIndex } from "./event_index.ts";
import { decodeLog, decodeSource, decompressors, readBytes, type Source } from "./source.ts";

/** A decoded frame. Its bytes are redacted unless redaction is off. */
export interface DecodedFrame {
  readonly event: FrameEvent;
  readonly bytes: Uint8Array;
  /** The limits under which it was decoded. */
  readonly limits: CaptureOptions["limits"];
}

/** A decoded batch of a log segment. */
export interface DecodedBatch {
  readonly batch: LogBatchEvent;
  readonly records: readonly LogRecordEvent[];
  readonly bytes: Uint8Array;
  /** Whether `bytes` is masked after the batch's header. */
  readonly isMasked: boolean;
}

/** The tracker's connection for the frame. */
const FRAME_CONNECTION = 1;
/** The tracker's connection for the synthetic Metadata response that supplies topic names. */
const METADATA_CONNECTION = 0;
/** Any version with topic IDs would do. */
const METADATA_VERSION = 12;

/** Reads and decodes the events of an index on demand. */
export class EventReader {
  readonly #redact: boolean;
  readonly #source: Source;
  readonly #index: EventIndex;
  readonly #options: CaptureOptions;

  constructor(source: Source, index: EventIndex, options: CaptureOptions) {
    const { redact = true, showRecords = false, limits = {}, topic } = options;
    this.#redact = redact;
    this.#source = source;
    this.#index = index;
    this.#options = {
      redact,
      showRecords,
      limits,
      ...(topic !== undefined && { topic }),
      keepRaw: "always",
      orphans: "header",
      decompressors,
    };
  }

  /** Decodes the frame of a row. Returns `undefined` if its bytes are not available. */
  async readFrame(row: number): Promise<DecodedFrame | undefined> {
    const frame = this.#index.readings.get(row) ?? await this.#decodeAgain(row);
    if (!frame) return undefined;
    const event = frame.kind === "message"
      ? await openBatches(frame, registry, this.#options)
      : frame;
    return { event, bytes: event.rawBytes ?? new Uint8Array(0), limits: this.#options.limits };
  }

  /** Returns whether naming a guess would unmask some of it, which damage or a secret can prevent. */
  async showsMoreIfNamed({ reading, version, range, masked }: FrameEvent): Promise<boolean> {
    const options = { ...this.#options, as: `${reading!.name}:${version}` };
    const events = await Array.fromAsync(decodeSource(this.#source, options, () => true))
      .catch(() => []); // "Read as" rejects a version that does not exist.
    return events.some((event) =>
      "reading" in event && !event.flags.includes("inferred") &&
      event.range.length === range.length && event.masked !== "body" && event.masked !== masked
    );
  }

  async #decodeAgain(row: number): Promise<FrameEvent | undefined> {
    const index = this.#index;
    const direction = index.columns.direction.get(row);
    const isNested = index.isNested(row);
    const outerRow = isNested ? index.columns.parentRow.get(row) : row;
    const tracker = new KafkaTracker(registry, this.#options);
    if (index.columns.hasTopicNames.get(outerRow)) this.#pushTopicNames(tracker);
    tracker.open(FRAME_CONNECTION, undefined, {});

    // A response does not contain its API and version, so the tracker must see a request first.
    // For an Envelope, that has to be the real request, which contains the forwarded one.
    const events: CaptureEvent[] = [];
    if (direction === "response" && isNested) {
      const requestRow = index.columns.pairedRow.get(outerRow);
      if (requestRow !== ABSENT) events.push(...await this.#pushRow(tracker, requestRow));
    } else if (direction === "response" && this.#isPairedLogin(row)) {
      for (const earlier of this.#listLoginRows(row)) await this.#pushRow(tracker, earlier);
    } else if (direction === "response" && index.columns.apiKey.get(row) >= 0) {
      tracker.push(FRAME_CONNECTION, "request", undefined, this.#createRequest(row));
    }
    events.push(...await this.#pushRow(tracker, outerRow), ...tracker.end());

    const frame = events.filter((event) => event.kind === "message" || event.kind === "undecodable")
      .find((event) =>
        event.connection === FRAME_CONNECTION && event.direction === direction &&
        (event.enclosedBy !== undefined) === isNested
      );
    // The doubt about a pairing comes from other frames, which this tracker has not seen.
    if (frame && this.#redact && index.columns.flags.get(row).includes("ambiguous")) {
      redactEvent(frame, undefined, "body");
    }
    return frame;
  }

  #isPairedLogin(row: number): boolean {
    const { apiKey, pairedRow } = this.#index.columns;
    return apiKey.get(row) === ApiKey.SaslAuthenticate && pairedRow.get(row) !== ABSENT;
  }

  /**
   * Returns the request of a login's response, after the login's previous step if there is one.
   * Without their tokens, the tracker would mask the whole error message.
   */
  #listLoginRows(responseRow: number): number[] {
    const { connection, direction, pairedRow } = this.#index.columns;
    const requestRow = pairedRow.get(responseRow);
    for (let row = requestRow - 1; row >= 0; row--) {
      const isOwn = connection.get(row) === connection.get(requestRow);
      if (!isOwn || direction.get(row) !== "request") continue;
      return this.#isPairedLogin(row) ? [row, pairedRow.get(row), requestRow] : [requestRow];
    }
    return [requestRow];
  }

  /** Decodes the batch of a row. Returns `undefined` if its bytes are not available. */
  async readBatch(row: number): Promise<DecodedBatch | undefined> {
    const source = typeof this.#source === "string"
      ? new Blob(readText(this.#source).chunks.map(({ bytes }) => bytes.slice()))
      : this.#source;
    const position = this.#index.columns.position.get(row);
    const prefix = await readBytes(source, position, LOG_OVERHEAD);
    if (prefix.length < LOG_OVERHEAD) return undefined;
    const length = toDataView(prefix).getInt32(LOG_OVERHEAD - 4);
    const bytes = await readBytes(source, position, LOG_OVERHEAD + length);
    let batch: LogBatchEvent | undefined;
    const records: LogRecordEvent[] = [];
    // One batch may not be enough to recognise the metadata log, whose secrets must stay masked.
    const topic = this.#index.isMetadataLog && { topic: METADATA_TOPIC };
    for await (const event of decodeLog(bytes, { ...this.#options, ...topic })) {
      if (event.kind === "batch") batch ??= event;
      if (event.kind === "record") records.push(event);
    }
    if (!batch) return undefined;
    // As in a frame, the bytes are shown if every record has been read and is shown.
    const isHarmless = this.#options.showRecords && !batch.issues.length && isShown({ records });
    const isMasked = this.#redact && !isHarmless;
    const shown = isMasked ? bytes.slice().fill(ASTERISK, getBatchHeaderSize(batch)) : bytes;
    // Decoded alone, the batch is at byte 0. The index has the issues with its place in the file.
    const texts = this.#index.columns.notes.get(row).split("\n");
    const issues = batch.issues.map((issue, i) => ({ ...issue, what: texts[i] || issue.what }));
    return { batch: { ...batch, issues }, records, bytes: shown, isMasked };
  }

  /** Returns the bytes of a row up to the first missing one. They are not redacted. */
  async #readRawBytes(row: number): Promise<Uint8Array> {
    const source = this.#source;
    const { storedFrames, prefixLengths, columns } = this.#index;
    if (typeof source === "string") return storedFrames.get(row) ?? new Uint8Array(0);
    const extents = this.#index.getExtents(row);
    // A file without packets is a raw TCP stream, so the stream position is the file offset.
    if (extents.length === 0) extents.push([columns.position.get(row), columns.size.get(row)]);
    const joined = new Blob(extents.map(([offset, size]) => source.slice(offset, offset + size)));
    return await readBytes(joined, 0, prefixLengths.get(row) ?? joined.size);
  }

  async #pushRow(tracker: KafkaTracker, row: number): Promise<readonly CaptureEvent[]> {
    const direction = this.#index.columns.direction.get(row)!;
    const bytes = await this.#readRawBytes(row);
    const events = [...tracker.push(FRAME_CONNECTION, direction, undefined, bytes)];
    const missing = this.#index.columns.size.get(row) - bytes.length;
    if (missing > 0) {
      const cause = this.#index.columns.reason.get(row) === "snaplen" ? "snaplen" : "lost-segment";
      events.push(...tracker.hole(FRAME_CONNECTION, direction, undefined, missing, cause));
    }
    return events;
  }

  /** Supplies the tracker with the topic names that it would have learned from earlier messages. */
  #pushTopicNames(tracker: KafkaTracker): void {
    const header = { correlationId: 1 };
    const topics = this.#index.topics.listStatedNames()
      .map(([topicId, name]) => ({ errorCode: ErrorCode.NONE, name, topicId, partitions: [] }));
    const body = { brokers: [], topics };
    const request = encodeRequestFrame(Metadata, header, { topics: null }, METADATA_VERSION);
    const response = encodeResponseFrame(MetadataServer, header, body, METADATA_VERSION);
    tracker.open(METADATA_CONNECTION, undefined, {});
    tracker.push(METADATA_CONNECTION, "request", undefined, request);
    tracker.push(METADATA_CONNECTION, "response", undefined, response);
  }

  /** Returns a request frame for a response. It has no body, because pairing needs only a header. */
  #createRequest(responseRow: number): Uint8Array {
    const { apiKey, version, requestedVersion, correlationId, name } = this.#index.columns;
    const requested = requestedVersion.get(responseRow);
    const header = encodeRequestHeader({
      requestApiKey: apiKey.get(responseRow),
      requestApiVersion: requested >= 0 ? requested : version.get(responseRow),
      correlationId: correlationId.get(responseRow),
      clientId: name.get(responseRow) ?? null,
    }, 2);
    const frame = new Uint8Array(4 + header.length);
    toDataView(frame).setInt32(0, header.length);
    frame.set(header, 4);
    return frame;
  }
}
