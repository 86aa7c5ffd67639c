// The coordinator of a share group or a KIP-848 group assigns topics by ID, and a member has to find
// that ID in the metadata. Other implementations of Kafka, and gateways, can get this wrong.

import { quoteName } from "../analysis/text/strings.ts";
import { type Group, toRoute } from "../client/admin/groups.ts";
import { fetchMetadata } from "../client/admin/metadata.ts";
import { ApiKey } from "../protocol/catalog/constants.ts";
import { ConsumerGroupDescribe } from "../protocol/messages/consumer-group-describe.ts";
import { ShareGroupDescribe } from "../protocol/messages/share-group-describe.ts";
import type { Session } from "./session.ts";

const FIRST_ID_VERSION = 10;

export async function checkAssignedIds(session: Session, { groupId, type }: Group): Promise<void> {
  if (session.bootstrap.versions[ApiKey.Metadata]!.max < FIRST_ID_VERSION) {
    return session.skip("The assigned topic IDs", "unsupported", "they need Metadata version 10");
  }
  const { groups } = type === "share"
    ? await session.call(ShareGroupDescribe, { groupIds: [groupId] }, toRoute(groupId))
    : await session.call(ConsumerGroupDescribe, { groupIds: [groupId] }, toRoute(groupId));
  const assigned = groups[0]?.members.flatMap(({ assignment }) => assignment.topicPartitions) ?? [];
  const ids = new Map(assigned.map(({ topicName, topicId }) => [topicName, topicId]));
  const { topics } = await fetchMetadata(session, [...ids.keys()]);
  for (const { name, topicId, errorCode } of topics) {
    if (errorCode || topicId === ids.get(name!)) continue;
    session.report({
      kind: "unknown-topic",
      severity: "warning",
      title: `The members of group ${quoteName(groupId)} cannot find topic ${quoteName(name!)}`,
      detail: `It is assigned by the ID ${ids.get(name!)}, but the metadata has the ID ${topicId}.`,
      advice: "Unless the topic was just created again, use a group of the classic protocol.",
    });
  }
}
