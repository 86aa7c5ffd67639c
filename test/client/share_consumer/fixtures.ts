import type { ShareConsumer, ShareConsumerOptions } from "kafka-wire";
import type { Limits } from "../../../codec/client/consumer/shared/memory_budget.ts";
import { type Deployment, Reader } from "../../support/kit.ts";

export const LOCK_MS = 30_000;

/** Sets configs of the group `g`, which starts at the start of each partition. */
export async function configure(site: Deployment, configs: Record<string, string> = {}) {
  const admin = await site.connectAdmin();
  await admin.alterConfigs({ group: "g" }, { "share.auto.offset.reset": "earliest", ...configs });
  return admin;
}

/** Connects a share consumer, and returns its `Reader`. */
export async function connect(
  site: Deployment,
  options: Partial<ShareConsumerOptions> = {},
  limits: Partial<Limits> = {},
): Promise<Reader<ShareConsumer>> {
  return new Reader(site, await site.connectShareConsumer(options, limits));
}

/** Returns the deliveries that a new member receives within five seconds. */
export async function readRest(site: Deployment): Promise<string[]> {
  const worker = await connect(site);
  worker.read();
  await site.sleep(5_000);
  await worker.consumer.close();
  return worker.deliveries();
}
