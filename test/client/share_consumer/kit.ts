import type { ClientEvent, ConsumerRecord, ShareConsumerOptions } from "kafka-wire";
import type { Limits } from "../../../codec/client/consumer/shared/memory_budget.ts";
import type { Scenario } from "../consumer/harness.ts";

export const LOCK_MS = 30_000;

/** Sets configs of the group `g`, which starts at the start of each partition. */
export async function configure(site: Scenario, configs: Record<string, string> = {}) {
  const admin = await site.connectAdmin();
  await admin.alterConfigs({ group: "g" }, { "share.auto.offset.reset": "earliest", ...configs });
  return admin;
}

/** Connects a share consumer. `read` runs `forEach`, and records each delivery. */
export async function connect(
  site: Scenario,
  options: ShareConsumerOptions = {},
  limits: Partial<Limits> = {},
) {
  const consumer = await site.connectShareConsumer(options, limits);
  const network = site.networks.get(consumer)!;
  const records: ConsumerRecord[] = [];
  return {
    consumer,
    network,
    records,
    read(handler?: (record: ConsumerRecord) => unknown, concurrency = 1): Promise<void> {
      const reading = consumer.forEach((record) => (records.push(record), handler?.(record)), {
        concurrency,
      });
      reading.catch(() => {});
      return reading;
    },
    /** Returns `offset#deliveryCount` for each delivery. */
    deliveries: () => records.map(({ offset, deliveryCount }) => `${offset}#${deliveryCount}`),
    events<Type extends ClientEvent["type"]>(type: Type) {
      return site.events.get(consumer)!.filter((it) =>
        it.type === type
      ) as (ClientEvent & { type: Type })[];
    },
    // deno-lint-ignore no-explicit-any
    requests: (api: string): any[] =>
      network.sockets.flatMap(({ requests }) => requests).filter(({ apiName }) => apiName === api)
        .sort((a, b) => a.atMs - b.atMs).map(({ body }) => body),
  };
}

/** Returns the deliveries that a new member receives within five seconds. */
export async function readRest(site: Scenario): Promise<string[]> {
  const worker = await connect(site);
  worker.read();
  await site.sleep(5_000);
  await worker.consumer.close();
  return worker.deliveries();
}
