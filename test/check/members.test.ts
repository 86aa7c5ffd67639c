import { describe, expect, it } from "vitest";
import { describeClients } from "../../codec/check/members.ts";
import type { Member } from "../../codec/client/admin/groups.ts";
import { range } from "../support/lists.ts";

const describeAll = (members: string[][]) =>
  describeClients(members.map(([clientId, host]) => ({ clientId, host }) as Member));

describe("describeClients", () => {
  it("names a stranger first among 99 members with generated client IDs", () => {
    const pods = range(99).map((i) => [`billing-d7f9-${"xyz"[i % 3]}${i}`, `10.0.0.${i}`]);
    expect(describeAll([...pods, ["rdkafka", "192.168.1.7"]])).toBe(
      ' Client IDs and hosts: "rdkafka" at 192.168.1.7; "billing-d7f9-x0", "billing-d7f9-x12", ' +
        '"billing-d7f9-x15" and 96 more at 10.0.0.0, 10.0.0.1, 10.0.0.10 and 96 more (99 members).',
    );
  });

  it("names the rarest host first if a stranger has the same client ID", () => {
    const members = range(40).map((i) => ["rdkafka", `10.0.0.${i % 4}`]);
    expect(describeAll([...members, ["rdkafka", "192.168.1.7"]]))
      .toContain('"rdkafka" at 192.168.1.7, 10.0.0.0, 10.0.0.1 and 2 more (41 members)');
  });

  it("stays short if no client IDs are similar", () => {
    expect(describeAll(["", ..."abcde"].map((clientId) => [clientId, "h"])))
      .toBe(' Client IDs and hosts: "" at h; "a" at h; "b" at h; and 3 other members.');
  });
});
