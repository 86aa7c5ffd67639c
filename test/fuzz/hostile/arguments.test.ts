// What plain JavaScript can pass where the types would not let it: nothing of it may become a message.

import { describe, expect, it } from "vitest";
import {
  FrameReader,
  requestHeaderVersion,
  responseHeaderVersion,
} from "../../../codec/protocol/frame/mod.ts";
import { formatJson } from "../../../codec/protocol/json/mod.ts";
import { findShape } from "../../../codec/protocol/catalog/shapes.ts";
import {
  decodeMetadataRequest,
  encodeMetadataRequest,
} from "../../../codec/protocol/messages/metadata.ts";
import { formatPath, type Path } from "../../../codec/protocol/wire/mod.ts";
import {
  allMessageVersions,
  type MessageVersion,
  type Plan,
  syntheticMessageVersions,
} from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { createFullMessage, createMinimalMessage } from "../../support/values.ts";
import { errorMessage } from "../../support/codec_errors.ts";

const SECRET = new TextEncoder().encode("\0alice\0hunter2");
const places = [...allMessageVersions(), ...syntheticMessageVersions()];

describe("reliability 4.5: a version that is no number", () => {
  const VERSIONS = [undefined, null, true, "", "9", [], [9], 9n, Symbol("9"), SECRET];

  it("is refused by decoders and encoders, and only its type is told", () => {
    for (const version of VERSIONS as never[]) {
      const complaint = `expected version 0 to 13, found version ${typeof version}`;
      expect(errorMessage(() => decodeMetadataRequest(new Uint8Array(4), version)))
        .toBe(`Cannot decode MetadataRequest at byte 0: ${complaint}`);
      expect(errorMessage(() => encodeMetadataRequest({ topics: [] }, version)))
        .toBe(`Cannot encode MetadataRequest: ${complaint}`);
    }
  });
  it("has no header", () => {
    for (const version of VERSIONS as never[]) {
      const error = new RangeError(
        `Cannot choose a header version: expected an integer as version, found ${typeof version}`,
      );
      expect(() => requestHeaderVersion(3, version)).toThrow(error);
      expect(() => responseHeaderVersion(3, version)).toThrow(error);
    }
    expect(() => requestHeaderVersion(3, 8.5)).toThrow(/as version, found 8\.5$/);
  });
});

describe("reliability 4.5: bytes in the place of another number", () => {
  it("are not told", () => {
    const calls = [
      () => requestHeaderVersion(SECRET as never, 0),
      () => new FrameReader({ maxSize: SECRET as never }),
    ];
    for (const call of calls) expect(call).toThrow(/^(Cannot|Invalid) .*, found (an )?object$/);
  });
});

describe("reliability 4.5: an object that is no struct", () => {
  const KINDS = { array: [], Promise: Promise.resolve({}), Map: new Map(), Uint8Array: SECRET };

  it("is not every object with a name of its own", () => {
    const named = { name: "a", [Symbol.toStringTag]: "Topic" };
    expect(errorMessage(() => encodeMetadataRequest({ topics: [named, { name: 5 as never }] }, 1)))
      .toBe("Cannot encode MetadataRequest.topics[1].name: expected string, found number");
  });
  for (const [kind, wrong] of Object.entries(KINDS)) {
    it(`is refused in the place of every struct of every message: ${kind}`, () => {
      const cases = places.flatMap((place) =>
        Array.from(
          replaced(place.plan, createFullMessage(place.plan), wrong),
          (one) => ({ place, ...one }),
        )
      );
      const unseen = cases.flatMap(({ place, path, message }) => {
        const { name } = place.codec;
        const expected = `Cannot encode ${formatPath([name, ...path])}: ` +
          `expected ${path.length > 0 ? "struct" : name}, found ${kind}`;
        const found = errorMessage(() => place.codec.encode(message, place.version));
        return found === expected ? [] : [`${place.name}: ${found}`];
      });
      expect(cases.length).toBeGreaterThan(2 * places.length);
      expect(unseen).toEqual([]);
    });
    it(`has no JSON: ${kind}`, () => {
      expect(errorMessage(() => formatJson(findShape("ApiVersionsRequest")!, wrong, 3)))
        .toBe(`Cannot encode ApiVersionsRequest: expected struct, found ${kind}`);
    });
  }
});

describe("protocol 2.8: unknown tagged fields in a version that is not flexible", () => {
  const complaints: readonly [unknown, string][] = [
    [[{ tag: 7, data: Uint8Array.of(1) }], "this version does not support tagged fields"],
    [null, "expected array, found null"],
    ["", "expected array, found string"],
  ];

  it("are refused by every message, also where no version is", () => {
    const classic = places.filter(({ plan }) => !plan.flexible);
    for (const place of classic) {
      expect(complaints.map(([tags]) => withTags(place, tags))).toEqual(
        complaints.map(([, text]) =>
          `Cannot encode ${place.codec.name}.unknownTaggedFields: ${text}`
        ),
      );
      expect(withTags(place, [])).toBe("no error");
    }
    expect(classic.some(({ codec }) => codec.flexibleFrom === null)).toBe(true);
  });
  it("keep a struct that the version lacks from passing for its default", () => {
    const { codec, plan } = places.find(({ name }) => name === "FetchRequest v4")!;
    for (const [unknownTaggedFields] of complaints) {
      const message = { ...createMinimalMessage(plan), replicaState: { unknownTaggedFields } };
      const complaint = /^Cannot encode FetchRequest\.replicaState: the field exists only in/;
      expect(errorMessage(() => codec.encode(message, 4))).toMatch(complaint);
      expect(errorMessage(() => formatJson(findShape(codec.name)!, message, 4))).toMatch(complaint);
    }
  });
});

function withTags({ codec, version, plan }: MessageVersion, unknownTaggedFields: unknown): string {
  return errorMessage(() =>
    codec.encode({ ...createMinimalMessage(plan), unknownTaggedFields }, version)
  );
}

/** Copies of a message, each with `wrong` in the place of one struct: itself, a field, the first of a list. */
function* replaced(
  plan: Plan,
  full: Message,
  wrong: object,
): Generator<{ path: Path; message: object }> {
  yield { path: [], message: wrong };
  for (const { name, list, struct } of [...plan.body, ...plan.tagged]) {
    if (!struct) continue;
    const inner = (list ? (full[name] as Message[])[0] : full[name]) as Message;
    for (const { path, message } of replaced(struct, inner, wrong)) {
      yield {
        path: list ? [name, 0, ...path] : [name, ...path],
        message: { ...full, [name]: list ? [message] : message },
      };
    }
  }
}
