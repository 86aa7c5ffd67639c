// Lists what a capture was sufficient to check. An all-clear is only as good as this list.

import { formatCount } from "../../capture/format.ts";
import { formatName } from "../text/strings.ts";
import { type Evidence, Names } from "./evidence.ts";
import type { Observations } from "./rule.ts";
import { MIN_STALL_SECONDS } from "./rules/stuck_consumer.ts";
import type { ExaminedTraffic } from "./types.ts";
import { formatConsumer } from "./wording.ts";

/** Something to check, and the reason why that was impossible, if it was. */
type Check = readonly [subject: string, obstacle: string | false];

export function listCoverage(
  { cluster, groups, offsets, traffic }: Observations,
  /** The Kafka responses, and those among them that are the first on a new connection. */
  { responses, handshakes }: { readonly responses: Evidence; readonly handshakes: number },
): Pick<ExaminedTraffic, "checked" | "unchecked"> {
  const count = (number: number, noun: string) =>
    number > 0 ? formatCount(number, noun) : `${noun}s`;
  const readers = [...offsets.listLogs()].flatMap(({ consumers }) => [...consumers.values()])
    .filter(({ position }) => position !== undefined);
  const consumers = new Set(readers.map(formatConsumer)).size;
  const unlinked = new Names(
    readers.flatMap(({ group, clientId }) => group === undefined ? formatName(clientId!) : []),
  );
  const groupCount = groups.read().length;
  const partitions = cluster.listPartitions().length;
  const seen = [...traffic.servers.values()].filter(({ hasKafka }) => hasKafka)
    .map((server) => cluster.findNodeId(server));
  const unseen = new Names(cluster.listOnline().filter((id) => !seen.includes(id)).map(String));

  const isEmpty = responses.count === 0 && "no responses";
  const isShort = responses.duration < MIN_STALL_SECONDS &&
    `the responses span under ${MIN_STALL_SECONDS} s`;
  const lacksOffsets = cluster.isAmbiguous
    ? "the capture has several clusters"
    : consumers === 0 && "no consumer's offsets were seen";
  const checks: Check[] = [
    ["connections", false],
    ["logins", isEmpty || handshakes === 0 && "every connection began before the capture"],
    ["error codes and quotas", isEmpty],
    ...lacksOffsets
      ? [["the progress of consumers", lacksOffsets] as const]
      : [[`the offsets of ${count(consumers, "consumer")}`, false] as const],
    [
      lacksOffsets
        ? "latency and waste"
        : "stalls, growing lag, open transactions, latency and waste",
      isEmpty || isShort,
    ],
    ...unlinked.isEmpty || lacksOffsets || isShort
      ? []
      : [[`whether ${unlinked.after("client")} stalled`, "no commit was seen"] as const],
    [`the rebalances of ${count(groupCount, "group")}`, groupCount === 0 && "no member was seen"],
    [
      `the leaders and replicas of ${count(partitions, "partition")}`,
      partitions === 0 && "no Metadata response lists any",
    ],
    ["the keys and values of records", "they are not read"],
    ...unseen.isEmpty || seen.includes(undefined)
      ? []
      : [[unseen.after("broker"), "no traffic was captured"] as const],
  ];
  return {
    checked: checks.filter(([, obstacle]) => !obstacle).map(([subject]) => subject),
    unchecked: checks.flatMap(([subject, obstacle]) => obstacle ? `${subject} (${obstacle})` : []),
  };
}
