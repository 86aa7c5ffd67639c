import type { ClusterClient, ClusterClientEvent } from "kafka-wire";

/** Records a client's events. */
export class EventLog {
  /** Resolves when the client has closed. */
  readonly closed: Promise<void>;
  readonly #events: ClusterClientEvent[] = [];

  constructor(client: ClusterClient) {
    this.closed = this.#record(client);
  }

  /** Returns the events of one type. */
  filter<T extends ClusterClientEvent["type"]>(type: T) {
    return this.#events.filter((event): event is Extract<ClusterClientEvent, { type: T }> =>
      event.type === type
    );
  }

  /** Returns the call ID of every `callCompleted` and `callFailed` event. */
  getSettledCallIds(): number[] {
    return [...this.filter("callCompleted"), ...this.filter("callFailed")].map(({ id }) => id);
  }

  async #record(client: ClusterClient): Promise<void> {
    for await (const event of client.events()) this.#events.push(event);
  }
}
