import type { TcpConnectionEvent } from "../../capture/event.ts";
import type { Connection } from "../traffic/evidence.ts";
import { increment, sortByCount } from "./counting.ts";
import type { CaptureSummary } from "./types.ts";

/** Counts connections by protocol. */
export class ConnectionStatistics {
  readonly #otherProtocols = new Map<string, number>();
  readonly #counts = { total: 0, kafka: 0, refused: 0, unanswered: 0 };
  readonly #seen = new WeakSet<Connection>();
  readonly #withKafka = new WeakSet<Connection>();

  /** Counts a change in the state of a connection, before `Traffic` has applied it. */
  update(event: TcpConnectionEvent, connection: Connection | undefined): void {
    const { state, tls, protocol = "unknown" } = event;
    const protocols = this.#otherProtocols;
    if (connection) this.#count(connection, this.#seen, "total");
    else if (state !== "closed" && state !== "reset") this.#counts.total++;
    if (state === "refused" || state === "unanswered") this.#counts[state]++;
    else if (state === "tls") {
      // A second event for the same connection means that its keys arrived late.
      const change = Number(!tls?.decrypted) - Number(connection?.tls?.decrypted === false);
      increment(protocols, "tls", change);
    } else if (state === "not-kafka") increment(protocols, protocol);
  }

  /** Counts the connection as one with Kafka traffic. */
  markAsKafka(connection: Connection): void {
    if (this.#withKafka.has(connection)) return;
    this.#count(connection, this.#seen, "total");
    this.#count(connection, this.#withKafka, "kafka");
  }

  /** `captured` is the decoder's total, which includes connections without events. */
  read(captured: number): CaptureSummary["connections"] {
    const notKafka = sortByCount(this.#otherProtocols).filter(([, count]) => count > 0)
      .map(([protocol, connections]) => ({ protocol, connections }));
    return { ...this.#counts, total: Math.max(captured, this.#counts.total), notKafka };
  }

  #count(connection: Connection, counted: WeakSet<Connection>, count: "total" | "kafka"): void {
    if (!counted.has(connection)) this.#counts[count]++;
    counted.add(connection);
  }
}
