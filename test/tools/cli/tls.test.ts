import { describe, expect, it } from "vitest";
import { findLeakedSecrets, readTlsRecording } from "../../capture/tls/recordings.ts";
import { utf8 } from "../../support/bytes.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { runCli } from "./run_cli.ts";

const SASL_PLAIN = "tls13-aes128gcm-sasl-plain-aiokafka.pcap";

async function runOnRecording(name: string, args: readonly string[]) {
  const { capture, keyLog } = await readTlsRecording(name);
  return { keyLog, ...await runCli([...args, "a"], { a: capture, FILE: utf8(keyLog) }) };
}

describe("kafka-wire decode --keylog", () => {
  it("is advised once for all connections, and the advice works", async () => {
    const { out } = await runOnRecording(SASL_PLAIN, ["decode"]);
    expect(out.match(/not decrypted \(no key log\)/g)!.length).toBe(5);
    const advice = out.match(/--keylog\s+FILE/g)!;
    expect(advice.length).toBe(1);
    const followed = await runOnRecording(SASL_PLAIN, ["decode", ...advice[0]!.split(/\s+/)]);
    expect(followed.out).toContain("SaslAuthenticate");
    const guide = await readRepoFile(/docs\/\S+\.md/.exec(out)![0]);
    expect(new TextDecoder().decode(guide)).toContain("## Get a key log");
  });

  it("explains a key log without secrets, and one that is passed as a capture", async () => {
    expect((await runOnRecording(SASL_PLAIN, ["decode", "--keylog", "a"])).err)
      .toMatch(/^Warning: a contains no TLS secrets.*5 connections: undecrypted TLS/s);
    expect((await runOnRecording(SASL_PLAIN, ["decode", "FILE"])).err)
      .toMatch(/FILE: it is a TLS key log.*--keylog/);
  });

  it("reports a direction without keys as encrypted, not as missing", async () => {
    const { capture, keyLog } = await readTlsRecording(SASL_PLAIN);
    const files = { a: capture, keys: utf8(keyLog.replaceAll("SERVER_TRAFFIC_SECRET", "#")) };
    const run = (...args: string[]) => runCli(["decode", "--keylog", "keys", ...args, "a"], files);
    expect((await run()).out).toContain("gap of 1,455 bytes: TLS records could not be decrypted");
    expect((await run("--summary")).out).toMatch(/^5 gaps, [\d,]+ bytes in total$/m);
    expect((await run("--request-log")).err).toContain("The result may be incomplete. 5 places");
  });

  it("prints neither keys nor passwords in any format", async () => {
    for (const format of [["--details", "all"], ["--ndjson"], ["--summary"], ["--request-log"]]) {
      const args = ["decode", "--keylog", "FILE", ...format];
      const { out, err, keyLog } = await runOnRecording(SASL_PLAIN, args);
      expect(out).toMatch(/SaslAuthenticate|SASL_AUTHENTICATE/);
      expect(findLeakedSecrets(`${keyLog}\n`, out + err)).toEqual([]);
      expect(out + err).not.toContain("alice-secret");
    }
  });

  it("prints no embedded keys even with --no-redact", async () => {
    const { keyLog } = await readTlsRecording("tls13-aes256gcm-aiokafka.pcap");
    const args = ["decode", "--no-redact", "--details", "all"];
    const { out, err } = await runOnRecording("tls13-aes256gcm-aiokafka-embedded.pcapng", args);
    expect(findLeakedSecrets(keyLog, keyLog).length).toBeGreaterThan(0);
    expect(findLeakedSecrets(keyLog, out + err)).toEqual([]);
  });

  it("does not print a key log that is passed in the wrong place", async () => {
    const { capture, keyLog } = await readTlsRecording("tls13-node.pcap");
    const files = { a: capture, keys: utf8(keyLog) };
    for (
      const args of [
        ["--keylog", "a", "keys"],
        ["--keylog", keyLog, "a"],
        ["a", "keys"],
        ["keys", "keys"],
      ]
    ) {
      const { out, err } = await runCli(
        ["decode", "--no-redact", "--details", "all", ...args],
        files,
      );
      expect(findLeakedSecrets(keyLog, out + err)).toEqual([]);
    }
    expect((await runCli(["decode", "keys"], files)).err).toMatch(/TLS key log.*--keylog/);
  });

  it("reports a key log that cannot be read", async () => {
    const { status, err } = await runOnRecording(SASL_PLAIN, ["decode", "--keylog", "missing"]);
    expect([status, err]).toEqual([1, "Cannot read missing: no such file\n"]);
  });

  it("also applies to the versions and pods commands", async () => {
    const versions = await runOnRecording("tls13-java.pcap", ["versions", "--keylog", "FILE"]);
    expect(versions.out).toContain("apache-kafka-java");
    const pods = await runOnRecording("tls13-java.pcap", ["pods", "--keylog", "FILE"]);
    expect(pods.out).toContain("1 broker without pods");
  });
});
