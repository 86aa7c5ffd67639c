// Some brokers quote the credentials of a failed login in their error message.

import { describe, expect, it } from "vitest";
import { type CaptureOptions, decodeCapture } from "kafka-wire/capture";
import { ApiKey, ErrorCode, registry } from "kafka-wire/messages";
import { Session } from "../../../codec/tools/inspector/worker/session.ts";
import { utf8 } from "../../support/bytes.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { request, response } from "../../tools/cli/frames.ts";
import { runCli } from "../../tools/cli/run_cli.ts";

const SECRET = "hünter2-hunter2";
const PLAIN = `\0alice\0${SECRET}`;
const toText = (bytes: Uint8Array) => new TextDecoder().decode(bytes);

/** Returns the frames of a login with these tokens, whose last response has the error message. */
function encodeLogin(tokens: readonly string[], errorMessage: string, version = 2) {
  const failure = { errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED, errorMessage };
  const api = ApiKey.SaslAuthenticate;
  return {
    requests: tokens.map((token, i) => request(api, version, i, { authBytes: utf8(token) })),
    responses: tokens.map((_, i) =>
      response(api, version, i, i === tokens.length - 1 ? failure : {})
    ),
  };
}

function captureLogin(...login: Parameters<typeof encodeLogin>): Uint8Array {
  return pcapFile(conversation(encodeLogin(...login)));
}

async function exportLastResponse(file: Uint8Array): Promise<string> {
  const events = await Array.fromAsync(decodeCapture(file, registry));
  const { id } = events.findLast((it) => it.kind === "message")!;
  const options = { redact: true, showRecords: false, ports: [], decode: "all" } as const;
  const session = new Session(options, () => {});
  await session.read(new Blob([file.slice()]));
  return toText((await session.exportEvent(id, "pcapng")).data as Uint8Array);
}

async function readLastResponse(file: Uint8Array, options: CaptureOptions = {}) {
  const events = await Array.fromAsync(
    decodeCapture(file, registry, { keepRaw: "always", ...options }),
  );
  const { message, rawBytes } = events.findLast((it) => it.kind === "message")!;
  return { text: Object(message).errorMessage as string, raw: toText(rawBytes!) };
}

const LOGINS = {
  "a password": [[PLAIN], SECRET],
  "a short password": [["\0a\0pw"], "pw"],
  "a password that the broker has trimmed": [[`${PLAIN}\n`], SECRET],
  "a whole token in base64": [[PLAIN], utf8(PLAIN).toBase64()],
  "a SCRAM proof": [["n,,n=alice,r=1", "c=biws,r=12,p=dGhlIHByb29m"], "dGhlIHByb29m"],
  "a bearer token of the step before": [
    ["n,,\x01auth=Bearer eyJ.e30.sig\x01\x01", "\x01"],
    "eyJ.e30.sig",
  ],
} as const;

describe("A capture", () => {
  for (const [name, [tokens, quoted]] of Object.entries(LOGINS)) {
    it(`masks ${name} wherever a login's error quotes it, and shows the rest`, async () => {
      const stars = "*".repeat(utf8(quoted).length);
      for (const version of [0, 2]) {
        const file = captureLogin(tokens, `Invalid: ${quoted} (${quoted})`, version);
        const { text, raw } = await readLastResponse(file);
        expect(text).toBe(`Invalid: ${stars} (${stars})`);
        expect(raw).not.toContain(quoted);
      }
    });

    it(`masks ${name} in the inspector, which decodes each frame again`, async () => {
      const exported = await exportLastResponse(captureLogin(tokens, `Invalid: ${quoted}`));
      expect(exported).toContain("Invalid: **");
      expect(exported).not.toContain(quoted);
    });
  }

  it("leaves no gap in Kafka's fixed message, which would spell out the password", async () => {
    const fixed = "Authentication failed: Invalid username or password";
    for (const token of ["\0alice\0password", ""]) {
      expect((await readLastResponse(captureLogin([token], fixed))).text).toBe(fixed);
    }
    const longer = captureLogin([PLAIN], `${fixed}: ${SECRET}`);
    expect((await readLastResponse(longer)).text).toMatch(/password: \*+$/);
  });

  it("masks a token although another client logs in between its steps", async () => {
    const [tokens, quoted] = LOGINS["a bearer token of the step before"];
    const packets = conversation(encodeLogin(tokens, `Invalid: ${quoted}`));
    const client = { address: "10.0.0.3", port: 40_000 };
    const secondRequest = packets.findLastIndex((it) => it.from === "client" && it.what === "data");
    packets.splice(
      secondRequest,
      0,
      ...conversation({ ...encodeLogin([PLAIN], "Denied"), client }),
    );
    const file = pcapFile(packets);
    expect((await readLastResponse(file)).text).toContain("Invalid: ***");
    expect(await exportLastResponse(file)).toContain("Invalid: ***");
  });

  it("masks the whole message unless it has read the request, also in the inspector", async () => {
    const message = `Invalid: ${SECRET}`;
    const stars = "*".repeat(utf8(message).length);
    const { requests: [login], responses: [failure] } = encodeLogin([PLAIN], message);
    const cut = login!.slice(0, -1);
    cut[3]!--;
    const other = encodeLogin(["\0bob\0other", PLAIN], message);
    const captures = [
      { requests: [cut], responses: [failure!] },
      { ...other, requests: other.requests.slice(0, 1) },
    ];
    for (const frames of captures) {
      const file = pcapFile(conversation(frames));
      expect((await readLastResponse(file)).text).toBe(stars);
      expect(await exportLastResponse(file)).toContain(stars);
    }
    const pasted = utf8(`${login!.toHex()}\n${failure!.toHex()}\n`);
    const { out } = await runCli(["decode", "--details", "all", "a"], { a: pasted });
    expect(out).toContain("SaslAuthenticate");
    expect(out).not.toContain("hunter2");
  });

  it("does not rely on an earlier token if the request with a new one is lost", async () => {
    const tokens = ["n,,\x01auth=Bearer old\x01\x01", "n,,\x01auth=Bearer renewed\x01\x01", "\x01"];
    const packets = conversation(encodeLogin(tokens, "Invalid: renewed"));
    const lost = packets.filter((it) => it.from === "client" && it.what === "data")[1];
    const file = pcapFile(packets.filter((it) => it !== lost));
    const events = await Array.fromAsync(decodeCapture(file, registry));
    const { id, message } = events.findLast((it) => it.kind === "message")!;
    expect(message).toMatchObject({ errorMessage: "*".repeat(16) });
    const session = new Session(
      { redact: true, showRecords: false, ports: [], decode: "all" },
      () => {},
    );
    await session.read(new Blob([file.slice()]));
    const { data } = await session.exportEvent(id, "hex");
    expect(`${data}`.replaceAll(/\s/g, "")).toContain("2a".repeat(16));
  });

  it("shows the password if redact is false, and never changes its input", async () => {
    const file = captureLogin([PLAIN], `Invalid: ${SECRET}`);
    await readLastResponse(file);
    expect((await readLastResponse(file, { redact: false })).text).toBe(`Invalid: ${SECRET}`);
  });

  it("masks it in every output of the CLI", async () => {
    const files = { a: captureLogin([PLAIN], `Invalid: ${SECRET}`) };
    for (const line of ["decode", "decode --ndjson", "decode --details all", "diagnose"]) {
      const { out, err } = await runCli([...line.split(" "), "a"], files);
      expect(out, line).toContain("Invalid: ***");
      expect(out + err, line).not.toContain("hunter2");
    }
  });
});
