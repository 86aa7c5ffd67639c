import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import {
  connectBroker,
  connectCluster,
  decodeRequestFrame,
  decodeResponseFrame,
  encodeRequestFrame,
  encodeResponseFrame,
  type MessageCodec,
} from "kafka-wire";
import { EventFormatter } from "kafka-wire/analysis";
import { NdjsonFormatter } from "../../../codec/analysis/ndjson.ts";
import { type CaptureEvent, decodeCapture, decodeStreams } from "kafka-wire/capture";
import type { Shape } from "kafka-wire/json";
import { createRegistry, findShape, messages } from "kafka-wire/messages";
import { encodeBatch, encodeMetadataRecord } from "kafka-wire/records";
import { FakeBroker, FakeCluster, memoryDial } from "kafka-wire/testing";
import { LEASE_SCHEMAS, ZONE_OVERLAY } from "../../docs/custom_schemas.ts";
import { utf8 } from "../../support/bytes.ts";
import { fromHex } from "../../support/hex.ts";
import { runCli } from "./run_cli.ts";

const root = fs.mkdtempSync(join(tmpdir(), "generate-"));
process.on("exit", () => fs.rmSync(root, { recursive: true }));

type Schemas = Readonly<Record<string, string | object>>;

async function generate(schemas: Schemas, folder = join(fs.mkdtempSync(`${root}/`), "out")) {
  const files = Object.entries(schemas).map(([name, schema]) =>
    [name, utf8(typeof schema === "string" ? schema : JSON.stringify(schema, null, 2))] as const
  );
  const args = ["generate", ...Object.keys(schemas), "--out", folder];
  return { ...await runCli(args, Object.fromEntries(files)), folder };
}

/** Returns the exports of all generated modules. */
async function load(schemas: Schemas) {
  const { out, err } = await generate(schemas);
  expect(err).toBe("");
  const modules = out.trim().split("\n").map((path) => import(pathToFileURL(path).href));
  return Object.assign({}, ...await Promise.all(modules));
}

/** Returns a built-in schema with other top-level keys and additional fields. */
function extend(name: string, keys: object, ...fields: object[]) {
  const schema = JSON.parse(fs.readFileSync(`schemas/clients/${name}.json`, "utf8"));
  return { ...schema, ...keys, fields: [...schema.fields, ...fields] };
}

function defineData(name: string, ...fields: object[]) {
  return { name, type: "data", validVersions: "0", flexibleVersions: "0+", fields };
}

function defineApi(name: string, keys: object, request: object[], response: object[] = []) {
  const define = (suffix: string, fields: object[]) => ({
    ...defineData(name + suffix, ...fields),
    type: suffix.toLowerCase(),
    ...keys,
  });
  return {
    [`${name}Request.json`]: define("Request", request),
    [`${name}Response.json`]: define("Response", response),
  };
}

const field = (name: string, type: string, keys = {}) => ({ name, type, versions: "0+", ...keys });
const tagged = (name: string, versions: string) =>
  field(name, "string", { versions, taggedVersions: versions, tag: 10_000 });

const custom = await load({
  ...LEASE_SCHEMAS,
  "zone.json": ZONE_OVERLAY,
  ...defineApi("Upload", { apiKey: 500, flexibleVersions: "none" }, [
    field("Data", "records"),
    field("Label", "string"),
  ]),
  // OffsetDelete has no flexible version in Kafka.
  ...Object.fromEntries(["OffsetDeleteRequest", "OffsetDeleteResponse"].map((name) => [
    `${name}.json`,
    extend(name, { validVersions: "0-1", flexibleVersions: "1+" }, tagged("Note", "1+")),
  ])),
  ...Object.fromEntries(["Request", "Response"].map((suffix) => [
    `Renew${suffix}.json`,
    extend(`RenewDelegationToken${suffix}`, { validVersions: "0-3" }),
  ])),
  "record.json": {
    ...defineData("KeyRecord", field("Key", "bytes")),
    type: "metadata",
    apiKey: 99,
  },
  "pin.json": { message: "ExpireDelegationTokenRequest", fields: [tagged("Pin", "2+")] },
  "more_secrets.json": {
    secrets: [
      { path: "KeyRecord.Key" },
      { path: "ExpireDelegationTokenRequest.Pin" },
      { path: "OffsetDeleteRequest.GroupId" },
    ],
  },
});

const listExports = <T>(suffix: string) =>
  Object.keys(custom).filter((name) => name.endsWith(suffix)).map((name): T => custom[name]);
const registry = createRegistry([...messages, ...listExports<MessageCodec>("Codec")]);

/** Decodes one exchange, and returns its messages and everything that the formatters print. */
async function capture(api: string, version: number, request: object, response: object) {
  const header = { correlationId: 1, clientId: "test" };
  const streams = {
    requests: encodeRequestFrame(custom[api], header, request, version),
    responses: encodeResponseFrame(custom[`${api}Server`], header, response, version),
  };
  const events: CaptureEvent[] = [];
  for await (const event of decodeStreams(streams, registry, { keepRaw: "always" })) {
    events.push(event);
  }
  const shapes = listExports<Shape>("Shape");
  const formatter = new EventFormatter({
    findShape: (name) => shapes.find((shape) => shape.name === name) ?? findShape(name),
  });
  const frames = events.filter((event) => event.kind === "message");
  return {
    frames,
    text: events.flatMap((event) => formatter.format(event)).join("\n"),
    ndjson: events.map((event) => new NdjsonFormatter().format(event)).join("\n"),
    raw: frames.map(({ rawBytes }) => new TextDecoder().decode(rawBytes)).join(),
  };
}

describe("generated code with the clients and the fake broker", () => {
  it("serves and calls an API that Kafka does not have", async () => {
    const { brokers, bootstrapServers } = new FakeCluster({ brokers: 2 });
    for (const broker of brokers) {
      broker.on(custom.LeaseServer, (_, { node }) => ({ errorCode: 0, token: `${node.nodeId}` }));
    }
    const client = await connectCluster({ dialer: memoryDial(brokers), bootstrapServers });
    const response = await client.call(custom.Lease, { resource: "a" }, { route: { node: 2 } })
      .finally(() => client.close());
    expect(response).toEqual({ errorCode: 0, token: "2" });
  });

  it("negotiates a newer version, and adds a tagged field to a built-in response", async () => {
    const broker = new FakeBroker();
    broker.on<object, object>(custom.OffsetDeleteServer, (request, context) => ({
      ...context.next(request),
      note: `v${context.apiVersion}`,
    }));
    broker.on<object, { brokers: object[] }>(custom.MetadataServer, (request, context) => {
      const response = context.next(request)!;
      return { ...response, brokers: response.brokers.map((node) => ({ ...node, zone: "z1" })) };
    });
    const client = await connectBroker({
      dialer: memoryDial(broker),
      host: "localhost",
      port: 9092,
    });
    const responses = await Promise.all([
      client.call(custom.OffsetDelete, { groupId: "g", topics: [] }),
      client.call(custom.Metadata, { topics: [] }),
    ]).finally(() => client.close());
    expect(responses).toMatchObject([{ note: "v1" }, { brokers: [{ zone: "z1", pod: null }] }]);
  });
});

describe("the tagged field of an overlay", () => {
  const inner = { fields: [field("X", "int8")] };
  const nullable = { nullableVersions: "0+" };
  const optional = { ...nullable, default: "null" };
  /** The type and keys of a field, a value with its bytes, and bytes that are no such value. */
  const cases = [
    ["int32", {}, 5, "00000005", ["", "05", "0000000500"]],
    ["string", optional, "a", "0261", ["", "00", "02", "02ff", "026100"]],
    ["string", nullable, null, "00", ["", "02ff", "0000"]],
    ["[]int16", optional, [1], "020001", ["00", "0200", "ffffffffff", "ffffff7f"]],
    ["S", { ...optional, ...inner }, { x: 7 }, "010700", ["00", "0107", "01070000"]],
  ] as const;
  const wrap = (hex: string) => fromHex(`01 00 0${hex.length / 2} ${hex}`);
  const loadOverlay = (folder: string, type: string, keys: object) =>
    load({
      "a.json": defineData("A"),
      [`${folder}/b.json`]: {
        message: "A",
        fields: [field("F", type, { taggedVersions: "0+", tag: 0, ...keys })],
      },
    });

  for (const [type, keys, f, hex, others] of cases) {
    it(`of a proposal is read from ${hex} as ${type}, and other bytes are kept`, async () => {
      const { decodeA, encodeA } = await loadOverlay("kip-9999", type, keys);
      expect(decodeA(wrap(hex), 0)).toEqual({ f });
      expect(encodeA({ f }, 0)).toEqual(wrap(hex));
      expect(() => encodeA({ unknownTaggedFields: [{ tag: 0, data: fromHex(hex) }] }, 0))
        .toThrow("set that field instead");
      for (const other of others) {
        const unknownTaggedFields = [{ tag: 0, data: fromHex(other) }];
        const message = decodeA(wrap(other), 0);
        expect(message).toEqual({ ...decodeA(fromHex("00"), 0), unknownTaggedFields });
        expect(encodeA(message, 0)).toEqual(wrap(other));
      }
    });
  }

  it("of a proposal counts towards the limits", async () => {
    const { decodeA } = await loadOverlay("kip-9999", "[]int8", {});
    expect(() => decodeA(wrap("04010203"), 0, { limits: { elements: 2 } }))
      .toThrow("A.f at byte 4: the message has more than 2 elements");
  });

  it("is as strict as Kafka's own, unless its folder is named after a KIP", async () => {
    const { decodeA } = await loadOverlay("vendor", "string", optional);
    expect(() => decodeA(wrap("026100"), 0)).toThrow("the tagged field declares 3 bytes");
  });
});

describe("generated code in a registry", () => {
  const header = { correlationId: 1 };
  const cases = [
    ["Lease", 0, { resource: "printer" }, { token: "key" }],
    ["Upload", 0, { data: utf8("a"), label: "not flexible" }, {}],
    ["OffsetDelete", 1, { groupId: "g", topics: [], note: "a" }, { topics: [], note: "b" }],
  ] as const;
  for (const [apiName, version, request, response] of cases) {
    it(`gives the frame functions version ${version} of ${apiName}`, () => {
      const api = registry.api(custom[apiName].key)!;
      const sent = encodeRequestFrame(api, header, request, version);
      expect(sent).toEqual(encodeRequestFrame(custom[apiName], header, request, version));
      expect(decodeRequestFrame(api, sent)).toMatchObject({ apiName, body: request });
      const received = encodeResponseFrame(api, header, response, version);
      const server = custom[`${apiName}Server`];
      expect(received).toEqual(encodeResponseFrame(server, header, response, version));
      expect(decodeResponseFrame(api, received, version)).toMatchObject({
        apiName,
        body: response,
      });
    });
  }
});

describe("generated code in captures", () => {
  it("names a new API, prints its fields and masks its secrets", async () => {
    const { frames, text, ndjson, raw } = await capture(
      "Lease",
      0,
      { resource: "printer" },
      { errorCode: 0, token: "hunter2" },
    );
    expect(frames).toMatchObject([
      { apiName: "Lease", header: { headerVersion: 2 }, message: { resource: "printer" } },
      { apiName: "Lease", header: { headerVersion: 1 }, message: { token: "«7 bytes»" } },
    ]);
    expect(frames[0]!.header.guessed).toBeUndefined();
    for (const output of [text, ndjson, raw]) {
      expect(output).toContain("printer");
      expect(output).not.toContain("hunter2");
    }
  });

  it("detects a stream that starts with a high API key", async () => {
    const header = { correlationId: 1, clientId: "test" };
    const frame = encodeRequestFrame(custom.Lease, header, { resource: "printer" }, 0);
    const names: unknown[] = [];
    for await (const event of decodeCapture(frame, registry)) {
      if (event.kind === "message") names.push(event.apiName);
    }
    expect(names).toEqual(["Lease"]);
  });

  it("reads the headers of a new API that is not flexible, and masks its records", async () => {
    const { frames } = await capture("Upload", 0, { data: utf8("private"), label: "a" }, {});
    expect(frames).toMatchObject([
      { header: { headerVersion: 1 }, message: { data: "«7 bytes»", label: "a" } },
      { header: { headerVersion: 0 }, flags: [] },
    ]);
  });

  it("reads the first flexible version of a known API, and prints its new field", async () => {
    const request = { groupId: "billing", topics: [], note: "hello" };
    const response = { errorCode: 0, throttleTimeMs: 0, topics: [], note: "goodbye" };
    const { text } = await capture("OffsetDelete", 1, request, response);
    expect(text).toMatch(/OffsetDelete v1.*note=hello[^]*OffsetDelete v1.*note=goodbye/);
    expect(text).not.toContain("billing");
  });

  it("masks the secrets of a new metadata record", async () => {
    const value = encodeMetadataRecord(custom.KeyRecordCodec, { key: utf8("hunter2") }, 0);
    const segment = await encodeBatch({ records: [{ timestamp: 0n, value }] });
    const options = { topic: "__cluster_metadata", showRecords: true };
    const records: CaptureEvent[] = [];
    for await (const event of decodeCapture(segment, registry, options)) {
      if ("metadata" in event) records.push(event);
    }
    expect(records).toMatchObject([{
      value: "«12 bytes»",
      metadata: { data: { key: "«7 bytes»" } },
    }]);
  });

  const changed = [
    ["a replaced message", "RenewDelegationToken", 3, { renewPeriodMs: 1n }],
    ["an overlaid message", "ExpireDelegationToken", 2, { expiryTimePeriodMs: 1n, pin: "hunter2" }],
  ] as const;
  for (const [subject, api, version, fields] of changed) {
    it(`keeps the secrets of ${subject} masked`, async () => {
      const response = { errorCode: 0, expiryTimestampMs: 1n, throttleTimeMs: 0 };
      const request = { hmac: utf8("hunter2"), ...fields };
      const { frames, text, ndjson, raw } = await capture(api, version, request, response);
      expect(frames[0]!.message).toMatchObject({ hmac: "«7 bytes»" });
      expect(text + ndjson + raw).not.toContain("hunter2");
    });
  }
});

describe("kafka-wire generate", () => {
  const renamed = extend("SaslAuthenticateRequest", {});
  renamed.fields[0].name = "Credentials";

  const invalid: [subject: string, schemas: Schemas, message: string][] = [
    [
      "an unknown type",
      { "a.json": `// Licence\n${LEASE_SCHEMAS["LeaseResponse.json"]!.replace("int16", "int17")}` },
      'a.json:9: Invalid field "ErrorCode": unknown type "int17"',
    ],
    [
      "a misspelt key",
      { "a.json": defineData("A", field("B", "string", { nullableVersion: "0+" })) },
      'Invalid field "B": unknown key "nullableVersion"',
    ],
    [
      "a request without a response",
      { "a.json": LEASE_SCHEMAS["LeaseRequest.json"]! },
      "a.json:5: Invalid LeaseRequest: there is no response with apiKey 10000",
    ],
    [
      "the key of another API",
      defineApi("Login", { apiKey: 36 }, []),
      "LoginRequest.json:2: Invalid LoginRequest: apiKey 36 is already used by SaslAuthenticateRequest",
    ],
    [
      "another key for a built-in message",
      defineApi("Metadata", { apiKey: 500 }, []),
      "it must keep the type request and apiKey 3 of the built-in message",
    ],
    [
      "a new version of only the request",
      { "a.json": extend("HeartbeatRequest", { validVersions: "0-9" }) },
      "validVersions must match HeartbeatResponse: expected 0-4, found 0-9",
    ],
    [
      "an unusual header",
      defineApi("A", { apiKey: 500, flexibleVersions: "none", headerVersions: { "0+": 1 } }, []),
      "Invalid AResponse: header version 1 is not supported in version 0",
    ],
    [
      "a replacement that renames a secret",
      { "a.json": renamed },
      "it must keep the fields that captures use to mask its secrets: AuthBytes",
    ],
    [
      "a secret that captures would not mask",
      { "a.json": defineData("A", field("B", "bytes")), "b.json": { secrets: [{ path: "A.B" }] } },
      'b.json:4: Invalid secret in "A": captures mask only requests, responses and metadata records',
    ],
    [
      "an overlay with an untagged field",
      { "a.json": { message: "HeartbeatRequest", fields: [field("B", "int8")] } },
      'a.json:7: Invalid field "B": a field in an overlay must be tagged in all its versions',
    ],
    [
      "an overlay for an unknown message",
      { "a.json": { message: "Heartbeat", fields: [] } },
      'a.json:2: Invalid overlay: unknown message "Heartbeat"',
    ],
    ["a name that is a path", { "a.json": defineData("../A") }, "name must be alphanumeric"],
    ["a name of the runtime", { "a.json": defineData("Reader") }, "would clash with the runtime's"],
    [
      "a field that every object inherits",
      { "a.json": defineData("A", field("Constructor", "string")) },
      'a.json:8: Invalid field "Constructor": the name is reserved',
    ],
  ];
  for (const [subject, schemas, message] of invalid) {
    it(`rejects ${subject} and writes nothing`, async () => {
      const { status, err, folder } = await generate({
        "valid.json": defineData("Ok"),
        ...schemas,
      });
      expect(err).toContain(message);
      expect([status, fs.existsSync(folder)]).toEqual([1, false]);
    });
  }

  it("does not let file names, descriptions or defaults become code", async () => {
    const attack =
      '*/ } throw 1; interface I { /*\nthrow 1;\u2028`${0()}` "); throw 1; (", [a ? b : c] \\'
        .repeat(
          3,
        );
    const keys = { about: attack, default: attack };
    const { encodeA, decodeA } = await load({
      [`${attack}/a.json`]: defineData("A", field("B", "string", keys)),
      [`${attack}/b.json`]: { message: "A", fields: [{ ...tagged("C", "0+"), ...keys }] },
    });
    expect(decodeA(encodeA({}, 0), 0)).toEqual({ b: attack, c: attack });
  });

  it("accepts the listeners and entity types of a fork", async () => {
    const entityTypes = ["streamId", "constructor", "*/ throw 1; /*", '", a: [`\\'];
    const fields = entityTypes.map((entityType, i) => field(`F${i}`, "int8", { entityType }));
    const { encodeHeartbeatRequest, encodeA, aShape } = await load({
      "a.json": defineData("A", ...fields),
      "b.json": extend("HeartbeatRequest", { listeners: ["broker", "gateway"] }),
    });
    expect([...encodeA({ f0: 1, f1: 2, f2: 3, f3: 4 }, 0).subarray(0, 3)]).toEqual([1, 2, 3]);
    expect(encodeHeartbeatRequest).toBeTypeOf("function");
    expect((aShape as Shape).fields.map(({ entityType }) => entityType)).toEqual(entityTypes);
  });

  it("puts the entity types of a schema and of an overlay into the shape", async () => {
    const { aShape } = await load({
      "a.json": defineData(
        "A",
        field("Topics", "[]string", { entityType: "topicName" }),
        field("Note", "string", { entityType: "unknown" }),
      ),
      "b.json": { message: "A", fields: [{ ...tagged("Group", "0+"), entityType: "groupId" }] },
    });
    expect((aShape as Shape).fields.map(({ entityType }) => entityType))
      .toEqual(["topicName", undefined, "groupId"]);
  });

  it("reports a schema without versions, which has no module", async () => {
    const removed = { ...defineData("A"), validVersions: "none" };
    expect(await generate({ "a.json": removed }))
      .toMatchObject({ status: 0, out: "", err: "Skipped a.json: it has no valid versions.\n" });
  });

  it("overwrites its own files, but no other file or link", async () => {
    const { folder } = await generate({ "a.json": defineData("A") });
    const read = (name: string) => fs.readFileSync(join(folder, name), "utf8");
    fs.writeFileSync(join(folder, "b.ts"), "handwritten");
    fs.symlinkSync(join(root, "outside.ts"), join(folder, "c.ts"));
    const changed = { "a.json": defineData("A", field("Added", "int8")) };

    for (const name of ["B", "C"]) {
      const { status, err } = await generate({ ...changed, "b.json": defineData(name) }, folder);
      expect(err).toContain(`${name.toLowerCase()}.ts was not written by this command`);
      expect(status).toBe(1);
    }
    expect(read("a.ts")).not.toContain("added");
    await generate(changed, folder);
    expect(read("a.ts")).toContain("added");
    expect(read("a.ts").match(/ from ".*";$/gm)).toEqual([' from "kafka-wire/runtime";']);
    expect([read("b.ts"), fs.existsSync(join(root, "outside.ts"))]).toEqual(["handwritten", false]);
  });
});
