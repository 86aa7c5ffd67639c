// Selects the broker that a request is sent to. Kafka's schemas do not specify this, so the lists
// here follow the Java clients.

import { formatFirst } from "../../../analysis/text/strings.ts";
import type { ClusterView, Route } from "../../../client/mod.ts";
import { aTopicName } from "../../../client/cluster/validate_input.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { ConfigResourceType } from "../../../protocol/enums.ts";
import type { Struct } from "../../../protocol/json/fields.ts";
import { ZERO_UUID } from "../../../protocol/wire/mod.ts";
import { CliError, ExitStatus } from "../errors.ts";

const LEADER_APIS: readonly number[] = [
  ApiKey.Produce,
  ApiKey.Fetch,
  ApiKey.ListOffsets,
  ApiKey.DeleteRecords,
  ApiKey.OffsetForLeaderEpoch,
  ApiKey.DescribeProducers,
  ApiKey.WriteTxnMarkers,
  ApiKey.ShareFetch,
  ApiKey.ShareAcknowledge,
];

const CONTROLLER_APIS: readonly number[] = [
  ApiKey.CreateTopics,
  ApiKey.DeleteTopics,
  ApiKey.CreatePartitions,
  ApiKey.ElectLeaders,
  ApiKey.AlterPartitionReassignments,
  ApiKey.ListPartitionReassignments,
  ApiKey.AlterUserScramCredentials,
  ApiKey.UpdateFeatures,
];

const SHARE_COORDINATOR_APIS: readonly number[] = [
  ApiKey.InitializeShareGroupState,
  ApiKey.ReadShareGroupState,
  ApiKey.ReadShareGroupStateSummary,
  ApiKey.WriteShareGroupState,
  ApiKey.DeleteShareGroupState,
];

/** The config resources whose names are node IDs. */
const BROKER_RESOURCE_TYPES: readonly unknown[] = [
  ConfigResourceType.BROKER,
  ConfigResourceType.BROKER_LOGGER,
];
const MAX_LISTED_LEADERS = 3;

interface Partition {
  readonly topic: string | undefined;
  readonly topicId: string | undefined;
  readonly partition: number;
}

/** Returns the topics whose metadata `selectRoute` needs, or `null` if some have only an ID. */
export function listRoutedTopics(api: { key: number }, message: object): string[] | null {
  if (!LEADER_APIS.includes(api.key)) return [];
  const names = listPartitions(message).map(({ topic }) => topic);
  return names.includes(undefined) ? null : [...new Set(names as string[])].filter(aTopicName.test);
}

/**
 * Returns the route that a request implies, or else `"bootstrap"`, because that address is known to
 * be reachable. A request about several groups or transactions goes to the first one's coordinator.
 *
 * @throws {CliError} If the partitions of the request have different leaders.
 */
export function selectRoute({ key }: { key: number }, message: object, view: ClusterView): Route {
  if (LEADER_APIS.includes(key)) return selectLeader(message, view);
  if (CONTROLLER_APIS.includes(key)) return "controller";
  const request = message as Struct;
  const group = findId(request, "groupId", ["groupIds", "groups", "groupsNames"]);
  if (SHARE_COORDINATOR_APIS.includes(key)) {
    const [first] = listPartitions(message);
    const shareKey = first && `${group}:${first.topicId}:${first.partition}`;
    return shareKey ? { coordinator: "share", key: shareKey } : "bootstrap";
  }
  const transaction = findId(request, "transactionalId", [
    "transactionalIds",
    "transactions",
    "v3AndBelowTransactionalId",
  ]);
  if (transaction && key !== ApiKey.TxnOffsetCommit) {
    return { coordinator: "transaction", key: transaction };
  }
  if (group) return { coordinator: "group", key: group };
  const broker = (request["resources"] as Struct[] | undefined)?.find((resource) =>
    BROKER_RESOURCE_TYPES.includes(resource["resourceType"]) &&
    /^\d{1,9}$/.test(`${resource["resourceName"]}`)
  );
  return broker ? { node: Number(broker["resourceName"]) } : "bootstrap";
}

function selectLeader(message: object, view: ClusterView): Route {
  const routes = new Map<number, { leader: string; partition: number }>();
  for (const { topic, topicId = "", partition } of listPartitions(message)) {
    const leader = topic ?? view.topicNameOf(topicId) ?? "";
    const found = view.partitionsOf(leader).find((other) => other.partition === partition);
    if (found && found.leaderId >= 0) routes.set(found.leaderId, { leader, partition });
  }
  // Without a leader, any broker can respond with the error code that explains why.
  if (routes.size <= 1) return [...routes.values()][0] ?? "bootstrap";
  const leaders = [...routes].map(([id, { leader, partition }]) =>
    `node ${id} leads ${leader}-${partition}`
  );
  throw new CliError(
    `The partitions have different leaders: ${formatFirst(leaders, MAX_LISTED_LEADERS)}. ` +
      "Send one request for each leader, or choose a broker with --node.",
    ExitStatus.USAGE,
  );
}

/** Returns the ID in the field `name`, or else the first one in any of the `others`. */
function findId(request: Struct, name: string, others: readonly string[]): string | undefined {
  const [first] = [name, ...others].flatMap((field) => request[field] || []);
  return (typeof first === "object" ? (first as Struct)[name] : first) as string | undefined;
}

function listPartitions(message: object): Partition[] {
  const request = message as Record<string, Struct[] | undefined>;
  const topics = request["topics"] ?? request["topicData"] ??
    request["markers"]?.flatMap((marker) => marker["topics"] as Struct[]) ?? [];
  return topics.flatMap((entry) => {
    const topic = (entry["name"] || entry["topic"] || undefined) as string | undefined;
    const topicId = entry["topicId"] === ZERO_UUID ? undefined : entry["topicId"] as string;
    const items = entry["partitions"] ?? entry["partitionData"] ?? entry["partitionIndexes"];
    return (items as (number | Struct)[]).map((item) => {
      const partition = typeof item === "number"
        ? item
        : (item["partition"] ?? item["partitionIndex"] ?? item["index"]) as number;
      return { topic, topicId, partition };
    });
  });
}
