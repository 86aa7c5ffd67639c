// Watches the Fetch requests of one process as the brokers receive them.

import type { FetchRequest } from "../../../codec/protocol/messages/fetch.ts";
import type { SeenRequest } from "../../support/network.ts";
import type { World } from "./world.ts";

/** How many more requests than new offsets a broker may get in a second. Retries explain a few. */
const MAX_REPETITIONS = 30;

/** Returns a listener for a network's requests, which reports a client that fetches in a loop. */
export function watchFetches(
  world: World,
  client: string,
  onFetch: (partition: number, offset: number) => void,
): (request: SeenRequest) => void {
  const seconds = new Map<
    string,
    { startMs: number; offsets: Map<number, bigint>; repetitions: number }
  >();
  return ({ apiName, body, atMs, socket: { listener: { address } } }) => {
    if (apiName !== "Fetch") return;
    const { sessionEpoch, topics, forgottenTopicsData } = body as FetchRequest;
    if (sessionEpoch > 0) world.seen.add(topics.length > 0 ? "fetch:incremental" : "fetch:idle");
    if (forgottenTopicsData.length > 0) world.seen.add("fetch:forgotten");

    let second = seconds.get(address);
    if (!second || atMs >= second.startMs + 1_000) {
      seconds.set(address, second = { startMs: atMs, offsets: new Map(), repetitions: 0 });
    }
    for (const { partition, fetchOffset } of topics.flatMap(({ partitions }) => partitions)) {
      if (second.offsets.get(partition) !== fetchOffset) second.repetitions--;
      second.offsets.set(partition, fetchOffset);
      onFetch(partition, Number(fetchOffset));
    }
    if (++second.repetitions <= MAX_REPETITIONS) return;
    world.reportProblem(`${client} fetches from ${address} in a hot loop`);
    // Otherwise the run would take very long.
    for (const process of world.processes) if (process.name === client) process.crash();
  };
}
