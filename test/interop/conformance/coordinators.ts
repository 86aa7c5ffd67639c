// Scenarios for group coordinators, on three brokers.

import { DeleteGroups } from "../../../codec/protocol/messages/delete-groups.ts";
import { DescribeGroups } from "../../../codec/protocol/messages/describe-groups.ts";
import { Heartbeat } from "../../../codec/protocol/messages/heartbeat.ts";
import { listVersions, type Scenarios } from "./side.ts";

export const coordinatorScenarios: Scenarios = {
  async "rejects group requests to another broker in every version"(side) {
    const groupId = side.name("group");
    const { nodeId } = await side.coordinator(groupId);
    const client = await side.broker(nodeId % 3 + 1).connect();
    for (
      const [api, request] of [
        [Heartbeat, { groupId, memberId: "m", generationId: 1 }],
        [DescribeGroups, { groups: [groupId] }],
        [DeleteGroups, { groupsNames: [groupId] }],
      ] as const
    ) {
      for (const version of listVersions(api)) {
        await side.fails("NOT_COORDINATOR", side.call(api as never, request, version, client));
      }
    }
  },
};
