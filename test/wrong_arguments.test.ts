// Calls every export of the main entry with arguments that the types forbid but JavaScript allows.

import { describe, expect, it } from "vitest";
import * as main from "kafka-wire";
import { traceMessage } from "kafka-wire/inspect";
import { LENIENT_DECODING } from "../codec/client/connection/calls.ts";
import { catchDecodeError, catchError, errorMessage } from "./support/codec_errors.ts";
import { allMessageVersions } from "./support/plan.ts";
import { createMinimalMessage } from "./support/values.ts";

const { Metadata, MetadataServer } = main;
const HEADER = { correlationId: 7 };
const REQUEST = { topics: [{ name: "orders" }] };
const RESPONSE = { brokers: [], topics: [] };
const REQUEST_FRAME = main.encodeRequestFrame(Metadata, HEADER, REQUEST, 12);
const RESPONSE_FRAME = main.encodeResponseFrame(MetadataServer, HEADER, RESPONSE, 12);
const ENDPOINT = { host: "a", port: 1 };
const error = new main.ClientError("it failed", { reason: "CLOSED" });

const SECRET = "68756e74657232";
const WRONG = {
  undefined,
  null: null,
  string: SECRET,
  number: 12,
  array: [104, 117],
  object: {},
  bytes: new TextEncoder().encode(SECRET),
  ArrayBuffer: new ArrayBuffer(8),
  DataView: new DataView(new ArrayBuffer(8)),
  Uint16Array: new Uint16Array(4),
  Promise: Promise.resolve(RESPONSE),
  function: main.encodeMetadataRequest,
};
type Kind = keyof typeof WRONG;

/** A valid argument, and the kinds of values in `WRONG` that need not fail in its place. */
type Argument = readonly [valid: unknown, ...accepted: Kind[]];
type Callable = (...args: unknown[]) => unknown;

const VERSION: Argument = [12, "number"];
const OPTIONS: Argument = [{}, ...Object.keys(WRONG) as Kind[]];
const DECODED: Argument = [RESPONSE, "object", "array"];
/** No value is valid, so that no client connects. */
const CLIENT_OPTIONS: Argument = [undefined];

const ARGUMENTS: Record<string, readonly Argument[]> = {
  encodeRequestFrame: [[Metadata], [HEADER], [REQUEST], VERSION],
  encodeResponseFrame: [[MetadataServer], [HEADER], [RESPONSE], VERSION],
  decodeRequestFrame: [[MetadataServer], [REQUEST_FRAME], OPTIONS],
  decodeResponseFrame: [[Metadata], [RESPONSE_FRAME], VERSION, OPTIONS],
  peekRequestFrame: [[REQUEST_FRAME]],
  peekResponseFrame: [[RESPONSE_FRAME]],
  findErrors: [DECODED],
  throwOnError: [DECODED],
  parseRedirector: [["a => b", "string", "null", "object"]],
  explainRedirect: [[main.parseRedirector("a => b")], [ENDPOINT]],
  connectAdmin: [CLIENT_OPTIONS],
  connectBroker: [CLIENT_OPTIONS],
  connectCluster: [CLIENT_OPTIONS],
  connectConsumer: [CLIENT_OPTIONS],
  connectProducer: [CLIENT_OPTIONS],
  connectShareConsumer: [CLIENT_OPTIONS],
  Connection: [[{ ...ENDPOINT, seed: 1 }]],
  FrameReader: [[{}, "undefined", "object", "ArrayBuffer", "DataView"]],
  ClientError: [["it failed", "string"], [{ reason: "CLOSED" }]],
  DecodeError: [[{ reason: "corrupt", subject: "a", path: [], offset: 0 }]],
  EncodeError: [["a", ...Object.keys(WRONG) as Kind[]], [[], "array"]],
  OptionsError: [[[], "array"]],
  PartialGroupError: [[{ groupId: "g" }], [[{ topic: "a", partition: 0, error }]]],
  SendAllError: [[error], [{ takenCount: 0, failures: [] }]],
};
for (const { codec, plan, version } of allMessageVersions()) {
  if (version !== codec.maxVersion || !(`decode${codec.name}` in main)) continue;
  const message = createMinimalMessage(plan);
  const body = codec.encode(message, version);
  // Encoders ignore unknown fields, so these are valid messages if every field is optional.
  const isOptional = errorMessage(() => codec.encode({}, version)) === "no error";
  const accepted: Kind[] = isOptional ? ["object", "ArrayBuffer", "DataView"] : [];
  ARGUMENTS[`encode${codec.name}`] = [[message, ...accepted], [version, "number"]];
  ARGUMENTS[`decode${codec.name}`] = [[body], [version, "number"], OPTIONS];
}

/** Returns a description of each wrong argument that gets no error, or one that does not help. */
async function listUnhelpful(call: Callable, args: readonly Argument[]): Promise<string[]> {
  const unhelpful: string[] = [];
  for (const [i, [, ...accepted]] of args.entries()) {
    for (const [kind, wrong] of Object.entries(WRONG)) {
      const isAccepted = accepted.includes(kind as Kind);
      let outcome = isAccepted ? "" : "no error";
      try {
        await call(...args.map(([valid], at) => at === i ? wrong : valid));
      } catch (error) {
        const { message } = error as Error;
        // Matching our own wording does not depend on how each runtime words its errors.
        const isOurs =
          /^(Cannot (decode|encode|find|handle|read frames)|Invalid |Missing |Unknown )/;
        const isQuoted = !isAccepted && /68756e|104,117|54,56/.test(message);
        outcome = isOurs.test(message) && !isQuoted ? "" : message;
      }
      if (outcome) unhelpful.push(`${kind} as argument ${i}: ${outcome}`);
    }
  }
  return unhelpful;
}

describe("a wrong argument gets a helpful error that does not quote it", () => {
  for (const [name, value] of Object.entries(main)) {
    if (typeof value !== "function") continue;
    it(`from ${name}`, async () => {
      const args = ARGUMENTS[name];
      if (!args) throw new Error(`Add ${name} to ARGUMENTS`);
      const call: Callable = /^[A-Z]/.test(name)
        ? (...values) => Reflect.construct(value, values)
        : value as Callable;
      if (args[0] !== CLIENT_OPTIONS) call(...args.map(([valid]) => valid));
      expect(await listUnhelpful(call, args)).toEqual([]);
    });
  }

  it("from FrameReader.push", async () => {
    const push: Callable = (chunk) => new main.FrameReader().push(chunk as never);
    expect(await listUnhelpful(push, [[REQUEST_FRAME, "bytes"]])).toEqual([]);
  });

  it("from Connection.handle", async () => {
    const handle: Callable = (input, nowMs = 0) =>
      new main.Connection({ ...ENDPOINT, seed: 1 }).handle(input as never, nowMs as never);
    const args: Argument[] = [[{ type: "tick" }], [0, "undefined", "number"]];
    expect(await listUnhelpful(handle, args)).toEqual([]);
    const command = { type: "send", id: 1, apiKey: 3, apiVersion: 1, flexible: false };
    const send: Callable = (body) => handle({ ...command, body });
    expect(await listUnhelpful(send, [[REQUEST_FRAME, "bytes"]])).toEqual([]);
  });
});

const messageOf = (run: () => unknown) => (catchError(run) as Error).message;

describe("a whole frame in place of a body", () => {
  it("is named by the error, together with the function that decodes it", () => {
    const advice = ". The input looks like a whole frame. Use";
    expect(messageOf(() => main.decodeMetadataRequest(REQUEST_FRAME, 12)))
      .toContain(`${advice} decodeRequestFrame()`);
    const error = catchDecodeError(() => main.decodeMetadataResponse(RESPONSE_FRAME, 12));
    expect(error.message).toContain(`${error.problem}${advice} decodeResponseFrame()`);
  });

  it("is not suspected without a size prefix and a header, or for a record", () => {
    const messages = [
      messageOf(() => main.decodeMetadataResponse(RESPONSE_FRAME.subarray(0, -1), 12)),
      messageOf(() => main.decodeMetadataResponse(Uint8Array.of(0, 0, 0, 3, 0, 0, 0), 12)),
      messageOf(() => main.decodeRegisterBrokerRecord(RESPONSE_FRAME, 0)),
    ];
    for (const message of messages) expect(message).not.toContain("frame");
  });

  it("is not suspected inside a frame, a trace or a client", () => {
    const api = { ...MetadataServer, encodeResponse: () => RESPONSE_FRAME };
    const nested = main.encodeResponseFrame(api, HEADER, RESPONSE, 12);
    const messages = [
      messageOf(() => main.decodeResponseFrame(Metadata, nested, 12)),
      messageOf(() => Metadata.decodeResponse(RESPONSE_FRAME, 12, LENIENT_DECODING)),
      traceMessage(main.MetadataResponseCodec, RESPONSE_FRAME, 12).error!.message,
    ];
    for (const message of messages) expect(message).not.toContain("frame");
  });
});

describe("the functions for frames", () => {
  it("say what a frame is if they get a body, or no size prefix", () => {
    for (const bytes of [main.encodeMetadataResponse(RESPONSE, 12), RESPONSE_FRAME.subarray(4)]) {
      expect(() => main.decodeResponseFrame(Metadata, bytes, 12))
        .toThrow("Pass one whole frame with its size prefix and header");
    }
  });

  it("name the side of the API that they need", () => {
    const client = main.DescribeCluster as never;
    const server = main.DescribeClusterServer as never;
    const useClient = "expected DescribeCluster, found DescribeClusterServer, which is the other";
    const useServer = "expected DescribeClusterServer, found DescribeCluster, which is the other";
    expect(() => main.encodeRequestFrame(server, HEADER, {}, 0)).toThrow(useClient);
    expect(() => main.decodeResponseFrame(server, RESPONSE_FRAME, 0)).toThrow(useClient);
    expect(() => main.encodeResponseFrame(client, HEADER, {}, 0)).toThrow(useServer);
    expect(() => main.decodeRequestFrame(client, REQUEST_FRAME)).toThrow(useServer);
    expect(() => main.decodeRequestFrame(main.MetadataRequestCodec as never, REQUEST_FRAME))
      .toThrow("Cannot decode a request: expected an API such as MetadataServer, found object");
  });

  it("show their arguments if the header is left out", () => {
    expect(() => (main.encodeRequestFrame as Callable)(Metadata, REQUEST, 12))
      .toThrow("Invalid arguments: expected (api, { correlationId }, message, version)");
  });
});

it("throwOnError() says to await a promise, which could hide an error", () => {
  expect(() => main.throwOnError(Promise.resolve({ errorCode: 3 })))
    .toThrow("Cannot find errors: expected a decoded response, found Promise. Await it first.");
});
