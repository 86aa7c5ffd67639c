// Compares the building blocks with what Kafka's classes computed. See README.md.

import { describe, expect, it } from "vitest";
import type { GroupMember } from "kafka-wire/client-parts";
import { toKafkaUuid } from "kafka-wire/messages";
import { assignRange, assignRoundRobin } from "../../../codec/client/consumer/group/assignors.ts";
import { toStandardUuid, toUuidBytes } from "../../../codec/protocol/uuids.ts";
import * as enums from "../../../codec/protocol/enums.ts";
import { fromHex } from "../../support/hex.ts";
import { readRepoFile } from "../../support/read_file.ts";

interface Vectors {
  constants: Record<string, Record<string, number>>;
  uuids: Record<string, string>;
  groups: {
    counts: Record<string, number>;
    members: GroupMember[];
    range: Record<string, string[]>;
    roundrobin: Record<string, string[]>;
  }[];
}

const file = new Blob([await readRepoFile("test/client/java_vectors/kafka-4.4.json.gz")]);
const vectors = await new Response(file.stream().pipeThrough(new DecompressionStream("gzip")))
  .json() as Vectors;

describe("compared with Kafka 4.4.0,", () => {
  for (
    const [name, assign] of [["range", assignRange], ["roundrobin", assignRoundRobin]] as const
  ) {
    it(`the ${name} assignor computes the same assignments for 300 groups`, () => {
      expect(vectors.groups).toHaveLength(300);
      for (const group of vectors.groups) {
        const assignments = assign(group.members, (topic) => group.counts[topic] ?? 0);
        const actual = assignments.map(({ memberId, assignedPartitions }) => [
          memberId,
          assignedPartitions
            .flatMap(({ topic, partitions }) => partitions.map((index) => `${topic}-${index}`))
            .sort(),
        ]);
        expect(actual).toEqual(group.members.map(({ memberId: id }) => [id, group[name][id]]));
      }
    });
  }

  it("the constants have the same names and numbers", () => {
    const json = JSON.stringify({ ...enums }, (_, it) => typeof it === "bigint" ? Number(it) : it);
    expect(JSON.parse(json)).toEqual(vectors.constants);
  });

  it("a UUID converts from each of its forms to the same text and bytes", () => {
    expect(Object.keys(vectors.uuids)).toHaveLength(20);
    for (const [standard, kafka] of Object.entries(vectors.uuids)) {
      const bytes = fromHex(standard.replaceAll("-", ""));
      for (const uuid of [standard, standard.toUpperCase(), kafka, bytes]) {
        expect([toStandardUuid(uuid), toKafkaUuid(uuid), toUuidBytes(uuid)])
          .toEqual([standard, kafka, bytes]);
      }
    }
  });
});
