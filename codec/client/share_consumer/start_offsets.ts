// In a partition without a start offset, a share group begins wherever the log ends at its first
// fetch, unless its config says otherwise. No option of a consumer can change that, so it warns.

import { formatList } from "../../protocol/format_list.ts";
import { describeConfigs } from "../admin/configs.ts";
import { fetchShareOffsets, toRoute } from "../admin/groups.ts";
import type { Caller } from "../admin/operation.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import { toClientError } from "../errors/causes.ts";
import type { ShareMembership } from "./membership.ts";
import type { ShareContext } from "./options.ts";

const RESET_CONFIG = "share.auto.offset.reset";
export const RESET_ADVICE: string = `To read them, stop the consumers, set the group's config ` +
  `${RESET_CONFIG} to earliest, and reset its offsets. To skip them, set that config to latest.`;

/** Returns whether nobody has chosen where a share group starts. */
export async function hasDefaultReset(caller: Caller, groupId: string): Promise<boolean> {
  return (await describeConfigs(caller, { group: groupId }))[RESET_CONFIG]?.isDefault ?? false;
}

/** Warns once if the group skips records that nobody has chosen to skip. A failure is ignored. */
export async function warnOfSkippedRecords(
  context: ShareContext,
  membership: ShareMembership,
): Promise<void> {
  const { groupId, requestTimeoutMs } = context.settings;
  const caller: Caller = {
    remainingMs: requestTimeoutMs,
    call: (api, request) => context.client.callInBackground(api, request, toRoute(groupId)),
  };
  /** The partitions that have a start offset, or whose offset cannot be read. */
  let started = new Set<string>();
  // The key has the topic's ID, because a topic that is created again has no start offsets.
  const toKey = (it: TopicPartition) =>
    `${context.cluster.view.topicIdOf(it.topic)} ${it.partition}`;
  const listOthers = () => membership.listAssigned().filter((it) => !started.has(toKey(it)));
  // Ask before the first assignment too. Once a handler has finished a record, its partition has a
  // start offset, and nothing shows that earlier records were skipped.
  let partitions: TopicPartition[] = [];
  for (;;) {
    const groups = await fetchShareOffsets(caller, [groupId]).catch(toClientError);
    const offsets = groups instanceof Map ? groups.get(groupId) : undefined;
    if (Array.isArray(offsets)) {
      started = new Set(offsets.map(toKey));
      partitions = listOthers();
      if (partitions.length > 0) break;
    } else if (listOthers().length > 0) return;
    await context.tasks.waitUntil(() => listOthers().length > 0);
  }
  if (await hasDefaultReset(caller, groupId).catch(toClientError) !== true) return;
  const message = `Share group ${JSON.stringify(groupId)} has no start offset in ` +
    `${formatList(partitions.map(formatPartition))}, so it skips the records that were sent ` +
    `before its first fetch. ${RESET_ADVICE}`;
  context.emit({ type: "noStartOffset", level: "warn", message, partitions });
}
