import {
  type Admin,
  type ClientEvent,
  connectAdmin,
  connectConsumer,
  connectProducer,
  connectShareConsumer,
  type Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
  type Producer,
  type ProducerOptions,
  type ProducerRecord,
  type ShareConsumer,
} from "kafka-wire";
import type { ClientProperties } from "../../codec/client/properties/read.ts";

const CLOSE_TIMEOUT_MS = 10_000;

type Client = Admin | Pick<Consumer, "close">;

/** What the steps of a run share. */
export interface Site {
  readonly options: ClientProperties;
  readonly topic: string;
  /** The partitions that records are written to. */
  partitions: readonly number[];
  /** What the run may have created, and so has to delete. */
  readonly created: { readonly topics: Set<string>; readonly groups: Set<string> };
}

/** The clients of one step. Its name is also their group ID and their transactional ID. */
export class Session {
  readonly site: Site;
  readonly name: string;
  readonly #closing = new AbortController();
  readonly #clients: Client[] = [];
  readonly #problems: ClientEvent[] = [];

  constructor(site: Site, name: string) {
    this.site = site;
    this.name = name;
  }

  /** What best explains why the step is stuck. */
  get problem(): string | undefined {
    const findLast = (test: (event: ClientEvent) => boolean) => this.#problems.filter(test).at(-1);
    const event = findLast(({ type }) => type === "requestsDropped") ??
      findLast(({ level }) => level === "warn" || level === "error") ?? this.#problems.at(-1);
    return event?.message;
  }

  get #options() {
    const onEvent = (event: ClientEvent) => {
      const isProblem = event.level === "warn" || event.level === "error" ||
        event.type === "retrying" || event.type === "disconnected" && event.level === "info";
      if (isProblem) this.#problems.push(event);
    };
    return { ...this.site.options, signal: this.#closing.signal, onEvent };
  }

  connectAdmin(): Promise<Admin> {
    return this.#add(connectAdmin(this.#options));
  }

  connectProducer(options: Partial<ProducerOptions> = {}): Promise<Producer> {
    return this.#add(
      connectProducer({ ...this.#options, allowAutoCreateTopics: false, ...options }),
    );
  }

  connectTransactionalProducer(): Promise<Producer> {
    return this.connectProducer({ transactionalId: this.name, enableIdempotence: true });
  }

  /** Unless its group has offsets, it reads only what is written from now on. */
  connectConsumer(options: Partial<ConsumerOptions> = {}): Promise<Consumer> {
    const topics = [this.site.topic];
    return this.#add(
      connectConsumer({ ...this.#options, topics, autoOffsetReset: "latest", ...options }),
    );
  }

  connectMember(options: Partial<ConsumerOptions> = {}): Promise<Consumer> {
    return this.connectConsumer({ ...options, groupId: this.claimGroup() });
  }

  connectShareConsumer(): Promise<ShareConsumer> {
    const options = { ...this.#options, groupId: this.claimGroup(), topics: [this.site.topic] };
    return this.#add(connectShareConsumer(options));
  }

  /** Returns the step's group ID, and has the group deleted at the end of the run. */
  claimGroup(): string {
    this.site.created.groups.add(this.name);
    return this.name;
  }

  /** Returns a record whose value is `LABEL-PARTITION`. */
  createRecord(label: string, partition: number): ProducerRecord & { readonly value: string } {
    const value = `${label}-${partition}`;
    return { topic: this.site.topic, partition, key: this.name, value, headers: { label } };
  }

  /** Returns one such record for each partition. */
  createRecords(label: string): ReturnType<Session["createRecord"]>[] {
    return this.site.partitions.map((partition) => this.createRecord(label, partition));
  }

  /** Other records are never looked at, so that their contents cannot appear in the output. */
  isOwn({ key }: ConsumerRecord): boolean {
    return key !== null && new TextDecoder().decode(key) === this.name;
  }

  /** Closes the clients, so that members leave their groups and open transactions abort. */
  async close(): Promise<void> {
    const closing = this.#clients.map((client) =>
      "listTopics" in client ? client.close() : client.close({ timeoutMs: CLOSE_TIMEOUT_MS })
    );
    this.#closing.abort();
    await Promise.allSettled(closing);
  }

  async #add<Kind extends Client>(connecting: Promise<Kind>): Promise<Kind> {
    const client = await connecting;
    this.#clients.push(client);
    return client;
  }
}
