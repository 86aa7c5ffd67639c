import { describe, expect, it } from "vitest";
import type { StructShape } from "kafka-wire/json";
import type { FieldShape } from "../../../codec/protocol/json/shape.ts";
import { findMessage, findShape } from "kafka-wire/messages";
import { type SecretField, secrets } from "../../../codec/protocol/catalog/secrets.ts";
import { concat, utf8 } from "../../support/bytes.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { readRecording, runCli, splitLines } from "./run_cli.ts";
import { request, response } from "./frames.ts";

/** The passwords, SCRAM proof and salt in sasl.pcap and sasl-v0.pcap. */
const SECRETS = [
  "alice-secret",
  "wrong", // The password of the failed login.
  "p=vel2Z+3Z2rTlFHRdPOO04ykcA2N6EKNZzVvANXoRq60=",
  "s=bTZiNzU4a3pzMmZ4NGFmdDl6MjJvY3hq",
];
const COMMAND_LINES: readonly (readonly string[])[] = [
  ["decode"],
  ["decode", "--details", "all"],
  ["decode", "--details", "none"],
  ["decode", "--headers"],
  ["decode", "--ndjson"],
  ["decode", "--ndjson", "--headers"],
  ["decode", "--request-log"],
  ["decode", "--summary"],
  ["decode", "--summary", "--ndjson"],
  ["versions"],
  ["versions", "--ndjson"],
];

describe("CLI redaction of SASL credentials", () => {
  const detailed = COMMAND_LINES.filter((args) =>
    args.includes("all") || args.includes("--ndjson")
  );
  const cases = {
    "sasl-v0.pcap": COMMAND_LINES,
    "sasl.pcap": [...detailed, ["decode", "--request-log"]],
  };
  for (const [file, commandLines] of Object.entries(cases)) {
    for (const args of commandLines) {
      it(`hides the credentials in ${file} from ${args.join(" ")}`, async () => {
        const { status, out, err } = await runCli([...args, file], {
          [file]: await readRecording(file),
        });
        expect([status, out.length > 20]).toEqual([0, true]);
        expect(SECRETS.filter((secret) => containsSecret(out + err, secret))).toEqual([]);
      });
    }
  }
  it("hides the credentials wherever the capture is truncated", async () => {
    const bytes = await readRecording("sasl-v0.pcap");
    for (let end = 900; end < 2_600; end += 97) {
      const { out, err } = await runCli(["decode", "--details=all", "a"], {
        a: bytes.subarray(0, end),
      });
      expect(SECRETS.filter((secret) => containsSecret(out + err, secret))).toEqual([]);
    }
  });
  it("prints the credentials with --no-redact", async () => {
    const files = { a: await readRecording("sasl-v0.pcap") };
    const { out } = await runCli(["decode", "--ndjson", "--no-redact", "a"], files);
    expect(SECRETS.filter((secret) => !containsSecret(out, secret))).toEqual([]);
  });
});

describe("CLI redaction of application records", () => {
  const name = "payments-0/00000000000000000000.log";
  for (const args of COMMAND_LINES.filter(([command]) => command === "decode")) {
    it(`hides record values from ${args.join(" ")}`, async () => {
      const a = await readRepoFile(`test/fixtures/captures/logs/${name}`);
      const { out } = await runCli([...args, "a"], { a });
      expect(containsSecret(out, "value-2")).toBe(false);
    });
  }
  it("prints record values with --no-redact", async () => {
    const a = await readRepoFile(`test/fixtures/captures/logs/${name}`);
    const { out } = await runCli(["decode", "--ndjson", "--no-redact", "a"], { a });
    expect(containsSecret(out, "value-2")).toBe(true);
  });
});

const MARKER = "secret-marker-917"; // 17 bytes
const DETAILED_FORMATS = [["--details", "all"], ["--ndjson"], ["--request-log"]];

/** The secret fields of requests and responses, as opposed to those of log records. */
const secretFields = secrets.filter(({ message }) => findMessage(message)?.module === "clients");

/** Returns the concatenated output of every format that prints message bodies. */
async function decodeInAllFormats(requests: Uint8Array, responses: Uint8Array): Promise<string> {
  const texts = DETAILED_FORMATS.map(async (args) => {
    const files = { q: requests, s: responses };
    const { status, out, err } = await runCli(["decode", ...args, "q", "s"], files);
    expect(status).toBe(0);
    return out + err;
  });
  return (await Promise.all(texts)).join("");
}

describe("CLI redaction of secret message fields", () => {
  it("covers more than ten fields", () => {
    expect(secretFields.length).toBeGreaterThan(10);
  });
  for (const secret of secretFields) {
    const name = [secret.message, ...secret.path].join(".");
    it(`replaces ${name} with its length in every format`, async () => {
      const text = await decodeInAllFormats(...buildExchange(secret, true));
      expect(text.split("«17 bytes»").length).toBeGreaterThan(DETAILED_FORMATS.length);
      // The first eight bytes of a request in an Envelope are its header, which is printed.
      expect(containsSecret(text, MARKER) || containsSecret(text, MARKER.slice(8))).toBe(false);
    });
  }
  for (const secret of secretFields.filter(({ when }) => when !== null)) {
    const name = [secret.message, ...secret.path].join(".");
    it(`prints ${name} when ${secret.when!.at(-1)} is false`, async () => {
      const text = await decodeInAllFormats(...buildExchange(secret, false));
      expect(text.split(MARKER).length).toBeGreaterThan(DETAILED_FORMATS.length);
    });
  }
  it("hides a sensitive config value but not the configs next to it", async () => {
    const configs = [
      { name: "ssl.key.password", value: MARKER, isSensitive: true },
      { name: "log.dirs", value: "/data", isSensitive: false },
      { name: "sasl.jaas.config", value: null, isSensitive: true },
    ];
    const requests = request(32, 4, 1, { resources: [] });
    const responses = response(32, 4, 1, {
      results: [{ resourceType: 4, resourceName: "1", configs }],
    });
    const { out } = await runCli(["decode", "--request-log", "q", "s"], {
      q: requests,
      s: responses,
    });
    const values = JSON.parse(out).response.results[0].configs
      .map(({ value }: { value: string | null }) => value);
    expect(values).toEqual(["«17 bytes»", "/data", null]);
  });
  it("hides the raw SASL tokens that follow SaslHandshake v0", async () => {
    const requests = concat(
      request(17, 0, 1, { mechanism: "PLAIN" }),
      addLengthPrefix(utf8(`\0alice\0${MARKER}`)),
      request(3, 1, 2, { topics: null }),
    );
    const responses = concat(
      response(17, 0, 1, { mechanisms: ["PLAIN"] }),
      addLengthPrefix(new Uint8Array()),
      response(3, 1, 2, { brokers: [], topics: [] }),
    );
    const text = await decodeInAllFormats(requests, responses);
    expect(
      splitLines(text).filter((line) => line.includes("SASL PLAIN token 1  «24 bytes»")).length,
    )
      .toBe(1);
    expect(containsSecret(text, MARKER)).toBe(false);
  });
  it("hides a secret in the report for a truncated message", async () => {
    const [bytes] = buildExchange(secretFields[0]!, true);
    for (let end = 1; end < bytes.length; end++) {
      const text = await decodeInAllFormats(bytes.subarray(0, end), new Uint8Array());
      expect(containsSecret(text, MARKER.slice(0, 8))).toBe(false);
    }
  });
});

/** Returns the request and response streams of an exchange with the marker in one field. */
function buildExchange(
  { message, path, when }: SecretField,
  isSecret: boolean,
): [Uint8Array, Uint8Array] {
  const { apiKey, type, maxVersion } = findMessage(message)!;
  const body = buildStruct(findShape(message)!, path, when, isSecret);
  const [key, version] = [apiKey!, maxVersion];
  if (type === "request") return [request(key, version, 7, body), new Uint8Array()];
  return [request(key, version, 7, {}), response(key, version, 7, body)];
}

type Path = readonly string[];

/**
 * Returns the smallest struct with the marker at `path`. `when` is the flag that makes it secret.
 */
function buildStruct(shape: StructShape, path: Path, when: Path | null, isSecret: boolean): object {
  const [name, ...rest] = path as [string, ...string[]];
  const field = shape.fields.find((field) => field.name === name)!;
  const deeper = when && when.length > 1 ? when.slice(1) : null;
  const value = rest.length > 0
    ? buildStruct(field.struct!, rest, deeper, isSecret)
    : encodeMarker(field);
  const flag = when?.length === 1 ? { [when[0]!]: isSecret } : {};
  return { [name]: field.array ? [value] : value, ...flag };
}

function encodeMarker({ type }: FieldShape): string | Uint8Array {
  return type === "string" ? MARKER : utf8(MARKER);
}

function addLengthPrefix(body: Uint8Array): Uint8Array {
  const prefix = new Uint8Array(4);
  new DataView(prefix.buffer).setInt32(0, body.length);
  return concat(prefix, body);
}

/**
 * Returns whether `text` contains the secret as text, hex, a list of numbers, or base64 at any
 * alignment.
 */
function containsSecret(text: string, secret: string): boolean {
  const bytes = [...utf8(secret)];
  const hex = bytes.map((byte) => byte.toString(16).padStart(2, "0"));
  const base64 = [0, 1, 2].map((shift) =>
    btoa(" ".repeat(shift) + secret).replace(/=+$/, "").slice(shift === 0 ? 0 : 4, -1)
  );
  const encodings = [
    secret,
    hex.join(""),
    hex.join(" "),
    bytes.join(","),
    bytes.join(", "),
    ...base64,
  ];
  return encodings.some((encoding) => text.includes(encoding));
}
