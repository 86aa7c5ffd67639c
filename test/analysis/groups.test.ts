import { describe, expect, it } from "vitest";
import { formatSummary } from "../../codec/analysis/summary/format_summary.ts";
import type { GroupSummary } from "../../codec/analysis/groups/types.ts";
import { encodeSubscription } from "../../codec/protocol/consumer/consumer_protocol.ts";
import { ApiKey, ErrorCode } from "kafka-wire/messages";
import { describeGroupHistory } from "../../codec/analysis/groups/format_groups.ts";
import { Traffic } from "../../codec/analysis/traffic/traffic.ts";
import { request, response } from "./events.ts";
import { summarizeFixture } from "./summarize.ts";

/** Returns one line for each change or generation, with the members of a generation. */
function listHistory(group: GroupSummary | undefined): string[] {
  return describeGroupHistory(group!).map(({ text, members }) =>
    [text, ...members.map((member) => member.join(" "))].join("; ")
  );
}

/** Plays the requests of one group. A member's client ID is its member ID without digits. */
class Player {
  readonly traffic = Traffic.of();
  readonly history = this.traffic.groups;
  #id = 0;

  exchange(apiKey: number, member: string, requestBody: object, responseBody: object = {}): void {
    const header = { ...request({}).header, clientId: member.replace(/\d/g, "") };
    const common = { groupId: "g", memberId: member, groupInstanceId: null, protocolType: null };
    const pairedWith = ++this.#id;
    this.traffic.add(request({ ...common, ...requestBody }, { apiKey, header, id: pairedWith }));
    const body = { errorCode: 0, memberId: member, ...responseBody };
    this.traffic.add(response(body, { apiKey, header, id: ++this.#id, pairedWith }));
  }

  /** Joins a classic group as its leader, whose response lists the `members`. */
  join(member: string, generationId: number, members: string[], fields: object = {}): void {
    const protocols = [{ name: "range", metadata: encodeSubscription({ topics: ["a"] }, 0) }];
    this.exchange(
      ApiKey.JoinGroup,
      member,
      { protocolType: "consumer", protocols, ...fields },
      { generationId, leader: member, members: members.map((memberId) => ({ memberId })) },
    );
  }

  /** Sends a KIP-848 heartbeat, whose response assigns `partitions` of topic `a`. */
  heartbeat(member: string, memberEpoch: number, newEpoch: number, partitions?: number[]): void {
    const assignment = partitions && { topicPartitions: [{ topicId: "a", partitions }] };
    const responseBody = { memberEpoch: newEpoch, assignment };
    this.exchange(ApiKey.ConsumerGroupHeartbeat, member, { memberEpoch }, responseBody);
  }

  get changes(): string[] {
    return listHistory(this.history.read()[0]).filter((line) => !/^(Generation|Epoch)/.test(line));
  }
}

describe("The group history of a recording", () => {
  it("shows each generation of a rebalance storm, and who caused it", async () => {
    const summary = await summarizeFixture("incidents/rebalance-storm.pcap.gz");
    const [group] = summary.groups;
    expect(group!.generations.map(({ generation }) => generation))
      .toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expect(listHistory(group).slice(3, 7)).toEqual([
      "billing-3 joined",
      "Generation 2 (range); billing-1 payments[0-1]; billing-2 payments[2-3]; billing-3 payments[4-5]",
      "billing-3 left",
      "Generation 3 (range); billing-1 payments[0-2]; billing-2 payments[3-5]",
    ]);
    expect(formatSummary(summary).filter((line) => line.endsWith("billing-3 left")))
      .toEqual(["11.496", "21.456", "30.599", "39.719"].map((s) => expect.stringContaining(s)));
  });
  it("shows the reasons that the Java client sends", async () => {
    const { groups } = await summarizeFixture("broker-4.4/group-classic.pcap");
    expect(listHistory(groups[0]).at(-1)).toBe("member-2 left: the consumer is being closed");
  });
  it("shows the epochs of a KIP-848 group with topic names", async () => {
    const { groups } = await summarizeFixture("broker-4.4/client-librdkafka.pcap");
    expect(groups[0]).toMatchObject({ groupId: "cart-rd-group", type: "consumer" });
    expect(listHistory(groups[0])).toEqual([
      "rdkafka-consumer joined",
      "Epoch 2; rdkafka-consumer cart-rd[0-1]",
      "rdkafka-consumer left",
    ]);
  });
  it("shows share groups", async () => {
    const { groups } = await summarizeFixture("broker-4.4/share-group.pcap");
    expect(groups[0]!.type).toBe("share");
    expect(listHistory(groups[0])).toContain("Epoch 3; share-member orders-none-0");
  });
});

describe("GroupHistory of a classic group", () => {
  it("does not report existing members as new when the capture starts during a rebalance", () => {
    const player = new Player();
    player.join("a", 7, ["a", "b"]);
    expect(player.changes).toEqual([]);
  });
  it("finds members on other hosts that join and time out", () => {
    const player = new Player();
    player.join("a", 1, ["a", "b"]);
    const rebalancing = { errorCode: ErrorCode.REBALANCE_IN_PROGRESS };
    player.exchange(ApiKey.Heartbeat, "a", { generationId: 1 }, rebalancing);
    player.join("a", 2, ["a", "c"]);
    expect(player.changes).toEqual(["c joined", "b was removed: missing from generation 2"]);
  });
  it("reports a member that starts a rebalance by changing its subscription", () => {
    const player = new Player();
    player.join("a", 1, ["a"]);
    player.join("a", 2, ["a"], {
      protocols: [{ name: "range", metadata: encodeSubscription({ topics: ["b"] }, 0) }],
    });
    expect(player.changes).toEqual(["a rejoined: changed its subscription"]);
  });
  it("reports no reason for a rejoin whose subscription cannot be decoded", () => {
    const player = new Player();
    player.join("a", 1, ["a"]);
    player.join("a", 2, ["a"], { protocols: [{ name: "range", metadata: Uint8Array.of(0) }] });
    expect(player.changes).toEqual(["a rejoined"]);
  });
  it("reports a removal once, however many requests are rejected", () => {
    const player = new Player();
    player.join("a", 1, ["a"]);
    const unknown = { errorCode: ErrorCode.UNKNOWN_MEMBER_ID };
    player.exchange(ApiKey.Heartbeat, "a", { generationId: 1 }, unknown);
    player.exchange(ApiKey.SyncGroup, "a", { generationId: 1, assignments: [] }, unknown);
    expect(player.changes).toEqual([expect.stringMatching(/^a was removed: UNKNOWN_MEMBER_ID/)]);
  });
  it("follows a static member that restarts and is then removed by an administrator", () => {
    const player = new Player();
    player.join("a1", 1, ["a1"], { memberId: "", groupInstanceId: "host" });
    player.join("a2", 1, [], { memberId: "", groupInstanceId: "host" });
    const members = [{ memberId: "", groupInstanceId: "host", reason: "by an admin\n" }];
    player.exchange(ApiKey.LeaveGroup, "admin", { members });
    expect(player.changes).toEqual([
      "host joined",
      "host was removed: replaced by a member with the same instance ID",
      "host joined",
      "host was removed: by an admin\\u000a",
    ]);
  });
  it("drops a waiting SyncGroup whose many empty assignments would fill the memory", () => {
    const player = new Player();
    const assignments = new Array(250_000).fill({ memberId: "", assignment: new Uint8Array(0) });
    player.exchange(ApiKey.SyncGroup, "a", { generationId: 1, assignments });
    expect(player.traffic.isIncomplete).toBe(true);
  });
  it("keeps the latest 1,000 generations and reports that it is incomplete", () => {
    const player = new Player();
    for (let generation = 1; generation <= 1_005; generation++) player.join("a", generation, ["a"]);
    const { generations } = player.history.read()[0]!;
    expect([generations[0]!.generation, generations.length]).toEqual([6, 1_000]);
    expect(player.traffic.isIncomplete).toBe(true);
  });
});

describe("GroupHistory of a KIP-848 group", () => {
  it("keeps an epoch's assignment while partitions are handed over in steps", () => {
    const player = new Player();
    player.heartbeat("a1", 0, 1, [0, 1, 2]);
    player.heartbeat("a2", 0, 2, []);
    player.heartbeat("a1", 1, 1, [0, 2]);
    player.heartbeat("a1", 1, 2);
    player.heartbeat("a2", 2, 2, [1]);
    expect(listHistory(player.history.read()[0])).toEqual([
      "a (…a1) joined",
      "Epoch 1; a (…a1) a[0-2]",
      "a (…a2) joined",
      "Epoch 2; a (…a1) a[0,2]; a (…a2) a-1",
    ]);
  });
  it("does not report a removal if a member is refused when it joins", () => {
    const player = new Player();
    const refused = { errorCode: ErrorCode.UNKNOWN_MEMBER_ID };
    player.exchange(ApiKey.ConsumerGroupHeartbeat, "a", { memberEpoch: 0 }, refused);
    player.heartbeat("a", 0, 1);
    expect(player.changes).toEqual(["a joined"]);
  });
  it("reports a fenced member and its return", () => {
    const player = new Player();
    player.heartbeat("a", 3, 3);
    const fenced = { errorCode: ErrorCode.FENCED_MEMBER_EPOCH };
    player.exchange(ApiKey.ConsumerGroupHeartbeat, "a", { memberEpoch: 3 }, fenced);
    player.heartbeat("a", 0, 5);
    player.heartbeat("a", -2, -2);
    expect(player.changes).toEqual([
      "a was removed: FENCED_MEMBER_EPOCH: its epoch was out of date",
      "a joined",
      "a left: static member, keeps its partitions",
    ]);
  });
});

describe("A member whose MEMBER_ID_REQUIRED response is captured after its next request", () => {
  it("has joined once", () => {
    const player = new Player();
    const apiKey = ApiKey.JoinGroup;
    const join = { groupId: "g", groupInstanceId: null, protocolType: "consumer", protocols: [] };
    const joined = { memberId: "m", generationId: 1, leader: "other", members: [] };
    for (
      const event of [
        request({ ...join, memberId: "" }, { apiKey, id: 1 }),
        request({ ...join, memberId: "m" }, { apiKey, id: 2 }),
        response(
          { ...joined, errorCode: ErrorCode.MEMBER_ID_REQUIRED },
          { apiKey, id: 3, pairedWith: 1 },
        ),
        response({ ...joined, errorCode: 0 }, { apiKey, id: 4, pairedWith: 2 }),
      ]
    ) player.traffic.add(event);
    expect(player.changes).toEqual(["etl joined"]);
  });
});
