import { describe, expect, it } from "vitest";
import { allMessageVersions, getMessageVersion, type MessageVersion } from "../../support/plan.ts";
import { Progress } from "../../support/progress.ts";
import type { Message } from "../../support/same.ts";
import { createMinimalMessage } from "../../support/values.ts";
import { getCodec } from "../../support/vectors.ts";
import {
  arraySites,
  bodyOf,
  type Filling,
  fillingsOf,
  isDecoded,
  nameOfFilling,
  sizedTo,
  withTags,
  worstFirst,
} from "./amplification.ts";
import { type Cost, costsText, Decoder } from "./heap.ts";

const HEAP = 9 * 1_048_576;
const LINEAR = 2.5; // 2, with room for garbage collection
const MIB = 1_048_576;

const sites = arraySites(allMessageVersions());
const worst = worstFirst(sites.flatMap((site) => fillingsOf(site, HEAP)));
const sample = [...worst.slice(0, 30), ...worst.slice(30).filter((_, i) => i % 36 === 0)];

describe("reliability R-15: retained heap", () => {
  it("has a sample of the sites, with the worst of them", () => {
    expect(sites.length).toBe(1623);
    expect(sample.length).toBeGreaterThan(50);
  });
  for (let i = 0; i < sample.length; i += 40) {
    it(`is at most 64 KiB and 32 times the input and near what is charged, sites ${i} to ${i + 39}`, async () => {
      expect(await tooCostly(`R-15 sites ${i}`, sample.slice(i, i + 40))).toEqual([]);
    });
  }
  it("is at most 64 KiB and 32 times the input for unknown tagged fields", async () => {
    const bodies = [0, 1, 2, 100].flatMap(taggedBodies);
    const costs = await costsOf(bodies);
    console.log(`R-15 tagged fields: ${costsText(costs)}`);
    expect(costs.filter(({ excess }) => excess > 0)).toEqual([]);
  });
  it("is about what is charged, for messages as brokers send them", async () => {
    const costs = await costsOf(
      typical().map(([name, version, message]) => {
        const place = getMessageVersion(getCodec(name), version);
        return { name: place.name, place, body: place.codec.encode(message, version) };
      }),
    );
    console.log(`R-15 typical messages: ${costsText(costs)}`);
    expect(costs.filter(({ charged }) => charged < 0.8 || charged > 2)).toEqual([]);
  });
});

interface Named {
  readonly name: string;
  readonly place: MessageVersion;
  readonly body: Uint8Array;
}

async function costsOf(bodies: readonly Named[]): Promise<Cost[]> {
  const decoder = await Decoder.start(1024);
  const costs: Cost[] = [];
  for (const { name, place, body } of bodies) {
    costs.push(await decoder.costOfBody(name, place, body));
  }
  await decoder.stop();
  return costs;
}

async function tooCostly(what: string, fillings: readonly Filling[]): Promise<Cost[]> {
  const progress = new Progress(what);
  const decoder = await Decoder.start(1024);
  const costs: Cost[] = [];
  for (const filling of fillings) {
    costs.push(await decoder.costOf(filling, 1));
    progress.at(costs.length);
  }
  await decoder.stop();
  progress.end(costsText(costs));
  return costs.filter(({ excess, charged }) => excess > 0 || charged < 0.4 || charged > 4);
}

/** With the tagged fields of one struct, and with as many as a whole message may have. */
function taggedBodies(size: number): Named[] {
  const header = getMessageVersion(getCodec("RequestHeader"), 2);
  const metadata = getMessageVersion(getCodec("MetadataResponse"), 13);
  const broker = createMinimalMessage(metadata.plan.body[1]!.struct!);
  const brokers = {
    ...createMinimalMessage(metadata.plan),
    brokers: [broker, broker, broker, broker],
  };
  return [
    tagged(header, createMinimalMessage(header.plan), 1, size),
    tagged(metadata, brokers, 4, size),
  ];
}

function tagged(place: MessageVersion, message: Message, sections: number, size: number): Named {
  const body = withTags(place, place.codec.encode(message, place.version), sections, size);
  return { name: `${place.name}, tags of ${size} bytes`, place, body };
}

/** Messages of an ordinary cluster. */
function typical(): [name: string, version: number, message: Message][] {
  const numbers = (n: number) => Array.from({ length: n }, (_, i) => i);
  const name = (kind: string, i: number) => `${kind}-of-the-cluster-${i}`;
  const partitions = numbers(12).map((partitionIndex) => ({
    errorCode: 0,
    partitionIndex,
    leaderId: 1,
    replicaNodes: [1, 2, 3],
    isrNodes: [1, 2, 3],
  }));
  const topics = numbers(50).map((i) => ({ errorCode: 0, name: name("topic", i), partitions }));
  const brokers = numbers(9).map((nodeId) => ({
    nodeId,
    host: name("broker", nodeId),
    port: 9092,
  }));
  const configs = numbers(60).map((i) => ({
    name: name("setting", i),
    value: `${i * 1000}`,
    readOnly: false,
    isSensitive: false,
    synonyms: [{ name: name("synonym", i), value: `${i * 1000}`, source: 5 }],
  }));
  const results = [{
    errorCode: 0,
    errorMessage: null,
    resourceType: 2,
    resourceName: "a",
    configs,
  }];
  const versions = numbers(80).map((apiKey) => ({ apiKey, minVersion: 0, maxVersion: 9 }));
  const members = numbers(60).map((i) => ({
    memberId: name("member", i),
    groupInstanceId: null,
    metadata: new Uint8Array(30),
  }));
  const committed = numbers(200).map((partitionIndex) => ({
    partitionIndex,
    committedOffset: 123_456_789n,
    metadata: "",
    errorCode: 0,
  }));
  return [
    ["MetadataResponse", 12, { brokers, topics }],
    ["DescribeConfigsResponse", 4, { throttleTimeMs: 0, results }],
    ["ApiVersionsResponse", 3, { errorCode: 0, apiKeys: versions }],
    ["OffsetFetchResponse", 5, { topics: [{ name: "a", partitions: committed }] }],
    ["JoinGroupResponse", 7, {
      errorCode: 0,
      generationId: 3,
      protocolName: "range",
      leader: name("member", 0),
      memberId: name("member", 0),
      members,
    }],
  ];
}

const small = sample.filter((_, i) => i % 3 === 0);

describe("reliability R-15: a message of 1 MiB", () => {
  it("is answered in a worker with 96 MB of old space", async () => {
    const answers = await answersOf(small.map((filling) => sizedTo(filling, MIB)));
    const values = answers.filter((answer) => answer.endsWith(": a value"));
    console.log(`R-15 worker: ${answers.length} answers, ${values.length} values`);
    expect(answers.length).toBe(small.length);
    expect(answers.filter((answer) => !/: (a value|limit|limit-memory)$/.test(answer))).toEqual([]);
  });
  it("takes double the time of its half", () => {
    const ratios = longLists().map(timeRatio);
    expect(ratios.length).toBeGreaterThan(5);
    console.log(`R-15 t(2n)/t(n): ${ratios.map((ratio) => ratio.toFixed(2)).join(" ")}`);
    expect(ratios.filter((ratio) => ratio > LINEAR)).toEqual([]);
  });
});

/** What a worker with a small heap says to these messages, one after the other. */
async function answersOf(fillings: readonly Filling[]): Promise<string[]> {
  const decoder = await Decoder.start(96);
  const answers: string[] = [];
  for (const filling of fillings) {
    const answer = await decoder.ask(filling.site.place, bodyOf(filling), 0);
    answers.push(`${nameOfFilling(filling)}: ${answer === 0 ? "a value" : answer}`);
  }
  await decoder.stop();
  return answers;
}

/** Of each type that lists hold, the worst in one long list that is not refused. */
function longLists(): Filling[] {
  const typeOf = ({ site }: Filling) => site.path.at(-1)!.type;
  const long = worst.filter(({ outer }) => outer === 1);
  return Array.from(new Set(long.map(typeOf))).flatMap((type) => {
    const decoded = (f: Filling) => typeOf(f) === type && isDecoded(f.site.place, bodyOf(f));
    return long.find(decoded) ?? [];
  });
}

/** Time for 1 MiB by time for half of it; measured again where it is too much, since machines are not quiet. */
function timeRatio(filling: Filling): number {
  const large = bodyOf(sizedTo(filling, MIB));
  const size = large.length > 0.9 * MIB ? MIB : 0.8 * MIB; // elements of one byte are limited
  const [half, whole] = [size / 2, size].map((bytes) => bodyOf(sizedTo(filling, bytes)));
  let least = Infinity;
  for (let i = 0; i < 8 && least > LINEAR; i++) {
    least = Math.min(least, timeOf(filling, whole!, 5) / timeOf(filling, half!, 10));
  }
  return least;
}

/** Time of one decode, the mean of several: collections come now and then, and belong to all of them. */
function timeOf({ site: { place } }: Filling, body: Uint8Array, times: number): number {
  const start = performance.now();
  for (let i = 0; i < times; i++) place.codec.decode(body, place.version);
  return (performance.now() - start) / times;
}
