// Arguments that the types forbid but plain JavaScript can pass. They must be rejected with an
// error that names only their type.

import { describe, expect, it } from "vitest";
import { FrameReader } from "../../../codec/protocol/frame/mod.ts";
import { formatJson } from "../../../codec/protocol/json/mod.ts";
import { findShape } from "../../../codec/protocol/catalog/shapes.ts";
import {
  decodeMetadataRequest,
  encodeMetadataRequest,
  Metadata,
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
import { withoutStacks } from "./oracle.ts";

const SECRET = new TextEncoder().encode("\0alice\0hunter2");
const targets = [...allMessageVersions(), ...syntheticMessageVersions()];

describe("a version that is not a number", () => {
  const VERSIONS = [undefined, null, true, "", "9", [], [9], 9n, Symbol("9"), SECRET];

  it("is rejected by decoders and encoders, which report only its type", () => {
    for (const version of VERSIONS as never[]) {
      const problem =
        `expected version 0 to ${Metadata.maxVersion}, found version ${typeof version}`;
      expect(errorMessage(() => decodeMetadataRequest(new Uint8Array(4), version)))
        .toBe(`Cannot decode MetadataRequest at byte 0: ${problem}`);
      expect(errorMessage(() => encodeMetadataRequest({ topics: [] }, version)))
        .toBe(`Cannot encode MetadataRequest: ${problem}`);
    }
  });
});

describe("bytes passed as a size limit", () => {
  it("do not appear in the error message", () => {
    expect(() => new FrameReader({ maxSize: SECRET as never })).toThrow(
      /^Invalid .*, found bytes$/,
    );
  });
});

describe("struct validation", () => {
  const KINDS = { array: [], Promise: Promise.resolve({}), Map: new Map(), Uint8Array: SECRET };

  it("accepts a plain object with a custom Symbol.toStringTag", () => {
    const named = { name: "a", [Symbol.toStringTag]: "Topic" };
    expect(errorMessage(() => encodeMetadataRequest({ topics: [named, { name: 5 as never }] }, 1)))
      .toBe("Cannot encode MetadataRequest.topics[1].name: expected string, found number");
  });
  for (const [kind, invalid] of Object.entries(KINDS)) {
    it(`rejects ${kind} in place of any struct of any message`, () => {
      const cases = targets.flatMap((target) =>
        Array.from(
          replaceEachStruct(target.plan, createFullMessage(target.plan), invalid),
          (one) => ({ target, ...one }),
        )
      );
      const mismatches = cases.flatMap(({ target, path, message }) => {
        const { name } = target.codec;
        const expected = `Cannot encode ${formatPath([name, ...path])}: ` +
          `expected ${path.length > 0 ? "struct" : name}, found ${kind}`;
        const found = withoutStacks(() =>
          errorMessage(() => target.codec.encode(message, target.version))
        );
        return found === expected ? [] : [`${target.name}: ${found}`];
      });
      expect(cases.length).toBeGreaterThan(2 * targets.length);
      expect(mismatches).toEqual([]);
    });
    it(`rejects ${kind} in formatJson`, () => {
      expect(errorMessage(() => formatJson(findShape("ApiVersionsRequest")!, invalid, 3)))
        .toBe(`Cannot encode ApiVersionsRequest: expected struct, found ${kind}`);
    });
  }
});

describe("unknown tagged fields in a version that is not flexible", () => {
  const invalidTags: readonly [unknown, string][] = [
    [[{ tag: 7, data: Uint8Array.of(1) }], "this version does not support tagged fields"],
    [null, "expected array, found null"],
    ["", "expected array, found string"],
  ];

  it("are rejected by every encoder, including messages without flexible versions", () => {
    const nonFlexible = targets.filter(({ plan }) => !plan.flexible);
    for (const target of nonFlexible) {
      expect(invalidTags.map(([tags]) => encodeWithTags(target, tags))).toEqual(
        invalidTags.map(([, text]) =>
          `Cannot encode ${target.codec.name}.unknownTaggedFields: ${text}`
        ),
      );
      expect(encodeWithTags(target, [])).toBe("no error");
    }
    expect(nonFlexible.some(({ codec }) => codec.flexibleFrom === null)).toBe(true);
  });
  it("make a struct that the version lacks count as a non-default value", () => {
    const { codec, plan } = targets.find(({ name }) => name === "FetchRequest v4")!;
    for (const [unknownTaggedFields] of invalidTags) {
      const message = { ...createMinimalMessage(plan), replicaState: { unknownTaggedFields } };
      const problem = /^Cannot encode FetchRequest\.replicaState: the field exists only in/;
      expect(errorMessage(() => codec.encode(message, 4))).toMatch(problem);
      expect(errorMessage(() => formatJson(findShape(codec.name)!, message, 4))).toMatch(problem);
    }
  });
});

function encodeWithTags(
  { codec, version, plan }: MessageVersion,
  unknownTaggedFields: unknown,
): string {
  return errorMessage(() =>
    codec.encode({ ...createMinimalMessage(plan), unknownTaggedFields }, version)
  );
}

/** Yields a copy of the message for each struct, including the root, with that struct replaced. */
function* replaceEachStruct(
  plan: Plan,
  full: Message,
  invalid: object,
): Generator<{ path: Path; message: object }> {
  yield { path: [], message: invalid };
  for (const { name, list, struct } of [...plan.body, ...plan.tagged]) {
    if (!struct) continue;
    const inner = (list ? (full[name] as Message[])[0] : full[name]) as Message;
    for (const { path, message } of replaceEachStruct(struct, inner, invalid)) {
      yield {
        path: list ? [name, 0, ...path] : [name, ...path],
        message: { ...full, [name]: list ? [message] : message },
      };
    }
  }
}
