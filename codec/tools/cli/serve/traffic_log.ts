import { EventFormatter, type EventFormatterOptions } from "../../../analysis/mod.ts";
import {
  type CaptureEvent,
  type CaptureTime,
  type Direction,
  KafkaTracker,
} from "../../../capture/mod.ts";
import { registry } from "../../../protocol/catalog/mod.ts";
import type { AcceptedSocket } from "../../../platform/tcp_server.ts";

/** Formats the traffic of live connections as `kafka-wire decode` formats a capture. */
export class TrafficLog {
  readonly #tracker: KafkaTracker;
  readonly #formatter: EventFormatter;
  readonly #print: (lines: readonly string[]) => void;
  #connectionCount = 0;

  constructor(
    print: (lines: readonly string[]) => void,
    { redact, ...textOptions }: EventFormatterOptions & { readonly redact: boolean },
  ) {
    this.#tracker = new KafkaTracker(registry, { redact });
    this.#formatter = new EventFormatter(textOptions);
    this.#print = print;
  }

  /** Logs that a socket opens and closes, and returns the function that logs its bytes. */
  follow(socket: AcceptedSocket): (direction: Direction, bytes: Uint8Array) => void {
    const id = ++this.#connectionCount;
    this.#log(this.#tracker.open(id, now(), {
      client: { address: socket.remoteAddress ?? "?", port: socket.remotePort ?? 0 },
      server: { address: socket.localAddress ?? "?", port: socket.localPort ?? 0 },
    }));
    socket.on("close", (hadError) => {
      this.#log(this.#tracker.close(id, now(), hadError ? "reset" : "fin"));
    });
    return (direction, bytes) => this.#log(this.#tracker.push(id, direction, now(), bytes));
  }

  #log(events: readonly CaptureEvent[]): void {
    this.#print(events.flatMap((event) => this.#formatter.format(event)));
  }
}

function now(): CaptureTime {
  const ms = performance.timeOrigin + performance.now();
  return { seconds: Math.floor(ms / 1000), nanoseconds: Math.floor(ms % 1000 * 1e6) };
}
