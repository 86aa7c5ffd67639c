import { expect, it } from "vitest";
import { decodeAssignment } from "kafka-wire/client-parts";
import { JoinGroup } from "kafka-wire/messages/join-group";
import { SyncGroup } from "kafka-wire/messages/sync-group";
import { fromHex } from "../../support/hex.ts";
import { createSite } from "./fixtures.ts";

it("a group's leader gives a member with kafka-go's subscription its share", async () => {
  const site = createSite({ topics: [{ name: "orders", partitions: 4 }] });
  const groupId = "g";
  await site.connectConsumer({
    groupId,
    groupProtocol: "classic",
    partitionAssignmentStrategy: ["range"],
  });
  await site.clock.advance(5_000);

  // It is labelled version 1, but ends after the topics and the user data, as version 0 does.
  const metadata = fromHex("0001 00000001 00066f7264657273 ffffffff");
  const other = await site.connectCluster();
  const { memberId, generationId } = await site.clock.run(
    other.call(
      JoinGroup,
      {
        groupId,
        memberId: "",
        sessionTimeoutMs: 30_000,
        rebalanceTimeoutMs: 30_000,
        protocolType: "consumer",
        protocols: [{ name: "range", metadata }],
      },
      { version: 2 },
    ),
  );
  const { assignment } = await site.clock.run(
    other.call(SyncGroup, { groupId, memberId, generationId }, { version: 0 }),
  );
  expect(decodeAssignment(assignment).assignedPartitions[0]?.partitions).toHaveLength(2);
});
