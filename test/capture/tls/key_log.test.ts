import { describe, expect, it } from "vitest";
import { decodeCapture, KeyLog } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { concat } from "../../support/bytes.ts";
import { ascii } from "../../support/capture_writer.ts";
import { toHex } from "../../support/hex.ts";
import { decodeAll } from "../support/events.ts";
import { withoutBuiltins } from "../../support/builtins.ts";
import { findLeakedSecrets, readTlsRecording } from "./recordings.ts";

const RANDOM = "ab".repeat(32);
const SECRET = "c1".repeat(48);
const LINE = `CLIENT_RANDOM ${RANDOM} ${SECRET}`;

function findSecret(...chunks: readonly (string | Uint8Array)[]): string | undefined {
  const keyLog = new KeyLog();
  for (const chunk of chunks) keyLog.push(chunk);
  const secret = keyLog.find("CLIENT_RANDOM", new Uint8Array(32).fill(0xab));
  return secret && toHex(secret);
}

describe("KeyLog", () => {
  for (
    const [name, text] of Object.entries({
      "without a line break": LINE,
      "with CRLF and a byte order mark": `\ufeff${LINE}\r\n`,
      "in upper case": LINE.toUpperCase(),
      "after comments and unknown labels": `# Comment\n\nECH_SECRET ${RANDOM} 00\n${LINE}\n`,
      "that is repeated": `${LINE}\n${LINE}\n`,
      "that replaces an earlier one": `CLIENT_RANDOM ${RANDOM} ${"00".repeat(48)}\n${LINE}`,
      "before a copy that was cut short": `${LINE}\n${LINE.slice(0, -32)}`,
      "directly after a line that was cut short": `${LINE.slice(0, -31)}${LINE}\n`,
      "after a logger's prefix": `12:00:00 INFO ${LINE}\n`,
    })
  ) {
    it(`reads a secret ${name}`, () => {
      expect(findSecret(text)).toBe(SECRET);
      expect(findSecret(ascii(text))).toBe(SECRET);
    });
  }

  it("reads a line that is split anywhere", () => {
    for (let at = 0; at < LINE.length; at++) {
      expect(findSecret(LINE.slice(0, at), ascii(LINE.slice(at)))).toBe(SECRET);
    }
  });

  it("reads UTF-16 of either byte order that is split anywhere", () => {
    const little = concat([0xff, 0xfe], ...Array.from(ascii(`${LINE}\r\n`), (byte) => [byte, 0]));
    for (const bytes of [little, little.map((_, i) => little[i ^ 1]!)]) {
      for (let at = 0; at < bytes.length; at++) {
        expect(findSecret(bytes.subarray(0, at), bytes.subarray(at))).toBe(SECRET);
      }
    }
  });

  it("ignores a label that only ends like a known one, wherever its line is split", () => {
    const line = `PMS_CLIENT_RANDOM ${RANDOM} ${"00".repeat(256)}\n`;
    for (let at = 0; at < line.length; at++) {
      expect(findSecret(`${LINE}\n`, line.slice(0, at), line.slice(at))).toBe(SECRET);
    }
  });

  it("ignores a secret of the wrong length", () => {
    expect(findSecret(`${LINE.slice(0, -2)}\n`)).toBe(undefined);
  });

  it("shows no secret when it is serialized", () => {
    const keyLog = new KeyLog();
    keyLog.push(LINE);
    expect([keyLog.size, JSON.stringify(keyLog), Object.keys(keyLog)]).toEqual([1, "{}", []]);
  });
});

describe("A misplaced key log", () => {
  it("is rejected as a capture, without being quoted", async () => {
    for (const name of ["tls13-java.pcap", "tls12-java.pcap", "tls12-session-id.pcap"]) {
      const { keyLog } = await readTlsRecording(name);
      for (const source of [keyLog, ascii(keyLog)]) {
        const message = await decodeAll(source).then(() => "", (error) => error.message);
        expect(message).toContain("it is a TLS key log, not a capture");
        expect(findLeakedSecrets(keyLog, message)).toEqual([]);
      }
    }
  });

  it("is not quoted in an OptionsError", async () => {
    const decode = (options: object) => () => decodeCapture("", registry, options);
    await expect(withoutBuiltins(decode({ keyLog: LINE })))
      .rejects.toThrow(/tlsCrypto.*without node:crypto.*found undefined/);
    expect(decode({ tlsCrypto: LINE })).toThrow(/found a string$/);
  });
});
