// Unusual requests that commit and delete offsets.

import { OffsetDelete } from "../../../codec/protocol/messages/offset-delete.ts";
import { fromHex } from "../../support/hex.ts";
import { ClassicGroup } from "./helpers/classic_group.ts";
import { Topic } from "./helpers/topic.ts";
import type { Scenarios } from "./side.ts";

export const offsetScenarios: Scenarios = {
  async "commits and deletes offsets for a repeated topic"(side) {
    const topic = await Topic.create(side, 2);
    const commit = (indexes: number[]) =>
      topic.commitOffset(1n, { topics: indexes.flatMap((i) => topic.toOffsets(1n, i)) });
    const remove = (indexes: number[]) =>
      side.call(OffsetDelete, {
        groupId: side.name("group"),
        topics: indexes.map((i) => ({ name: topic.name, partitions: [{ partitionIndex: i }] })),
      });
    for (const send of [commit, remove]) {
      await send([0, 1]);
      await side.fails<unknown>("UNKNOWN_TOPIC_OR_PARTITION", send([0, 9, 1]));
    }
  },

  async "rejects offsets that do not fit in one batch"(side) {
    const topic = await Topic.create(side, 66);
    const groupId = side.name("g".repeat(15_980));
    const commit = (length: number) => {
      const topics = Array.from({ length }, (_, i) => topic.toOffsets(1n, i)).flat();
      return topic.commitOffset(1n, { groupId, topics });
    };
    await commit(65);
    await side.fails("UNKNOWN_SERVER_ERROR", commit(66));
  },

  async "deletes offsets while a subscription is incomplete or malformed"(side) {
    const topic = await Topic.create(side);
    const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }];
    for (const hex of ["000100000000ffffffff", "0001ff"]) {
      const group = new ClassicGroup(side, topic, hex);
      await group.join({ protocols: [{ name: "range", metadata: fromHex(hex) }] }, 3);
      const response = side.call(OffsetDelete, { groupId: group.groupId, topics });
      await (hex === "0001ff" ? side.fails("GROUP_SUBSCRIBED_TO_TOPIC", response) : response);
    }
  },
};
