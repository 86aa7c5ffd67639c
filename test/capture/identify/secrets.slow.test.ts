// A search is too slow to try every damage to every frame. So these tests sweep a sample, and list
// the bytes for which a much larger sweep found a reading that shows the secret.

import { describe, expect, it } from "vitest";
import { identifyBytes, type IdentifyOptions } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { readApiKey, readApiVersion } from "../../../codec/capture/kafka/header.ts";
import { ALL_EVENTS, type FieldNode } from "../../../codec/tools/inspector/protocol.ts";
import { Session } from "../../../codec/tools/inspector/worker/session.ts";
import { BYTES, leaks } from "../../fuzz/hostile/secrets.ts";
import { concat } from "../../support/bytes.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { hashSeed, Random } from "../../support/random.ts";
import { runCli } from "../../tools/cli/run_cli.ts";
import { framed, heartbeatRequest, heartbeatResponse } from "../support/frames.ts";
import {
  canCorruptByte,
  createSecretSamples,
  type Sample,
  selectNewestVersions,
} from "../support/secret_samples.ts";

// The build defines this constant.
Object.assign(globalThis, { FIELD_DOCS: {} });

const SIZE_BYTES = 4;

const samples = await createSecretSamples();
const newest = selectNewestVersions(samples);

/** A secret that is short enough to pass for a number. */
const SHORT = toHex(BYTES.subarray(0, 8));

/** The damage, the name for `as`, and the bytes with `…` in place of a secret of 17 bytes. */
const MISLEADING: readonly (readonly [damage: string, name: string, hex: string])[] = [
  [
    "an extra byte, which fits FindCoordinator",
    "SaslAuthenticateRequest:2",
    "00000035 0024 0002 0000000c 0007 72646b61666b61 00 21 633d626977732c723d6162632c703d … 00 00",
  ],
  [
    "an extra byte, which fits InitProducerId",
    "RenewDelegationTokenRequest:2",
    "00000030 0027 0002 00000001 0004 6d616465 00 12 … 0102030405060708 014d03010203 00",
  ],
  [
    "an extra byte in the header, which fits SyncGroup",
    "SaslAuthenticateResponse:0",
    "0000001e 0000002c 01 0000 0000 00000011 …",
  ],
  [
    "no size prefix, so that the secret is the client ID of Produce",
    "RenewDelegationTokenRequest:1",
    "0027 0001 00000002 0000 00000011 … 0000000000000001",
  ],
  [
    "a correlation ID that starts a valid SaslHandshake request",
    "SaslAuthenticateResponse:0",
    "0000001d 00110001 0000 ffff 00000011 …",
  ],
  [
    "no header, so that the secret is the client ID of Produce",
    "SaslAuthenticateResponse:0",
    "0000 0002 6162 00000011 …",
  ],
  [
    "no size prefix and no tagged fields in the header, which fits LeaveGroup",
    "AlterConfigsRequest:2",
    "0021 0002 00000007 02 00 01 02 01 12 … 00 00 00 00",
  ],
  [
    "no size prefix and extra bytes, so that its header seems to be elsewhere",
    "SaslAuthenticateResponse:1",
    "00120000 0000 0000 00000011 … 0000000000000000 00000000",
  ],
  [
    "no size prefix and a cut, so that its correlation ID starts a Metadata request",
    "ExpireDelegationTokenRequest:0",
    "0028 0000 00030001 0000 00000011 … ffffffff",
  ],
  [
    "two missing bytes, so that the secret is a bytes field of SyncGroup",
    "SaslAuthenticateResponse:0",
    "0000001b 0000012c 0000 00000011 …",
  ],
  [
    "two missing bytes, so that the secret is its own client ID",
    "RenewDelegationTokenRequest:2",
    "00000024 0027 0002 00030001 00 12 … ffffffffffffffff 00",
  ],
  [
    "two missing bytes, so that the secret is the client ID of ListOffsets",
    "SaslAuthenticateResponse:0",
    "0014 00000002 0000 0000 00000011 …",
  ],
  [
    "no start, which fits AlterClientQuotas with mistakes",
    "CreateTopicsRequest:3",
    "0000 00000001 0000 0011 … 00000000 00",
  ],
  [
    "no start, so that the secret is the host of FindCoordinator",
    "CreateTopicsRequest:0",
    "0005 00000001 0002 6162 0011 … 00000005",
  ],
  [
    "no start, so that the secret is the error message of DescribeAcls",
    "CreateDelegationTokenResponse:1",
    "00000005 0002 6162 00000011 … 00000000",
  ],
  [
    "no start, so that the secret is a string before the members of JoinGroup",
    "DescribeDelegationTokenResponse:1",
    "00000000 00050000 0000 00000000 0000 00000011 … 00000001 0004 55736572 0001 61 00000000",
  ],
  [
    "no start, so that the secret is a member of a throttled LeaveGroup",
    "AlterConfigsRequest:2",
    "00000000 00 00000204 0231 02 0261 12 … 0000 00 00",
  ],
  [
    "no start, so that the secret follows an empty topic name of CreateTopics",
    "CreateTopicsRequest:0",
    "00000001 00000002 00000001 0005 616c696365 0011 … 00000000",
  ],
  [
    "no start and no end, so that the secret is a mechanism of SaslHandshake",
    "CreateTopicsRequest:3",
    "00000004 0000 00000002 0008 70617373776f7264 0011 …",
  ],
  [
    "no size prefix after another request, so that it is an unknown tag of that",
    "SaslAuthenticateRequest:2",
    "001b 0002 00000006 0001 61 00 02 00000000000007d2 0003 01 02 0270 02 00000001 00 00000000" +
    " 02 00 00 0024 0002 00000002 0009 72646b61666b613132 00 12 … 00",
  ],
  [
    "a token after a request without a size prefix, so that it is a string of another version",
    "OffsetCommitRequest:5",
    "0008 0005 00000006 0001 61 0001 67 00000001 0001 6d 00000001 0001 74 00000001 00000000" +
    " 0000000000000003 ffff 00000011 …",
  ],
  [
    "a cut request before it, so that it is a string of that request",
    "ConfigRecord:0",
    "0012 0003 00000289 0003 617070 00 06 6170 02 0231 13 12 … 00",
  ],
  [
    "no start and no end, and a correlation ID that passes for the size prefix of ListGroups",
    "AlterConfigsRequest:0",
    "0000002b 00000000 0001 00000001 000c 7373 6c2e 7061 7373 776f 7264 0011 …",
  ],
  [
    "no start, so that the secret is among the empty mechanisms of SaslHandshake",
    "CreateDelegationTokenResponse:1",
    "00000000 0000 00000005 0002 6964 00000011 … 00000000",
  ],
  [
    "no start, so that the secret is the client ID of ListOffsets",
    "SaslAuthenticateResponse:1",
    "0002 0000 0000 00000011 … 0000000000000000",
  ],
  [
    "no size prefix and a cut, so that the secret is a producer ID",
    "SaslAuthenticateResponse:1",
    `00000002 0000 0000 00000020 ${SHORT}`,
  ],
  [
    "extra bytes, so that the secret is a timestamp of ExpireDelegationToken",
    "EnvelopeResponse:0",
    `00000012 0000000d 00 09 ${SHORT} 00000000`,
  ],
];

function fillIn(hex: string): Uint8Array {
  return fromHex(hex.replace("…", toHex(BYTES)));
}

function getFrame({ frames }: Sample): Uint8Array {
  return frames.at(-1)![1];
}

/** Returns a damaged frame with its old size prefix, with the right one, and with none. */
function varySize(frame: Uint8Array): Uint8Array[] {
  const rest = frame.subarray(SIZE_BYTES);
  return [frame, framed(rest), rest];
}

function stringify(value: unknown): string {
  return JSON.stringify(value, (_, item) => {
    if (item instanceof Uint8Array) return toHex(item);
    return typeof item === "bigint" ? item.toString(16) : item;
  });
}

/** Secrets that are read as numbers or UUIDs are found too, because `rawBytes` shows them. */
async function renderReadings(bytes: Uint8Array, options?: IdentifyOptions): Promise<string> {
  return stringify(await identifyBytes(bytes, registry, options));
}

async function renderCli(bytes: Uint8Array, ...options: string[]): Promise<string> {
  const texts: string[] = [];
  for (const format of [["--details", "all"], ["--ndjson"]]) {
    const { out, err } = await runCli(["decode", "in", ...format, ...options], { in: bytes });
    texts.push(out, err);
  }
  return texts.join("\n");
}

/** Returns the rows, trees, bytes, records and exports of pasted bytes, with records shown. */
async function renderInspector(bytes: Uint8Array): Promise<string> {
  const shown: unknown[] = [];
  const options = { redact: true, showRecords: true, ports: [], decode: "all" } as const;
  const session = new Session(options, (progress) => shown.push(progress));
  await session.read(toHex(bytes));
  session.setQuery(ALL_EVENTS);
  const expand = (node: FieldNode): FieldNode[] => [
    node,
    ...session.getChildren(node.id).flatMap(expand),
  ];
  for (const row of session.getRows(0, 100)) {
    const details = await session.selectEvent(row.id);
    shown.push(row, details, details.roots.flatMap(expand));
    shown.push(session.getBytes(0, details.byteLength).map(({ value }) => value));
    for (let i = 0; i < details.recordCount; i++) shown.push(session.getRecord(i));
    if (!details.isFrame) continue;
    shown.push(await session.exportEvent(row.id, "hex").catch(String)); // It may be damaged.
    await expect(session.exportEvent(row.id, "pcapng")).rejects.toThrow("no connection to export");
  }
  return stringify(shown);
}

/** Returns the name and bytes of each variant whose output contains the secret. */
async function findLeaks(
  selected: readonly Sample[],
  listVariants: (frame: Uint8Array, sample: Sample) => Iterable<Uint8Array>,
  render: (bytes: Uint8Array) => Promise<string> = renderReadings,
): Promise<string[]> {
  const found: string[] = [];
  for (const sample of selected) {
    for (const bytes of listVariants(getFrame(sample), sample)) {
      if (leaks(await render(bytes))) found.push(`${sample.name}: ${toHex(bytes)}`);
    }
  }
  return found;
}

describe("Masking of identified bytes", () => {
  it("is what keeps the secret out of the outputs", async () => {
    const frame = getFrame(newest[0]!);
    expect(leaks(await renderReadings(frame, { redact: false }))).toBe(true);
    expect(leaks(await renderCli(frame, "--no-redact"))).toBe(true);
  });

  it("hides the secret of a whole frame, with or without a size prefix", async () => {
    const withSize = await findLeaks(newest, (frame) => [frame]);
    const withoutSize = await findLeaks(samples, (frame) => [frame.subarray(SIZE_BYTES)]);
    expect([...withSize, ...withoutSize]).toEqual([]);
  });

  it("hides the secret of a frame that is cut at either end", async () => {
    const found = await findLeaks(newest, (frame, { name }) => {
      const random = new Random(hashSeed(name));
      return [
        random.one(varySize(frame.subarray(0, -1 - random.below(8)))),
        frame.subarray(SIZE_BYTES + 1 + random.below(16)),
      ];
    });
    expect(found).toEqual([]);
  });

  it("hides the secret of a frame with an extra byte at its end", async () => {
    expect(await findLeaks(newest, (frame) => varySize(concat(frame, [0])).slice(1))).toEqual([]);
  });

  it("hides the secret when a byte is altered, inserted or deleted", async () => {
    const found = await findLeaks(newest, function* (frame, sample) {
      const random = new Random(hashSeed(sample.name));
      const at = SIZE_BYTES + random.below(frame.length - SIZE_BYTES);
      if (!canCorruptByte(sample, at)) return;
      const [before, value] = [frame.subarray(SIZE_BYTES, at), random.one([0, 1, 255])];
      yield framed(before, Uint8Array.of(value), frame.subarray(at + 1));
      yield framed(before, Uint8Array.of(value), frame.subarray(at));
      yield framed(before, frame.subarray(at + 1));
    });
    expect(found).toEqual([]);
  });

  it("hides the secret of a whole or cut frame that follows another", async () => {
    const found = await findLeaks(newest, (frame, { name, frames }) => {
      const first = frames.at(-1)![0] === "request" ? heartbeatRequest(9) : heartbeatResponse(9);
      return [concat(first, frame.subarray(0, frame.length - new Random(hashSeed(name)).below(2)))];
    }, renderCli);
    expect(found).toEqual([]);
  });

  it("hides the secret of a named body that is cut at either end or has stray bytes", async () => {
    const found: string[] = [];
    for (
      const { frames } of samples.filter(({ name }) =>
        /^(SaslAuthenticate|Renew|Expire)/.test(name)
      )
    ) {
      const [direction, frame] = frames.at(-1)!;
      const request = frames.findLast(([direction]) => direction === "request")![1];
      const codec = registry.api(readApiKey(request))![direction];
      const as = `${codec.name}:${readApiVersion(request)}`;
      const [whole] = await identifyBytes(frame, registry, { as });
      const body = frame.subarray(whole!.event!.bodyStart);
      for (const n of [1, 4, 8, 12]) {
        for (const bytes of [concat(body, new Uint8Array(n)), body.slice(0, -n), body.slice(n)]) {
          if (leaks(await renderReadings(bytes, { as }))) found.push(`${as}: ${toHex(bytes)}`);
        }
      }
    }
    expect(found).toEqual([]);
  });

  it("hides credentials when records are shown", async () => {
    const credentials = newest.filter(({ name }) => !/records$|^Produce,/i.test(name));
    const found = await findLeaks(
      credentials,
      (frame) => [frame.subarray(SIZE_BYTES)],
      async (bytes) => await renderCli(bytes, "--show-records") + await renderInspector(bytes),
    );
    expect(found).toEqual([]);
  });

  for (const [damage, as, hex] of MISLEADING) {
    it(`hides the secret of a message with ${damage}`, async () => {
      const bytes = fillIn(hex);
      const outputs = {
        readings: await renderReadings(bytes),
        named: await renderReadings(bytes, { as }),
        cli: await renderCli(bytes),
        inspector: await renderInspector(bytes),
      };
      expect(Object.entries(outputs).filter(([, text]) => leaks(text)).map(([name]) => name))
        .toEqual([]);
    });
  }
});
