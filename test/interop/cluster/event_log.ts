import type { ClientEvent, ClusterClient } from "kafka-wire";

/** Records a client's events. */
export class EventLog {
  /** Resolves when the client has closed. */
  readonly closed: Promise<void>;
  readonly #events: ClientEvent[] = [];

  constructor(client: ClusterClient) {
    this.closed = this.#record(client);
  }

  /** Returns the events of one type. */
  filter<T extends ClientEvent["type"]>(type: T) {
    return this.#events.filter((event): event is Extract<ClientEvent, { type: T }> =>
      event.type === type
    );
  }

  async #record(client: ClusterClient): Promise<void> {
    for await (const event of client.events()) this.#events.push(event);
  }
}
