// secrets.slow.test.ts uses the leak detector on the errors of every message.

import { describe, expect, it } from "vitest";
import { detach } from "../../../codec/protocol/wire/mod.ts";
import { allMessageVersions, type Plan } from "../../support/plan.ts";
import type { Message } from "../../support/same.ts";
import { createFullMessage } from "../../support/values.ts";
import { findLeaks } from "./failing_calls.ts";
import { createLeakyErrors, leaks, SECRET } from "./secrets.ts";

const latest = allMessageVersions().filter(({ codec, version }) => version === codec.maxVersion);

describe("the leak detector", () => {
  it("finds the secret in messages, causes, stacks and properties of errors", () => {
    for (const [i, error] of createLeakyErrors().entries()) {
      const run = () => {
        throw error;
      };
      expect(findLeaks([["call", run]]).length, `error ${i}`).toBe(1);
    }
  });

  it("ignores fewer than six consecutive bytes of the secret, and return values", () => {
    const texts = [
      SECRET.slice(0, 5),
      SECRET.slice(6, 11),
      "6b372351",
      "107,55,35,81,122",
      "aGVsbG8=",
    ];
    expect(texts.filter(leaks)).toEqual([]);
    expect(findLeaks([["call", () => SECRET]])).toEqual([]);
  });
});

describe("message codecs", () => {
  it("do not pollute prototypes when strings and keys are __proto__", () => {
    const before = [Object.prototype, Array.prototype, Uint8Array.prototype].map(listProperties);
    for (const { codec, version, plan } of latest) {
      const message = detach(
        codec.decode(codec.encode(createProtoMessage(plan), version), version),
      );
      expect(Object.getPrototypeOf(message)).toBe(Object.prototype);
    }
    expect([Object.prototype, Array.prototype, Uint8Array.prototype].map(listProperties)).toEqual(
      before,
    );
    expect(({} as Message)["polluted"]).toBe(undefined);
  });
});

/** Returns the own keys of a prototype with their values or getters. */
function listProperties(prototype: object): [PropertyKey, unknown][] {
  const all = Object.getOwnPropertyDescriptors(prototype) as Record<
    PropertyKey,
    PropertyDescriptor
  >;
  return Reflect.ownKeys(all).map((key) => [key, all[key]!.value ?? all[key]!.get]);
}

/** Sets every string to `__proto__`, and adds an own property of that name to every struct. */
function createProtoMessage(plan: Plan): Message {
  const message: Record<string, unknown> = { ...createFullMessage(plan) };
  for (const f of plan.fields) {
    if (!f.present) continue;
    const value = f.struct
      ? createProtoMessage(f.struct)
      : f.type === "string"
      ? "__proto__"
      : undefined;
    if (value !== undefined) message[f.name] = f.list ? [value] : value;
  }
  const own = { value: { polluted: true }, enumerable: true };
  return Object.defineProperty(message, "__proto__", own);
}
