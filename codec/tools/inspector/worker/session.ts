import { Diagnosis } from "../../../analysis/diagnosis/diagnosis.ts";
import { summarize } from "../../../analysis/diagnosis/format_diagnosis.ts";
import type { Finding } from "../../../analysis/diagnosis/types.ts";
import { joinSentences } from "../../../analysis/diagnosis/wording.ts";
import { chooseFilterDepth } from "../../../analysis/filter/fields.ts";
import { parseFilter } from "../../../analysis/filter/filter.ts";
import { explainUnnamedTopics, FilterHints } from "../../../analysis/filter/hints.ts";
import { formatSummary } from "../../../analysis/summary/format_summary.ts";
import {
  DAMAGED,
  explainEmptyCapture,
  isDamagedBeyondReading,
} from "../../../analysis/summary/skipped.ts";
import { Summary } from "../../../analysis/summary/summary.ts";
import { Traffic } from "../../../analysis/traffic/traffic.ts";
import { Unread } from "../../../analysis/traffic/unread.ts";
import { formatCount } from "../../../capture/format.ts";
import { isIdentified } from "../../../capture/identify/decode_input.ts";
import { parseMessageName } from "../../../capture/identify/identify_bytes.ts";
import { KeyLog } from "../../../capture/tls/key_log.ts";
import { elapsedMs } from "../../../capture/time.ts";
import { registry } from "../../../protocol/catalog/registry.ts";
import { identifyFile } from "../../file_names.ts";
import { MIN_PERIOD_SECONDS, TABS } from "../protocol.ts";
import type {
  AnnotatedByte,
  EventDetails,
  EventRow,
  ExportedFile,
  ExportFormat,
  FieldMatch,
  FieldNode,
  FindingsReport,
  Grouping,
  Period,
  Progress,
  Query,
  ReadOptions,
  RecordContents,
  SessionApi,
  Tab,
  Timeline,
  Timing,
} from "../protocol.ts";
import { BlobBuilder } from "./blob_builder.ts";
import { type DecodedEvent, decodeEvent } from "./details.ts";
import { EventIndex } from "./event_index.ts";
import { EventReader } from "./event_reader.ts";
import { exportConnectionFile, exportFrameFile } from "./export.ts";
import { filterIndex, parseSearch, suggestEventFilters, suggestFieldFilters } from "./filter.ts";
import { describeError } from "./format.ts";
import { LagHistory } from "./lag_history.ts";
import { buildMemberLines } from "./members.ts";
import { ListedRows } from "./listed_rows.ts";
import { hasPod, readPodsReport } from "./pods.ts";
import { describeRecord } from "./records.ts";
import { formatRow } from "./rows.ts";
import {
  AS_LABEL,
  decodeSource,
  getSourceSize,
  isPastedBytes,
  loadSource,
  mayBeLog,
  readChunks,
  type ReadListener,
  type Source,
  Stopped,
} from "./source.ts";
import { buildTimeline } from "./timeline.ts";
import { Topics } from "./topics.ts";

const PROGRESS_INTERVAL_MS = 120;
const EVENTS_PER_PROGRESS_CHECK = 4_096;
/** Bounds the index, because a small log segment can hold millions of compressed records. */
const MAX_RECORD_ROWS = 1_000_000;
const MAX_FINDINGS = 100;
const STOPPED = "Reading was stopped, so only a part of the file was read.";
const STILL_READING = "The file is still being read.";
const FILTER_STOPPED = "Filtering was stopped, so this list is partial. Apply the filter again.";
const HEADERS_ONLY_NOTICE =
  "Only headers were decoded, so there is no diagnosis, and no error codes, groups or topics. " +
  'To see them, click Open…, set Decode to "Full messages" and apply the options.';

/**
 * How far a source has been read. After `cancel`, it is `stopping` until the current chunk has been
 * decoded. `closed` can follow any other state.
 */
type State = "reading" | "stopping" | "done" | "stopped" | "failed" | "closed";

/** The evaluation of a filter. It is `running` while it reads the source again. */
interface FilterRun {
  state: "running" | "done" | "cancelled";
  bytesRead: number;
  readonly matches: number[];
  /** Explains which events the filter may have missed. */
  hint: readonly string[];
}

/** An open source. It is read once into an index, which then serves the page's calls. */
export class Session implements SessionApi {
  #options: ReadOptions & { readonly keyLog?: KeyLog };
  readonly #onProgress: (progress: Progress) => void;
  #source: Source = "";
  /** A binary source followed by its TLS plaintext, so that decrypted frames have offsets too. */
  #file: BlobBuilder | undefined;
  #index = new EventIndex(false);
  #traffic = Traffic.of();
  #summary: Summary | undefined;
  #unread = new Unread();
  #hasSkippedBodies = false;
  #isIdentified = false;
  #isPastedBytes = false;
  #hasPods = false;
  #podsReport: Promise<string[]> | undefined;
  /** Empty until the source has been read. */
  #findings: readonly Finding[] = [];
  #diagnosis = new Diagnosis();
  #lags = new LagHistory(this.#traffic);
  readonly #list = new ListedRows(
    this.#index,
    () => this.#phase === "reading" || this.#phase === "filtering",
  );
  /** Absent without a filter. It is kept while only the rest of the query changes. */
  #filter: FilterRun | undefined;
  #selected: DecodedEvent | undefined;
  /** A large event can finish decoding after a small one that was selected later. */
  #lastDecoding: Promise<DecodedEvent> | undefined;
  #state: State = "reading";
  #bytesRead = 0;
  #totalBytes = 0;
  #lastReportTime = 0;
  #reportedEvents = 0;
  #error: string | undefined;
  /** Why the source has no Kafka messages, if it has none. */
  #emptyReasons: readonly string[] = [];

  constructor(options: ReadOptions, onProgress: (progress: Progress) => void) {
    this.#options = options;
    this.#onProgress = onProgress;
  }

  /** Reads the source until its end or until it is cancelled. Errors are reported as progress. */
  async read(data: Source, keyLogs: readonly Blob[] = []): Promise<void> {
    const fileName = data instanceof File ? data.name : "FILE";
    try {
      const logFile = identifyFile(fileName);
      if (logFile && !logFile.hasRecords) {
        throw new Error(`It is ${logFile.what}. Open a .log or .checkpoint file instead.`);
      }
      this.#totalBytes = getSourceSize(data);
      if (this.#totalBytes === 0) throw new Error("The file is empty.");
      this.#source = await loadSource(data, this.#onRead, (problem) => this.#error = problem);
      const { topic, as } = this.#options;
      const isCalledLog = as === undefined && (logFile !== undefined || topic !== undefined);
      this.#options = { ...this.#options, isLog: isCalledLog && await mayBeLog(this.#source) };
      this.#isPastedBytes = isPastedBytes(this.#source);
      for (const keyLog of keyLogs) await this.#addKeyLog(keyLog);
      if (this.#state === "reading") await this.#buildIndex(fileName);
      if (this.#state === "reading" && this.#hasLateKeys()) {
        await this.#addKeyLog(new Blob([this.#source]));
        await this.#buildIndex(fileName);
      }
    } catch (error) {
      if (!(error instanceof Stopped)) {
        this.#state = "failed";
        this.#error = describeError(error);
        return this.#report();
      }
    }
    if (this.#state === "closed") return;
    this.#state = this.#state === "stopping" ? "stopped" : "done";
    if (this.#state === "done") this.#bytesRead = this.#totalBytes;
    const settings = {
      ports: "the option Broker ports",
      keyLog: "a key log file dropped on this page",
    };
    const summary = this.#isIdentified ? undefined : this.#summary?.read();
    // A log segment has neither times nor APIs.
    const isEmpty = this.#timing ? !summary?.apis.length : this.#index.length === 0;
    if (this.#state === "stopped") this.#emptyReasons = isEmpty ? [STOPPED] : [];
    else if (summary && isDamagedBeyondReading(summary)) this.#error = `The file is ${DAMAGED}`;
    else if (summary) this.#emptyReasons = explainEmptyCapture(summary, settings);
    this.#hasSkippedBodies = this.#options.decode === "headers" && Boolean(summary?.apis.length);
    this.#findings = this.#diagnosis.read();
    for (const { address, nodeId } of summary?.brokers ?? []) {
      if (nodeId !== undefined) this.#index.nodeIds.set(address, nodeId);
    }
    this.#startFiltering(this.#list.query.filter);
    this.setQuery(this.#list.query);
  }

  /** Stops all work on the source. */
  close(): void {
    this.#state = "closed";
    this.#cancelFilter();
  }

  cancel(): void {
    if (this.#state === "reading") this.#state = "stopping";
    this.#cancelFilter();
    this.#report();
  }

  checkMessageName(text: string): void {
    parseMessageName(text, registry, AS_LABEL);
  }

  setQuery(query: Query): void {
    parseSearch(query.filter); // Throws before any state changes.
    if (query.filter !== this.#list.query.filter || this.#filter?.state === "cancelled") {
      this.#startFiltering(query.filter);
    }
    this.#list.setQuery(query, this.#filter?.matches);
    this.#report();
  }

  getRows(position: number, count: number): EventRow[] {
    return this.#list.slice(position, count);
  }

  findPosition(id: number): number {
    const row = this.#index.findRow(id);
    return row < 0 ? -1 : this.#list.findPosition(row);
  }

  async selectEvent(id: number): Promise<EventDetails> {
    const named = this.#findings.find(({ record }) => record?.event === id)?.record;
    const decoding = decodeEvent(this.#index, this.#createReader(), this.#getRow(id), named);
    this.#lastDecoding = decoding;
    const decoded = await decoding;
    if (decoding === this.#lastDecoding) this.#selected = decoded;
    return decoded.details;
  }

  getChildren(nodeId: number): readonly FieldNode[] {
    return this.#selected?.tree.getChildren(nodeId) ?? [];
  }

  findField(offset: number): FieldMatch {
    if (!this.#selected) throw new Error("No event is selected.");
    const { tree, annotations } = this.#selected;
    return { ...tree.findField(offset), description: annotations.describeByte(offset) };
  }

  getBytes(offset: number, count: number): AnnotatedByte[] {
    if (!this.#selected) return [];
    const { bytes, annotations } = this.#selected;
    return Array.from(
      bytes.subarray(offset, offset + count),
      (value, i) => ({ value, ...annotations.classifyByte(offset + i) }),
    );
  }

  findRecord(nodeId: number | null): number {
    if (!this.#selected) throw new Error("No event is selected.");
    const { tree, records } = this.#selected;
    // The first root of a record's event is the record itself.
    const wanted = tree.getSpec(nodeId ?? -1)?.record ?? tree.getSpec(0)?.record;
    return Math.max(0, records.findIndex(({ record }) => record === wanted));
  }

  getRecord(index: number): RecordContents {
    const record = this.#selected?.records[index];
    if (!record) throw new Error(`The selected event has no record ${index + 1}.`);
    return describeRecord(record, this.#options.showRecords);
  }

  async showRecords(): Promise<void> {
    this.#options = { ...this.#options, showRecords: true };
    if (!this.#isIdentified) return;
    // Any other frame is decoded when it is selected, but the index keeps readings with their masks.
    for await (const event of decodeSource(this.#source, this.#options, () => true)) {
      if ("reading" in event) this.#index.readings.set(this.#index.findRow(event.id), event);
    }
  }

  suggestFilters(id: number, nodeId?: number): string[] {
    const field = nodeId === undefined ? undefined : this.#selected?.tree.getSpec(nodeId);
    const filters = field?.path
      ? suggestFieldFilters(this.#selected!.event!, field.path, field)
      : [];
    return filters.length > 0 ? filters : suggestEventFilters(this.#index, this.#getRow(id));
  }

  exportEvent(id: number, format: ExportFormat): Promise<ExportedFile> {
    const row = this.#getRow(id);
    const reader = this.#createReader();
    if (format !== "pcapng") return exportFrameFile(this.#index, reader, row, format);
    const [whyUnread] = this.#phase === "reading" ? [STILL_READING] : this.#explainStop();
    return exportConnectionFile(this.#index, reader, row, whyUnread);
  }

  getTimeline(zoomed: Period | null, grouping: Grouping): Timeline {
    const timing = this.#timing;
    if (!timing) return { boundaries: [], charts: [], members: [], omittedMembers: 0 };
    const period = zoomed ?? { from: 0, to: timing.seconds };
    return {
      ...buildTimeline(this.#index, this.#lags.read(), period, grouping),
      ...buildMemberLines(this.#index, this.#traffic, period),
    };
  }

  getFindings(): FindingsReport {
    if (this.#phase === "reading") {
      return { headline: "The findings appear when the file has been read.", findings: [] };
    }
    if (this.#hasSkippedBodies) return { headline: HEADERS_ONLY_NOTICE, findings: [] };
    const findings = this.#findings.slice(0, MAX_FINDINGS).map((finding) => {
      const rows = finding.events.map((id) => this.#index.findRow(id)).filter((row) => row >= 0);
      return { ...finding, evidence: rows.map((row) => formatRow(this.#index, row)) };
    });
    if (this.#emptyReasons.includes(STOPPED)) return { headline: STOPPED, findings: [] };
    const conclusion = summarize(this.#findings, this.#diagnosis.examined);
    const headline = joinSentences(
      ...this.#explainStop(),
      findings.length < this.#findings.length && `Only ${MAX_FINDINGS} findings are shown.`,
      conclusion.headline,
    );
    return { ...conclusion, headline, findings };
  }

  getSummary(): string[] {
    if (this.#emptyReasons.includes(STOPPED)) return [STOPPED];
    const summary = this.#summary?.read();
    const lines = summary ? formatSummary(this.#index.topics.labelSummary(summary)) : [];
    lines.push(...this.#explainUnread().flatMap((note) => ["", note]));
    return this.#hasSkippedBodies ? [HEADERS_ONLY_NOTICE, "", ...lines] : lines;
  }

  getPods(): Promise<string[]> {
    const end = this.#state === "stopped" ? this.#bytesRead : this.#totalBytes;
    const onRead = (bytesRead: number) => this.#state !== "closed" && bytesRead < end;
    if (this.#phase === "reading") return Promise.resolve([STILL_READING]);
    return this.#podsReport ??= readPodsReport(
      this.#source,
      this.#index.isMetadataLog,
      this.#options,
      onRead,
    ).then((lines) => [...lines, ...this.#explainStop()]);
  }

  #explainStop(): string[] {
    if (this.#state === "stopped") return [STOPPED];
    return this.#error === undefined ? [] : ["Only a part of the file was read."];
  }

  /** Returns what the summary or a filtered list cannot show. */
  #explainUnread(): string[] {
    if (this.#phase === "reading" || this.#emptyReasons.length > 0) return [];
    return [...this.#explainStop(), ...this.#unread.explain(this.#traffic.statistics)];
  }

  get #tabs(): Tab[] {
    // Log segments and pasted frames have no times, and rarely anything to diagnose.
    const diagnosis = this.#timing !== undefined ||
      this.#findings.some(({ severity }) => severity !== "info");
    // At most one of the readings of some bytes is real, so they are not counted.
    const summary = !this.#isIdentified;
    const isShown = { diagnosis, events: true, summary, pods: this.#hasPods };
    return TABS.filter((tab) => isShown[tab]);
  }

  /** A binary file is known to be a message only once it is identified, or an error suggests it. */
  get #canBeNamed(): boolean {
    return this.#isPastedBytes || this.#isIdentified || Boolean(this.#error?.includes(AS_LABEL));
  }

  get #phase(): Progress["phase"] {
    if (this.#filter?.state === "running") return "filtering";
    if (this.#state === "stopping") return "reading";
    return this.#state === "closed" ? "stopped" : this.#state;
  }

  get #timing(): Timing | undefined {
    const start = this.#index.startTime;
    const end = this.#traffic.statistics?.end;
    return start && end && {
      startMs: start.seconds * 1_000 + start.nanoseconds / 1e6,
      seconds: Math.max(elapsedMs(start, end) / 1_000, MIN_PERIOD_SECONDS),
    };
  }

  #getRow(id: number): number {
    const row = this.#index.findRow(id);
    if (row < 0) throw new Error(`Event ${id} is not in this file.`);
    return row;
  }

  #createReader(): EventReader {
    return new EventReader(this.#file?.toBlob() ?? this.#source, this.#index, this.#options);
  }

  async #addKeyLog(file: Blob): Promise<void> {
    const keyLog = this.#options.keyLog ?? new KeyLog();
    for await (const chunk of readChunks(file, () => this.#state === "reading")) keyLog.push(chunk);
    keyLog.push("\n");
    this.#options = { ...this.#options, keyLog };
  }

  /** Returns whether the capture contains keys after the packets that need them. */
  #hasLateKeys(): boolean {
    return [...this.#index.storedEvents.values()]
      .some((event) => event.kind === "warning" && event.code === "tls-late-keys");
  }

  async #buildIndex(fileName: string): Promise<void> {
    const isText = typeof this.#source === "string";
    const file = typeof this.#source === "string" ? undefined : new BlobBuilder(this.#source);
    this.#file = file;
    this.#totalBytes = getSourceSize(this.#source);
    const keepRaw = isText ? "always" : "on-error";
    const store = file && { storePlaintext: (bytes: Uint8Array) => file.append(bytes) };
    const events = decodeSource(
      this.#source,
      { ...this.#options, ...store, keepRaw },
      this.#onRead,
    );
    this.#traffic = Traffic.of(events);
    this.#index = new EventIndex(isText, new Topics(this.#traffic.topicIds));
    this.#list.setIndex(this.#index);
    this.#summary = new Summary(events);
    this.#unread = new Unread();
    events.observe((event) => this.#unread.add(event));
    this.#diagnosis = new Diagnosis(events, { input: [fileName] });
    this.#lags = new LagHistory(this.#traffic);
    let recordCount = 0;
    for await (const event of events) {
      if (event.kind === "record" && ++recordCount > MAX_RECORD_ROWS) {
        this.#error ??= `Only the first ${formatCount(MAX_RECORD_ROWS, "record")} are listed. ` +
          "Select a later batch to see its records.";
        continue;
      }
      this.#index.startTime ??= events.statistics.start;
      this.#index.add(event);
      this.#isIdentified ||= isIdentified(event);
      this.#hasPods ||= !this.#isIdentified && hasPod(event);
      if (this.#index.length % EVENTS_PER_PROGRESS_CHECK === 0) this.#reportIfDue();
    }
  }

  readonly #onRead: ReadListener = (bytesRead) => {
    this.#bytesRead = bytesRead;
    this.#reportIfDue();
    return this.#state === "reading";
  };

  #startFiltering(expression: string): void {
    this.#cancelFilter();
    this.#filter = undefined;
    if (expression.trim() === "") return;
    // While the source is being read, nothing matches. `read` applies the filter at the end.
    const matches = this.#phase === "reading" ? [] : filterIndex(this.#index, expression);
    // Any word of a search may be the name of a topic.
    const hint = parseSearch(expression)
      ? explainUnnamedTopics(this.#index.topics.listUnnamed(), expression)
      : [];
    this.#filter = {
      state: matches ? "done" : "running",
      bytesRead: 0,
      matches: matches ?? [],
      hint,
    };
    if (!matches) void this.#filterSource(expression, this.#filter);
  }

  /** Evaluates a filter by decoding the source again, which yields the same events in order. */
  async #filterSource(expression: string, run: FilterRun): Promise<void> {
    const onRead = (bytesRead: number) => {
      run.bytesRead = bytesRead;
      if (run.state === "running") this.#reportIfDue();
      return run.state === "running";
    };
    try {
      const start = this.#index.startTime;
      const filter = parseFilter(expression, { statistics: start && { start } });
      const records = chooseFilterDepth(expression);
      const options = { ...this.#options, keepRaw: "on-error", records } as const;
      const hints = new FilterHints(expression);
      let row = 0;
      for await (const event of decodeSource(this.#source, options, onRead)) {
        if (run.state !== "running" || row >= this.#index.length) break;
        if (event.id !== this.#index.columns.id.get(row)) continue; // A record that is not listed.
        const named = event.kind === "message" ? this.#index.topics.addNamesTo(event) : event;
        hints.add(named);
        if (filter(named)) {
          run.matches.push(row);
          this.#list.addMatch(row);
        }
        row++;
      }
      run.hint = hints.explain();
    } catch (error) {
      if (!(error instanceof Stopped)) this.#error = describeError(error);
    }
    if (run.state !== "running") return;
    run.state = "done";
    this.#report();
  }

  #cancelFilter(): void {
    if (this.#filter?.state === "running") this.#filter.state = "cancelled";
  }

  /** Limits the rate of progress messages, but reports the first rows without delay. */
  #reportIfDue(): void {
    const isDue = performance.now() - this.#lastReportTime >= PROGRESS_INTERVAL_MS;
    if (isDue || this.#reportedEvents === 0 && this.#index.length > 0) this.#report();
  }

  #report(): void {
    const phase = this.#phase;
    const { showRecords, redact } = this.#options;
    this.#lastReportTime = performance.now();
    this.#reportedEvents = this.#index.length;
    this.#onProgress({
      phase,
      bytesRead: phase === "filtering" ? this.#filter!.bytesRead : this.#bytesRead,
      totalBytes: this.#totalBytes,
      eventCount: this.#index.length,
      timing: this.#timing,
      isLog: this.#index.isLog,
      tabs: this.#tabs,
      canBeNamed: this.#canBeNamed,
      rowCount: this.#list.length,
      initialEvent: this.#index.readings.values().next().value?.id,
      generation: this.#list.generation,
      error: this.#error,
      emptyNotice: [
        ...this.#emptyReasons,
        ...this.#filter?.state === "cancelled"
          ? [FILTER_STOPPED]
          : phase === "done"
          ? this.#list.explainEmpty(
            this.#filter?.matches,
            this.#hasSkippedBodies,
            showRecords || !redact,
          )
          : [],
        ...this.#filter?.hint ?? [],
        ...this.#list.explainRoutineErrors(),
        ...this.#list.isFiltered ? this.#explainUnread() : [],
      ],
    });
  }
}
