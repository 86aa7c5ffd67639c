// Prints live traffic as `kafka-wire decode` prints a capture.

import { EventFormatter, parseFilter } from "../../analysis/mod.ts";
import {
  type CaptureEvent,
  type CaptureTime,
  KafkaTracker,
  openBatches,
} from "../../capture/mod.ts";
import { registry } from "../../protocol/catalog/mod.ts";
import type { Arguments } from "./arguments.ts";
import { LOG_OPTIONS, parseDetails, parseTimeFormat } from "./command.ts";
import { chooseRecordDepth, formatMatches } from "./commands/decode.ts";
import { decompressors } from "./input.ts";
import type { CliIo } from "./io.ts";
import { getTextOptions, type Output } from "./output.ts";

/** A decoder for live connections, and the output that `LOG_OPTIONS` select for its events. */
export class TrafficLog {
  readonly tracker: KafkaTracker;
  readonly #print: ((events: readonly CaptureEvent[]) => Promise<void>) | undefined;
  #printed: Promise<void> = Promise.resolve();

  /**
   * @param sharedOptions The options that have a use without `--log`.
   * @throws {CliError} If an argument is invalid.
   */
  constructor(args: Arguments, io: CliIo, output: Output, sharedOptions: readonly string[] = []) {
    for (const { name } of LOG_OPTIONS) {
      if (!sharedOptions.includes(name)) args.requireCombination(name, "log");
    }
    const options = {
      decompressors,
      redact: !args.has("no-redact"),
      showRecords: args.has("show-records"),
      records: chooseRecordDepth(args),
      keepRaw: args.has("write") ? "always" : "on-error",
    } as const;
    const { statistics } = this.tracker = new KafkaTracker(registry, options);
    const matchesFilter = parseFilter(args.get("filter") ?? "", { statistics });
    const formatter = new EventFormatter({
      ...getTextOptions(io),
      details: parseDetails(args),
      time: parseTimeFormat(args),
      statistics,
    });
    const format = formatMatches((event) => formatter.format(event));
    this.#print = !args.has("log") ? undefined : async (events) => {
      for (let event of events) {
        if (event.kind === "message") event = await openBatches(event, registry, options);
        await output.print(format(event, matchesFilter(event)));
      }
    };
  }

  /** Prints the events that the tracker has returned, after all earlier ones. */
  print(events: readonly CaptureEvent[]): Promise<void> {
    const print = this.#print;
    if (print && events.length > 0) this.#printed = this.#printed.then(() => print(events));
    return this.#printed;
  }
}

/** Returns the current time as a packet's timestamp. */
export function now(): CaptureTime {
  const ms = performance.timeOrigin + performance.now();
  return { seconds: Math.floor(ms / 1000), nanoseconds: Math.floor(ms % 1000 * 1e6) };
}
